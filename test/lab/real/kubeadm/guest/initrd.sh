#!/bin/busybox sh
# Process 1 of the initial ramdisk.
/bin/busybox --install -s /bin
mount -t proc proc /proc
mount -t devtmpfs dev /dev
for module in /*.ko; do insmod "$module"; done
until mount -t ext4 -o noatime,noinit_itable /dev/vda2 /mnt; do sleep 1; done
exec switch_root /mnt /init
