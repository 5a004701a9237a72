#!/bin/bash
# image.sh CACHE STATE: puts the layers of the node image, and the guests' ISOs, into STATE/image. What is slow to make stays in CACHE.
set -euo pipefail
cache=$1 image=$2/image
cd "$(dirname "$0")"

if ! { command -v gcc && command -v ip; } >/dev/null; then
  apt-get -q update
  apt-get -q install -y --no-install-recommends gcc libc6-dev iproute2
fi
mkdir -p "$cache"
exec 9> "$cache/lock"
flock 9

source ./cache.sh
make_isos() {
  cp -r guest "$1"
  cp -r "$signed" "$1/signed"
  unshare --mount --net sh -c 'mount --bind "$1" "$2/mnt" && chroot "$2" bash /mnt/iso.sh' - "$1" "$debian"
}
debian=$cache/debian-$(digest debian.sh)
signed=$cache/signed-$(digest debian.sh download.sh signed.sh)
isos=$cache/isos-$(digest debian.sh download.sh signed.sh guest/*)
debian_isos=$cache/debian-isos-$(digest debian.sh download.sh debian-isos.sh)
cached "$debian" ./debian.sh
cached "$signed" ./signed.sh "$debian"
cached "$isos" make_isos
cached "$debian_isos" ./debian-isos.sh "$debian"
./compile.sh "$cache/programs"

rm -rf "$image"
mkdir -p "$image"
ln -s "$debian" "$image/debian"
ln -s "$isos" "$image/isos"
ln -s "$debian_isos" "$image/debian-isos"
ln -s "$cache/programs" "$image/programs"

# The top layer: the lab's own programs, and what KubeVirt expects of its image but Debian lacks.
top=$image/files
cp -r files "$top"
go build -C ../../.. -ldflags '-s -w' -o "$top/usr/bin/" ./test/real/kubelet ./test/real/container-disk
{ cat "$debian/etc/passwd"; echo qemu:x:107:107::/home/qemu:/bin/sh; } > "$top/etc/passwd"
{ cat "$debian/etc/group"; echo qemu:x:107:; } > "$top/etc/group"
for names in CODE:CODE_4M VARS:VARS_4M CODE.secboot:CODE_4M.secboot VARS.secboot:VARS_4M.ms; do
  install -D "$debian/usr/share/OVMF/OVMF_${names#*:}.fd" "$top/usr/share/edk2/ovmf/OVMF_${names%:*}.fd"
done
chmod -R a+rX "$top" "$cache/programs"
install -d -m 777 "$top/etc/libvirt/hooks"
# virt-handler reaches a pod's sockets through /proc/PID/root/var/run. Debian's absolute link would lead back to the node.
install -d -m 755 "$top/var"
ln -s ../run "$top/var/run"
