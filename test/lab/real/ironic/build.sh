#!/bin/bash
# build.sh STATE: links Ironic's root and its images into STATE/ironic. They are built once, in the cache that holds the lab's node image.
set -euo pipefail
state=$(realpath "$1")
cache=$(dirname "$(readlink "$state/image/debian")")
cd "$(dirname "$0")"
exec 9> "$cache/ironic.lock"
flock 9

digest() { cat "$@" | sha256sum | cut -c-16; }
packages=$cache/ironic-packages-$(digest packages.sh)
images=$cache/ironic-images-$(digest packages.sh images.sh guest/*)
if [ ! -d "$packages" ]; then
  rm -rf "$packages.tmp"
  ./packages.sh "$packages.tmp"
  mv "$packages.tmp" "$packages"
fi
if [ ! -d "$images" ]; then
  rm -rf "$images.tmp"
  unshare --mount --net ./images.sh "$packages" "$images.tmp"
  mv "$images.tmp" "$images"
fi
mkdir -p "$state/ironic"
ln -sfn "$packages/conductor" "$state/ironic/root"
ln -sfn "$images" "$state/ironic/images"
