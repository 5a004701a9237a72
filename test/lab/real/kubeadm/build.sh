#!/bin/bash
# build.sh STATE: links the image of a kubeadm node to STATE/kubeadm. It is built once, in the cache that holds the lab's node image.
set -euo pipefail
state=$(realpath "$1")
isos=$(readlink "$state/image/isos")
cache=$(dirname "$isos")
cd "$(dirname "$0")"
exec 9> "$cache/kubeadm.lock"
flock 9

source ../cache.sh
mapfile -t guest < <(find guest -type f | sort)
packages=$cache/kubeadm-packages-$(digest ../apt.sh packages.sh)
images=$cache/kubeadm-images-$(digest <(echo "$packages") images.sh "${guest[@]}")
cached "$packages" ./packages.sh
cached "$images" unshare --mount --net ./images.sh "$packages"
ln -sfn "$images" "$state/kubeadm"
