#!/bin/bash
# apt.sh DIR SUITE COMPONENT...: writes DIR/apt.conf, for an apt that has nothing installed and so downloads every dependency.
set -euo pipefail
work=$1
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
[ -n "$mirror" ] || { echo "the real lab needs a Debian archive among the apt sources" >&2; exit 1; }

mkdir -p "$work"/{lists/partial,archives/partial,empty}
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror ${*:2}" > "$work/sources.list"
cat > "$work/apt.conf" <<END
Dir::Etc::SourceList "$work/sources.list";
Dir::Etc::SourceParts "$work/empty";
Dir::State "$work";
Dir::State::status "/dev/null";
Dir::Cache "$work";
APT::Sandbox::User "root";
Acquire::Retries "3";
Acquire::Languages "none";
#clear APT::Update;
#clear Acquire::IndexTargets::deb::DEP-11;
END
apt-get -qq -c "$work/apt.conf" update --error-on=any
