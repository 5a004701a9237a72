#!/bin/bash
# run.sh STATE DIR: runs Ironic until this process is killed. Ironic sees DIR as /tmp, and can write nowhere else.
set -euo pipefail
if [ $$ != 1 ]; then
  exec setpriv --pdeathsig KILL unshare --mount --pid --kill-child "$0" "$@"
fi
root=$(realpath "$1/ironic/root")
mount --bind -o ro "$root" "$root"
mount --bind "$2" "$root/tmp"
mount -t proc proc "$root/proc"
cp "$(dirname "$0")/ironic.conf" "$2"

ironic() {
  env -i PATH=/usr/sbin:/usr/bin chroot "$root" python3 -W ignore -c "from ironic.cmd.$1 import main; main()" --config-file /tmp/ironic.conf "${@:2}"
}
ironic dbsync create_schema
ironic singleprocess
