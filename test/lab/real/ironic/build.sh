#!/bin/bash
# build.sh STATE: links Ironic's root and its images into STATE/ironic. They are built once, in the cache that holds the lab's node image.
set -euo pipefail
state=$(realpath "$1")
cache=$(dirname "$(readlink "$state/image/debian")")
cd "$(dirname "$0")"
exec 9> "$cache/ironic.lock"
flock 9

source ../cache.sh
packages=$cache/ironic-packages-$(digest ../apt.sh packages.sh)
images=$cache/ironic-images-$(digest ../apt.sh packages.sh images.sh guest/*)
cached "$packages" ./packages.sh
cached "$images" unshare --mount --net ./images.sh "$packages"
mkdir -p "$state/ironic"
ln -sfn "$packages/conductor" "$state/ironic/root"
ln -sfn "$images" "$state/ironic/images"
