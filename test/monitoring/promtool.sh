#!/bin/bash
# promtool.sh: prints the path of promtool. If PATH has none, it unpacks Debian 12's into the user's cache.
# It needs no root. No package script runs, so no service starts and nothing outside the cache changes.
set -euo pipefail
cache=${XDG_CACHE_HOME:-$HOME/.cache}/kubevirt-redfish/prometheus
if PATH=$PATH:$cache command -v promtool; then
  exit
fi

mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 'Release: bookworm' 'Component: main' | sed -n 1p) || true
[ -n "$mirror" ] || { echo "install promtool, which comes with Prometheus; only on Debian 12 is it downloaded" >&2; exit 1; }

mkdir -p "$cache"
work=$(mktemp -d "$cache/partial.XXXXXX")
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
apt-get -c apt.conf -qq download prometheus >&2
dpkg-deb --extract prometheus_*.deb root
mv root/usr/bin/promtool "$cache/promtool"
echo "$cache/promtool"
