#!/bin/bash
# haproxy.sh ARGS...: runs HAProxy. If PATH has none, it first unpacks Debian 12's into the user's cache.
set -euo pipefail
if command -v haproxy >/dev/null; then
  exec haproxy "$@"
fi
root=${XDG_CACHE_HOME:-$HOME/.cache}/kubevirt-redfish/haproxy
[ -d "$root" ] || "$(dirname "$0")/../unpack-debian.sh" "$root" haproxy liblua5.3-0 libopentracing-c-wrapper0 libopentracing1
LD_LIBRARY_PATH=$root/usr/lib/$(uname -m)-linux-gnu exec "$root/usr/sbin/haproxy" "$@"
