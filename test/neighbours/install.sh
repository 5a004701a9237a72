#!/bin/bash
# install.sh: puts the programs that the tests run into the user's cache, and prints their directory. It needs micromamba.
set -euo pipefail
cache=${XDG_CACHE_HOME:-$HOME/.cache}/kubevirt-redfish/neighbours
# Helm is the oldest version that the manual allows. Redis is for Argo CD.
packages=(kubernetes-helm=3.17.3 traefik=3.7.1 redis-server=8.8.0)

if ! grep -qsxF "${packages[*]}" "$cache/packages"; then
  command -v micromamba >/dev/null || { echo "install micromamba, which gets Helm 3, Traefik and Redis from conda-forge" >&2; exit 1; }
  rm -rf "$cache"
  micromamba create --yes --quiet --prefix "$cache" --override-channels --channel conda-forge "${packages[@]}" >&2
  echo "${packages[*]}" >"$cache/packages"
fi

# Inlining and debug information only make this large build slower.
CGO_ENABLED=0 GOGC=400 go build -C "$(dirname "$0")/programs" -buildvcs=false -trimpath -gcflags='all=-l -dwarf=false' -ldflags='-s -w' \
  -o "$cache/bin/" ./argocd ./folderstore tool
echo "$cache/bin"
