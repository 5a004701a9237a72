#!/bin/bash
# Runs in the Debian image, with a copy of this directory at /mnt. It builds these images, for BIOS, UEFI and Secure Boot:
#   system.iso     a hybrid disk image
#   installer.iso  copies system.iso to the first disk
#   fallback.iso   the same installer behind shim's fallback, which adds a boot entry and then resets a VM that has a TPM
# The installer also boots from the network: netboot/installer.ipxe is for BIOS, and netboot/installer.efi for UEFI.
set -eu
cd /mnt
packages=/opt/guest
mkdir -p initrd/{bin,sbin,etc,modules,proc,sys,dev,run,mnt,data}

n=10 # numbered in the order in which they have to be loaded
for module in $(modprobe -d $packages/usr -S "$(ls $packages/usr/lib/modules)" -a --show-depends \
  virtio_pci virtio_blk virtio_net virtio_console ahci sr_mod isofs button evdev loop crc32c_generic ext4 |
  awk '$1 == "insmod" && !seen[$2]++ {print $2}'); do
  xz -dc "$module" > initrd/modules/$n.ko
  n=$((n + 1))
done
cp /usr/bin/busybox /usr/sbin/qemu-ga initrd/bin
ldd /usr/sbin/qemu-ga | grep -o '/[^ ]*' | xargs cp -L --parents -t initrd
install init initrd
(cd initrd; find . | cpio --quiet -o -H newc) > initrd.img

# make_esp NAME FILE=SOURCE...: an EFI system partition with shim, which starts the GRUB beside it, and those files.
make_esp() {
  local file
  echo "search --label ${1^^} --set root; configfile /boot/grub/grub.cfg" > search.cfg
  for file in EFI/BOOT/BOOTX64.EFI=signed/shimx64.efi.signed EFI/debian/grub.cfg=search.cfg "${@:2}"; do
    install -D "${file#*=}" "esp/${file%=*}"
  done
  mkdir -p "$1/EFI/debian"
  mv search.cfg "$1/EFI/debian/grub.cfg" # on a CD, GRUB looks here
  mformat -C -T 16384 -h 2 -s 32 -i "$1/efi.img" ::
  mcopy -s -i "$1/efi.img" esp/* ::
  rm -r esp
}

# make_iso NAME ROLE PAYLOAD, after make_esp NAME
make_iso() {
  mkdir -p "$1/boot/grub"
  cp $packages/boot/vmlinuz-* "$1/vmlinuz"
  cp initrd.img "$3" "$1"
  { echo "role=$2"; cat grub.cfg; } > "$1/boot/grub/grub.cfg"
  grub-mkrescue -d /usr/lib/grub/i386-pc --fonts= --themes= --locales= -o "$1.iso" "$1" -quiet -volid "${1^^}" \
    --efi-boot efi.img -efi-boot-part --efi-boot-image
  rm -r "$1"
}

grub=EFI/BOOT/grubx64.efi=signed/grubx64.efi.signed
grub-editenv grubenv create
make_esp system $grub grubenv=grubenv
make_iso system system $packages/usr/bin/etcd
make_esp installer $grub
make_iso installer installer system.iso

printf 'shimx64.efi,Lab installer,,\n' | iconv -t UCS-2LE > boot.csv
make_esp fallback EFI/BOOT/fbx64.efi=signed/fbx64.efi.signed EFI/debian/BOOTX64.CSV=boot.csv \
  EFI/debian/shimx64.efi=signed/shimx64.efi.signed EFI/debian/grubx64.efi=signed/grubx64.efi.signed
make_iso fallback installer system.iso

mkdir netboot
cp $packages/boot/vmlinuz-* netboot/vmlinuz
mv initrd.img netboot
arguments=$(sed -n 's/^linux .*$console \(.*\)$role/console=ttyS0 \1installer/p' grub.cfg)
printf '#!ipxe\nkernel vmlinuz %s\ninitrd initrd.img\nboot\n' "$arguments" > netboot/installer.ipxe
printf 'linux /vmlinuz %s\ninitrd /initrd.img\nboot\n' "$arguments" > netboot.cfg
grub-mkstandalone -O x86_64-efi --fonts= --themes= --locales= --install-modules='normal linux' -o netboot/installer.efi \
  boot/grub/grub.cfg=netboot.cfg vmlinuz=netboot/vmlinuz initrd.img=netboot/initrd.img
rm -r initrd signed grubenv boot.csv netboot.cfg
