#!/bin/bash
# unpack-debian.sh DIR PACKAGE...: unpacks packages of Debian 12, without their dependencies, as the new directory DIR.
# It needs no root. No package script runs, so no service starts and nothing else changes.
set -euo pipefail
target=$1
shift

mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 'Release: bookworm' 'Component: main' | sed -n 1p) || true
[ -n "$mirror" ] || { echo "install $1; only on Debian 12 is it downloaded" >&2; exit 1; }

mkdir -p "$(dirname "$target")"
work=$(mktemp -d "$target.partial.XXXXXX")
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{lists/partial,empty}
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror bookworm main" >"$work/sources.list"
cat >"$work/apt.conf" <<CONF
Dir::Etc::SourceList "$work/sources.list";
Dir::Etc::SourceParts "$work/empty";
Dir::State::Lists "$work/lists";
Dir::Cache "$work";
APT::Sandbox::User "$(id -un)";
Acquire::Retries "3";
#clear APT::Update;
#clear Acquire::IndexTargets::deb::DEP-11;
CONF
cd "$work"
apt-get -c apt.conf -qq update --error-on=any >&2
apt-get -c apt.conf -qq download "$@" >&2
for package in *.deb; do
  dpkg-deb --extract "$package" root
done
mv -T root "$target"
