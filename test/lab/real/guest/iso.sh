#!/bin/bash
# Runs in the Debian image, with a copy of this directory at /mnt. It builds system.iso, a hybrid disk image, and installer.iso, which
# copies system.iso to the first disk. Both boot with BIOS and UEFI.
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

# make_iso ROLE PAYLOAD
make_iso() {
  mkdir -p "$1/boot/grub"
  cp $packages/boot/vmlinuz-* "$1/vmlinuz"
  cp initrd.img "$2" "$1"
  cat > "$1/boot/grub/grub.cfg" <<END
linux /vmlinuz console=ttyS0 quiet mitigations=off no_timer_check cryptomgr.notests role=$1
initrd /initrd.img
boot
END
  grub-mkrescue --fonts= --themes= --locales= -o "$1.iso" "$1" -quiet -volid "${1^^}"
}
make_iso system $packages/usr/bin/etcd
sleep 1 # GRUB identifies its medium by the second in which it was made
make_iso installer system.iso
rm -r initrd initrd.img system installer
