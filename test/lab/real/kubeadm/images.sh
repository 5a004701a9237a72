#!/bin/bash
# images.sh PACKAGES DIR: builds into DIR a node's disk for UEFI (disk.img). It needs a mount namespace of its own, and continues in
# PACKAGES, which has the tools.
set -euo pipefail
if [ $# = 2 ]; then
  mkdir -p "$2/work"
  cp -r "$(dirname "$0")"/{images.sh,guest} "$2/work"
  mount --bind "$2" "$1/run"
  exec env -i PATH=/usr/sbin:/usr/bin chroot "$1" bash /run/work/images.sh
fi
cd "$(dirname "$0")"

# skeleton ROOT: a root with BusyBox, and with all programs and libraries below /usr.
skeleton() {
  mkdir -p "$1"/{usr/{bin,lib,lib64},dev,proc,sys,run,tmp,mnt,var/log}
  ln -s usr/{bin,lib,lib64} "$1"
  ln -s usr/bin "$1/sbin"
  ln -s ../run "$1/var/run"
  cp /usr/bin/busybox "$1/usr/bin"
}

# add_libraries FILE...: gives the guest the libraries that the files need.
add_libraries() {
  for library in $(ldd "$@" 2>&1 | grep -o '[[:space:]]/[^ ]*' | sort -u); do install -D "$library" "guest/usr/${library##*/../}"; done
}

skeleton guest
for name in kubelet kube-apiserver kube-controller-manager etcd etcdctl containerd containerd-shim-runc-v2 ctr runc qemu-ga resize2fs \
  curl python3 cloud-init blkid useradd passwd; do
  cp "$(command -v $name)" guest/usr/bin
done
cp /usr/bin/kubeadm guest/usr/lib # the guest's own wraps it
cp -r --parents /usr/lib/python3* /etc/cloud /etc/login.defs guest
install -D "$(find /usr/share/ca-certificates -type f -print -quit)" guest/etc/ssl/certs/ca-certificates.crt # cloud-init loads it at once
add_libraries guest/usr/bin/* $(find guest/usr/lib/python3* -name '*.so')
chroot guest /usr/bin/python3 -m compileall -q -j 1 /usr/lib # or each guest would, under emulation
chroot guest /usr/bin/busybox --install -s /usr/bin

# Hashing and unpacking are slow under emulation. So all containers share one tiny image, and mount the guest's /usr.
skeleton layer
tar -C layer -cf layer.tar .
printf '{"os": "linux", "architecture": "amd64", "config": {"Entrypoint": ["/usr/bin/busybox", "sleep", "1000d"], "Env": ["PATH=/usr/bin"]},
  "rootfs": {"type": "layers", "diff_ids": ["sha256:%.64s"]}}' "$(sha256sum layer.tar)" > config.json
printf -v tags '"lab.invalid/%s",' pause:1 etcd:3.5.16 kube-{apiserver,controller-manager}:v1.34.3
echo "[{\"Config\": \"config.json\", \"Layers\": [\"layer.tar\"], \"RepoTags\": [${tags%,}]}]" > manifest.json
tar -cf guest/image.tar manifest.json config.json layer.tar

skeleton initrd
mv guest/initrd.sh initrd/init
declare -A seen
n=10 # numbered in the order in which they have to be loaded
for module in $(modprobe -S "$(ls /usr/lib/modules)" -a --show-depends \
  virtio_{pci,blk,net,console} button evdev crc32c_generic ext4 overlay isofs | grep -o '/.*xz'); do
  [ -n "${seen[$module]-}" ] || xz -dc < "$module" > "initrd/$n.ko"
  seen[$module]=1
  n=$((n + 1))
done
(cd initrd && find . | cpio --quiet -o -H newc) > initrd.img

mkdir -p esp/EFI/BOOT
mv initrd.img guest/grub.cfg esp
cp /boot/vmlinuz-* esp/vmlinuz
grub-mkimage -O x86_64-efi -p / -o esp/EFI/BOOT/BOOTX64.EFI part_msdos fat normal linux
mkfs.vfat -C esp.img $((31 << 10)) > /dev/null
mcopy -s -i esp.img esp/* ::
EXT2FS_NO_MTAB_OK=1 mkfs.ext4 -q -b 4096 -N 16384 -J size=8 -d guest root.img "$(($(du -sm guest | cut -f1) + 24))M"

# The image ends with the root file system, which the guest grows to the size of its partition.
truncate -s 1G ../disk.img
printf 'start=1MiB, size=31MiB, type=uefi\nstart=32MiB\n' | sfdisk --quiet ../disk.img
truncate -s 1M ../disk.img
cat esp.img root.img >> ../disk.img
rm -r ../work
