#!/bin/bash
# packages.sh DIR: downloads Debian 12's installer into DIR/boot, what it installs into DIR/pool, and lab-partition's files into DIR/tools.
set -euo pipefail
out=$1 work=$1/apt
"$(dirname "$0")/../apt.sh" "$work" bookworm main main/debian-installer
apt=(-qq -c "$work/apt.conf")
mkdir -p "$out"/{boot,pool,tools/opt}
cd "$work/archives"

# unpack DIR PACKAGE...
unpack() {
  apt-get "${apt[@]}" download "${@:2}"
  for package in *.deb; do dpkg-deb --extract "$package" "$1"; done
  rm ./*.deb
}
unpack "$out/tools" debootstrap
unpack "$out/tools/opt" fdisk libfdisk1 libsmartcols1 libblkid1 libuuid1 libreadline8 libtinfo6 e2fsprogs libext2fs2 libcom-err2 dosfstools
unpack "$work" debian-installer-12-netboot-amd64 shim-signed grub-efi-amd64-signed
mv "$work"/usr/lib/debian-installer/images/12/amd64/text/debian-installer/amd64/{linux,initrd.gz} "$out/boot"
mv "$work/usr/lib/shim/shimx64.efi.signed" "$out/boot/bootx64.efi"
mv "$work/usr/lib/grub/x86_64-efi-signed/gcdx64.efi.signed" "$out/boot/grubx64.efi"

kernel=$(grep -aoE '[0-9]+\.[0-9]+\.[0-9]+-[0-9]+-amd64' "$out/boot/linux" | sed -n 1p)
apt-get "${apt[@]}" download base-installer bootstrap-base {ata,cdrom-core,efi,ext4,scsi}-modules-"$kernel"-di
apt-get "${apt[@]}" install --download-only --no-install-recommends '?priority(required) ?not(?section(debian-installer))' apt usr-is-merged \
  systemd-sysv dbus debconf-i18n busybox zstd initramfs-tools linux-image-cloud-amd64 grub-efi-amd64 grub-efi-amd64-signed shim-signed efibootmgr
# apt writes the colon after an epoch as %3a, which a web server would decode.
for package in *deb; do mv "$package" "$out/pool/${package//%/_}"; done
rm -r "$work"
