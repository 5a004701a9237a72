#!/bin/bash
# debian-isos.sh ROOT DIR: unpacks the small ISO images that the Debian in ROOT has as packages into DIR.
set -euo pipefail
source "$(dirname "$0")/download.sh"
unpack_packages "$1" "$2" ipxe grub-rescue-pc memtest86+
cp -L usr/lib/ipxe/ipxe.iso usr/lib/grub-rescue/grub-rescue-cdrom.iso usr/lib/memtest86+/memtest86+x64.iso .
find . -mindepth 1 -maxdepth 1 ! -name '*.iso' -exec rm -r {} +
