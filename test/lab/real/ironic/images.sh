#!/bin/bash
# images.sh PACKAGES DIR: builds into DIR the agent's kernel and ramdisk, the boot loader of Ironic's ISOs (esp.img) and the disk that
# Ironic deploys (disk.img). It needs a mount namespace of its own, and continues in Ironic's root, which has the tools.
set -euo pipefail
if [ $# = 2 ]; then
  mkdir "$2"
  cp -a "$1/agent" "$(dirname "$0")"/{images.sh,guest} "$2"
  mount --bind "$2" "$1/conductor/tmp"
  mount --bind "$1/kernel" "$1/conductor/boot"
  exec env -i PATH=/usr/sbin:/usr/bin chroot "$1/conductor" bash /tmp/images.sh
fi
cd /tmp
cp /boot/boot/vmlinuz-* kernel
version=$(ls /boot/usr/lib/modules)
mkdir -p modules/lib/modules
cp -as "/boot/usr/lib/modules/$version" modules/lib/modules
depmod -b modules "$version"

# ramdisk ROOT MODULE...: prints the archive of ROOT, with guest/ROOT as process 1 and with those kernel modules.
ramdisk() {
  local -A seen
  local n=10 # numbered in the order in which they have to be loaded
  mkdir -p "$1"/{modules,proc,sys,dev,run}
  for module in $(modprobe -d modules -S "$version" -a --show-depends virtio_pci virtio_blk virtio_net button "${@:2}" | grep -o '/.*xz'); do
    [ -n "${seen[$module]-}" ] || xz -dc < "$module" > "$1/modules/$n.ko"
    seen[$module]=1
    n=$((n + 1))
  done
  install "guest/$1" "$1/init"
  install guest/start "$1"
  (cd "$1" && find . | cpio --quiet -o -H newc) | zstd -q -9
}

# esp FILE KIB MARKER: makes an EFI system partition. Its GRUB reads /grub.cfg from the file system that has the file MARKER.
esp() {
  printf 'search --file --set=root %s\nset prefix=($root)\n' "$3" > early.cfg
  grub-mkimage -O x86_64-efi -c early.cfg -p / -o BOOTX64.EFI part_gpt fat iso9660 search normal linux
  mkfs.vfat -C "$1" "$2" > /dev/null
  mmd -i "$1" ::EFI ::EFI/BOOT
  mcopy -i "$1" BOOTX64.EFI ::EFI/BOOT
}

# An emulated guest spends much of its boot on loading and unpacking the ramdisk, half of which the agent never uses.
rm -r agent/usr/share/{python-babel-localedata,ieee-data,zoneinfo} agent/usr/bin/qemu-{io,nbd,storage-daemon} \
  agent/usr/lib/{udev/hwdb.d,x86_64-linux-gnu/{gconv,libprotobuf*}} \
  agent/usr/lib/python3/dist-packages/{docutils,etcd3,gevent,google,grpc,kazoo,pytz,redis,ironic_python_agent/tests}
ramdisk agent vfat nls_cp437 nls_ascii efivarfs > ramdisk
esp esp.img 2048 /initrd

mkdir -p system/bin
cp /usr/bin/busybox /usr/sbin/qemu-ga system/bin
ldd /usr/sbin/qemu-ga | grep -o '/[^ ]*' | xargs cp -L --parents -t system
ramdisk system virtio_console > system.img
printf 'linux /kernel console=ttyS0 quiet mitigations=off no_timer_check cryptomgr.notests\ninitrd /system.img\nboot\n' > grub.cfg
esp partition.img $((30 << 10)) /system.img
mcopy -i partition.img kernel system.img grub.cfg ::
truncate -s 32M disk.img
echo 'start=1MiB, size=30MiB, type=uefi' | sfdisk --quiet --label gpt disk.img
dd if=partition.img of=disk.img bs=1M seek=1 conv=notrunc status=none

rm -r agent system modules guest images.sh early.cfg grub.cfg BOOTX64.EFI system.img partition.img
