#!/bin/bash
# etcdctl.sh ARGS...: runs etcdctl. If PATH has none, it first unpacks Debian 12's into the user's cache.
set -euo pipefail
if command -v etcdctl >/dev/null; then
  exec etcdctl "$@"
fi
root=${XDG_CACHE_HOME:-$HOME/.cache}/kubevirt-redfish/etcdctl
[ -d "$root" ] || "$(dirname "$0")/../unpack-debian.sh" "$root" etcd-client
exec "$root/usr/bin/etcdctl" "$@"
