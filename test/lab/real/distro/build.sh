#!/bin/bash
# build.sh STATE: links Debian's installer and its mirror to STATE/distro. They are built once, in the cache that holds the lab's node image.
set -euo pipefail
state=$(realpath "$1")
debian=$(readlink "$state/image/debian")
cache=$(dirname "$debian")
cd "$(dirname "$0")"
exec 9> "$cache/distro.lock"
flock 9

source ../cache.sh
packages=$cache/distro-packages-$(digest ../apt.sh packages.sh)
media=$cache/distro-media-$(digest ../apt.sh packages.sh media.sh ./*.cfg lab-*/*)
cached "$packages" ./packages.sh
cached "$media" unshare --mount --net ./media.sh "$debian" "$packages"
ln -sfn "$media" "$state/distro"
