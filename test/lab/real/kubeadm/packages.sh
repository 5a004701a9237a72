#!/bin/bash
# packages.sh DIR: unpacks into DIR a kubeadm node's programs, and the tools that images.sh needs. No package script runs.
set -euo pipefail
root=$1 work=$1/work
command -v micromamba >/dev/null || { echo "install micromamba, which gets Kubernetes from conda-forge" >&2; exit 1; }
"$(dirname "$0")/../apt.sh" "$work" trixie main
apt=(-qq -c "$work/apt.conf")
cd "$work/archives"

apt-get "${apt[@]}" install --download-only --no-install-recommends base-files busybox-static runc qemu-guest-agent e2fsprogs \
  bash coreutils findutils grep tar libc-bin kmod xz-utils cpio fdisk mtools dosfstools xorriso grub-common grub-efi-amd64-bin \
  cloud-init curl passwd util-linux
# conda-forge's etcd is too old for kubeadm's probes.
apt-get "${apt[@]}" download containerd etcd-server etcd-client \
  "$(apt-cache "${apt[@]}" depends linux-image-cloud-amd64 | awk '/Depends: linux-image/ {print $2}')"
for package in *.deb; do dpkg-deb --extract "$package" "$root"; done
mknod -m 666 "$root/dev/null" c 1 3
mknod -m 666 "$root/dev/zero" c 1 5
chroot "$root" depmod "$(ls "$root/usr/lib/modules")"

micromamba create --yes --quiet --prefix "$work/conda" --override-channels --channel conda-forge kubernetes-server=1.34.3
cp "$work"/conda/bin/{kubeadm,kubelet,kube-apiserver,kube-controller-manager} "$root/usr/bin"
rm -r "$work"
