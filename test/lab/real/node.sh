#!/bin/bash
# node.sh STATE N HANDLER_PORT: runs node N. virt-handler takes process 1 for its host, so a node has its own processes and root.
# That root has no /dev/kvm and no cgroups; /sys and all sysctls but those of network namespaces are read-only.
set -euo pipefail
if [ $$ != 1 ]; then # unshare ignores SIGTERM, so this shell stays to receive it and takes the node along
  setpriv --pdeathsig KILL unshare --mount --pid --uts --ipc --propagation unchanged --kill-child "$0" "$@"
  exit
fi
state=$1 dir=$1/nodes/$2
layers=$state/image/files:$state/image/programs:$state/image/debian
umask 022
hostname "node-$2"

mkdir -p "$dir"/{upper,work,root,kubelet/{pods,device-plugins}}
mount -t overlay -o "lowerdir=$layers,upperdir=$dir/upper,workdir=$dir/work" node "$dir/root"
cd "$dir/root"
mkdir -p image state volumes pods var/lib/kubelet old
mount -t overlay -o "lowerdir=$layers" image image
mount --bind "$state" state
mount --rbind "$state/volumes" volumes
mount --bind --make-shared "$dir/kubelet" var/lib/kubelet # hotplug mounts must propagate into containers
mount --bind var/lib/kubelet/pods pods
mount -t tmpfs run run

mount -t proc proc proc
mount --bind proc/sys/net proc/sys/net
mount --rbind proc/sys proc/sys
mount -o remount,bind,ro proc/sys
mount -t sysfs -o ro sysfs sys
mount -t tmpfs none sys/fs/cgroup
install -D -m 644 sys/devices/system/cpu/online sys/fs/cgroup/cpuset/cpuset.cpus

mount -t tmpfs -o mode=755 dev dev
mkdir -m 1777 dev/{net,pts,shm}
mount -t devpts -o newinstance,ptmxmode=666 pts dev/pts
for device in null:1:3 zero:1:5 full:1:7 random:1:8 urandom:1:9 net/tun:10:200; do
  IFS=: read -r name major minor <<< "$device"
  mknod -m 666 "dev/$name" c "$major" "$minor"
done
mknod -m 600 dev/loop-control c 10 237
ln -s pts/ptmx /proc/self/fd dev
ln -s fd/0 dev/stdin
ln -s fd/1 dev/stdout
ln -s fd/2 dev/stderr
touch dev/termination-log

mount --make-rprivate "$state/volumes" # or detaching the old root would unmount the volumes of all nodes
pivot_root . old
cd /
export PATH=/usr/sbin:/usr/bin
umount --lazy /old
# Block volumes end with the kubelet of node 1. After its restart, their numbers may belong to someone else's loop devices.
[ "$2" != 1 ] || find /volumes -maxdepth 1 -type b -delete
env -i "PATH=$PATH" kubeletapi -address "127.0.1.$2:10250" &
env -i "PATH=$PATH" kubelet -node "$2" -handler-port "$3" # no exec: this shell reaps orphans
