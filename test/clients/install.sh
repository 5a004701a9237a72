#!/bin/bash
# install.sh: unpacks Debian 12's Redfish clients and their Python into the user's cache, and prints the directory.
# It needs no root. No package script runs, so no service starts and nothing outside the cache changes.
set -euo pipefail
packages=(python3-ironic python3-sushy ansible fence-agents redfishtool)

cache=${XDG_CACHE_HOME:-$HOME/.cache}/kubevirt-redfish/clients
root=$cache/$(sha256sum <"$0" | cut -c1-12)
if [ -d "$root" ]; then
  echo "$root"
  exit
fi

mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' 'Release: bookworm' 'Component: main' | sed -n 1p) || true
[ -n "$mirror" ] || { echo "the clients need Debian 12, with bookworm main among the apt sources" >&2; exit 1; }

mkdir -p "$cache"
work=$(mktemp -d "$cache/partial.XXXXXX")
trap 'rm -rf "$work"' EXIT
mkdir -p "$work"/{lists/partial,archives/partial,empty,root}
echo "deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] $mirror bookworm main" >"$work/sources.list"
# With an empty status file, apt downloads all dependencies, whatever the host has installed.
touch "$work/status"
cat >"$work/apt.conf" <<CONF
Dir::Etc::SourceList "$work/sources.list";
Dir::Etc::SourceParts "$work/empty";
Dir::State "$work";
Dir::State::status "$work/status";
Dir::Cache "$work";
APT::Sandbox::User "$(id -un)";
Acquire::Retries "3";
#clear APT::Update;
#clear Acquire::IndexTargets::deb::DEP-11;
CONF
apt-get -c "$work/apt.conf" -qq update --error-on=any >&2
apt-get -c "$work/apt.conf" -qq install --download-only --no-install-recommends "${packages[@]}" >&2

# The C library must match the host's dynamic loader.
rm "$work"/archives/libc6_*.deb
for package in "$work"/archives/*.deb; do
  dpkg-deb --extract "$package" "$work/root"
  dpkg-deb --show "$package" >>"$work/root/versions"
done
# Debian's sushy lacks this directory, and without it reads no registry of a service either.
mkdir -p "$work/root/usr/lib/python3/dist-packages/sushy/standard_registries"
mv -T "$work/root" "$root" || [ -d "$root" ]
echo "$root"
