#!/bin/bash
# signed.sh ROOT DIR: unpacks the signed shim and GRUB of the Debian in ROOT into DIR.
set -euo pipefail
apt=(-q -o "Dir=$1" -o "Dir::State::status=$1/var/lib/dpkg/status" -o APT::Sandbox::User=root)
mkdir -p "$2/lists/partial"
cd "$2"
# The lists in ROOT may name versions that have left the archive, and running labs use ROOT.
apt+=(-o "Dir::State::lists=$PWD/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=)
apt-get "${apt[@]}" update
apt-get "${apt[@]}" download shim-signed shim-helpers-amd64-signed grub-efi-amd64-signed
for package in *.deb; do dpkg-deb -x "$package" .; done
mv usr/lib/shim/{shim,fb}x64.efi.signed usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed .
rm -r lists usr ./*.deb
