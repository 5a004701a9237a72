#!/bin/bash
# build.sh STATE: links Debian's installer and its mirror to STATE/distro. They are built once, in the cache that holds the lab's node image.
set -euo pipefail
state=$(realpath "$1")
debian=$(readlink "$state/image/debian")
cache=$(dirname "$debian")
cd "$(dirname "$0")"
exec 9> "$cache/distro.lock"
flock 9

# cached DIR COMMAND...: runs COMMAND with a directory to fill, unless DIR exists.
cached() {
  [ ! -d "$1" ] || return 0
  rm -rf --one-file-system "$1.tmp"
  "${@:2}" "$1.tmp"
  mv "$1.tmp" "$1"
}
digest() { cat "$@" | sha256sum | cut -c-16; }
packages=$cache/distro-packages-$(digest packages.sh)
media=$cache/distro-media-$(digest packages.sh media.sh ./*.cfg lab-*/*)
cached "$packages" ./packages.sh
cached "$media" unshare --mount --net ./media.sh "$debian" "$packages"
ln -sfn "$media" "$state/distro"
