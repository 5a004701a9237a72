#!/bin/bash
# isolate.sh COMMAND...: runs COMMAND with only a loopback interface, and with testdata/guide-hosts as /etc/hosts.
# The guides name hosts and addresses that our commands resolve and dial, and none of that may leave the machine.
exec unshare --map-root-user --net --mount bash -euc '
  ip link set lo up
  mount --bind "$1" /etc/hosts
  LAB_ISOLATED=1 exec "${@:2}"
' isolate "$(dirname "$0")/testdata/guide-hosts" "$@"
