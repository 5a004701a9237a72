#!/bin/bash
# media.sh ROOT PACKAGES DIR: builds debian.iso and a mirror in DIR, from the result of packages.sh.
# It needs a mount namespace of its own, because it uses the tools of the node image in ROOT.
set -euo pipefail
root=$1 packages=$2 out=$3
umask 022
mkdir -p "$out"/{iso/{.disk,boot/grub},esp/EFI/BOOT}
cp -r "$packages/pool" preseed.cfg "$out"
cp -r "$packages/tools" "$out/lab-partition"
for step in lab-partition lab-finish; do
  install -Dt "$out/$step/DEBIAN" "$step"/*
  dpkg-deb -Zxz -z0 --build "$out/$step" "$out/pool/$step.udeb"
done
cp grub.cfg "$out/iso/boot/grub"
cd "$out"

cp "$packages"/boot/{linux,initrd.gz} iso
cp "$packages"/boot/*.efi esp/EFI/BOOT
echo Debian > iso/.disk/info # GRUB finds its CD by this file
mount --bind . "$root/mnt"
chroot "$root" sh -ec 'cd /mnt
  mformat -C -T 16384 -h 2 -s 32 -i iso/efi.img ::
  mcopy -s -i iso/efi.img esp/EFI ::
  xorriso -as mkisofs -quiet -r -V DEBIAN -e efi.img -no-emul-boot -o debian.iso iso'
rm -r iso esp lab-*

sha256() { sha256sum "$1" | cut -c-64; }
# index COMPONENT PACKAGE...: writes a list of packages, and prints its line for the file Release.
index() {
  local name=$1/binary-amd64/Packages
  local file=dists/bookworm/$name
  mkdir -p "$(dirname "$file")"
  for package in "${@:2}"; do
    dpkg-deb --field "$package"
    printf 'Filename: %s\nSize: %s\nSHA256: %s\n\n' "$package" "$(stat -c %s "$package")" "$(sha256 "$package")"
  done > "$file"
  echo " $(sha256 "$file") $(stat -c %s "$file") $name"
}
mkdir -p dists/bookworm
{
  printf '%s\n' 'Suite: bookworm' 'Codename: bookworm' "Date: $(date -Ru)" 'Architectures: amd64' 'Components: main' SHA256:
  index main pool/*.deb
  index main/debian-installer pool/*.udeb
} > dists/bookworm/Release
echo 'Architecture: amd64' > dists/bookworm/main/binary-amd64/Release
