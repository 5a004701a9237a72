#!/bin/bash
# isolate.sh STATE COMMAND...: runs COMMAND in new network and mount namespaces, with a pod network and no route to the outside.
# The namespaces, and with them the nodes' files and all volumes, disappear with their last process.
exec unshare --net --mount bash -euc '
  ip link set lo up
  ip route add local 10.96.0.0/16 dev lo
  ip link add pods address 02:00:00:ff:ff:01 up type bridge
  ip address add 10.244.0.1/16 dev pods
  mkdir -p "$1"/{nodes,volumes,logs/pods}
  mount -t tmpfs nodes "$1/nodes"
  mount -t tmpfs --make-shared volumes "$1/volumes"
  exec "${@:2}"
' isolate "$@"
