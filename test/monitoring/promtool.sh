#!/bin/bash
# promtool.sh: prints the path of promtool. If PATH has none, it unpacks Debian 12's into the user's cache.
set -euo pipefail
root=${XDG_CACHE_HOME:-$HOME/.cache}/kubevirt-redfish/prometheus/root
PATH=$PATH:$root/usr/bin
command -v promtool >/dev/null || "$(dirname "$0")/../internal/unpack-debian.sh" "$root" prometheus
command -v promtool
