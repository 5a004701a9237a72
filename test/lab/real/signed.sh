#!/bin/bash
# signed.sh ROOT DIR: unpacks the signed shim and GRUB of the Debian in ROOT into DIR.
set -euo pipefail
source "$(dirname "$0")/download.sh"
unpack_packages "$1" "$2" shim-signed shim-helpers-amd64-signed grub-efi-amd64-signed
mv usr/lib/shim/{shim,fb}x64.efi.signed usr/lib/grub/x86_64-efi-signed/grubx64.efi.signed .
rm -r usr
