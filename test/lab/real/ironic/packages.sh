#!/bin/bash
# packages.sh DIR: unpacks Debian 13's packages into DIR/conductor, DIR/agent and DIR/kernel. No package script runs.
set -euo pipefail
out=$1 work=$1/apt
"$(dirname "$0")/../apt.sh" "$work" trixie main
apt=(-qq -c "$work/apt.conf")
cd "$work/archives"

with_dependencies() { apt-get "${apt[@]}" install --download-only --no-install-recommends base-files "$@"; }
alone() { apt-get "${apt[@]}" download "$@"; }
# unpack ROOT: moves all that has been downloaded into ROOT.
unpack() {
  for package in *.deb; do dpkg-deb --extract "$package" "$out/$1"; done
  rm -rf ./*.deb "$out/$1"/usr/share/{doc,locale,man}
}

# Ironic, its tools for ISOs, and what images.sh needs.
with_dependencies python3-ironic genisoimage mtools dosfstools qemu-utils \
  bash coreutils findutils grep sed libc-bin kmod xz-utils cpio zstd fdisk grub-common grub-efi-amd64-bin busybox-static qemu-guest-agent
unpack conductor

# The agent's package depends on libguestfs, libvirt and benchmarks, none of which a deployment uses.
with_dependencies python3-{cryptography,eventlet,pbr,pint,psutil,pyudev,requests,stevedore,tenacity,tooz,werkzeug,zeroconf} \
  python3-oslo.{concurrency,config,log,service,utils} \
  busybox udev kmod util-linux mount coreutils lshw gdisk parted fdisk dosfstools efibootmgr dmidecode iproute2 qemu-utils hdparm mdadm psmisc file
alone ironic-python-agent
unpack agent

alone "$(apt-cache "${apt[@]}" depends linux-image-amd64 | awk '/Depends: linux-image/ {print $2}')"
unpack kernel
rm -r "$work"

# What the package scripts would have done, as far as it is needed. Without bytecode, Python starts several times more slowly.
prepare() {
  local root=$out/$1
  echo root:x:0:0::/root:/bin/sh > "$root/etc/passwd"
  echo root:x:0: > "$root/etc/group"
  echo 127.0.0.1 localhost > "$root/etc/hosts"
  cat "$root"/usr/share/ca-certificates/mozilla/* > "$root/etc/ssl/certs/ca-certificates.crt"
  touch "$root/proc/cmdline" # the agent reads it on import
  mknod -m 666 "$root/dev/null" c 1 3
  mknod -m 666 "$root/dev/urandom" c 1 9
  unshare --net env -i "$(command -v chroot)" "$root" /usr/bin/python3 -W ignore -c "import $2"
}
prepare conductor ironic.cmd.singleprocess,ironic.cmd.dbsync,ironic.api.app,ironic.conductor.manager,ironic.drivers.redfish
prepare agent ironic_python_agent.cmd.agent,ironic_python_agent.extensions.standby,ironic_python_agent.extensions.image
# Debian's sushy lacks this directory, and without it reads no registry of a service either.
mkdir "$out/conductor/usr/lib/python3/dist-packages/sushy/standard_registries"
# This hardware manager imports a module that the package lacks.
sed -i '/^mlnx =/d' "$out"/agent/usr/lib/python3/dist-packages/ironic_python_agent-*/entry_points.txt
# Debian's 29.0.5-0+deb13u3 makes a node its own parent at every PATCH, after which it cannot be powered off. No test has parent nodes.
sed -i "s/^\( *\)corrected_values\['parent_node'\] = parent_node.uuid$/\1pass/" \
  "$out/conductor/usr/lib/python3/dist-packages/ironic/api/controllers/v1/node.py"
