#!/bin/bash
# debian.sh DIR: installs Debian 13 into DIR, as the root file system of all nodes and pods.
set -euo pipefail
root=$1

if ! command -v mmdebstrap >/dev/null || [ -z "$(apt-get indextargets)" ]; then
  apt-get -q update
  apt-get -q install -y --no-install-recommends mmdebstrap
fi
mirror=$(apt-get indextargets --format '$(REPO_URI)' 'Label: Debian' | sed -n 1p)
[ -n "$mirror" ] || { echo "the real lab needs a Debian archive among the apt sources" >&2; exit 1; }

unshare --mount mmdebstrap --mode=root --variant=apt --dpkgopt='path-exclude=/usr/share/'{doc,locale,man}'/*' \
  --include=libvirt-daemon,libvirt-daemon-driver-qemu,libvirt-daemon-log,libvirt-clients \
  --include=qemu-system-x86,qemu-utils,ovmf,seabios,ipxe-qemu,swtpm,swtpm-tools \
  --include=nbdkit,iproute2,nftables,procps,ca-certificates,e2fsprogs \
  --include=xorriso,mtools,dosfstools,grub-pc-bin,grub-efi-amd64-bin,grub-common,busybox-static,qemu-guest-agent,cpio,kmod,xz-utils \
  trixie "$root" "$mirror"

# The guest's kernel and etcd are only unpacked: installing them would pull in initramfs tools and services.
apt=(-q -o "Dir=$root" -o "Dir::State::status=$root/var/lib/dpkg/status" -o APT::Sandbox::User=root)
mkdir "$root/opt/guest"
cd "$root/opt/guest"
apt-get "${apt[@]}" update
apt-get "${apt[@]}" download etcd-server "$(apt-cache "${apt[@]}" depends linux-image-amd64 | awk '/Depends: linux-image/ {print $2}')"
for package in *.deb; do dpkg-deb -x "$package" .; done
rm ./*.deb
chroot "$root" depmod -b /opt/guest/usr "$(ls usr/lib/modules)"
