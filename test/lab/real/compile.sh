#!/bin/bash
# compile.sh DIR: builds the node programs of KubeVirt, kubeletapi and all of CDI into DIR/usr/bin. Go skips those that are up to date.
set -euo pipefail
out=$1
cd "$(dirname "$0")"
mkdir -p "$out/usr/bin"
flags=(-buildvcs=false -trimpath -ldflags '-s -w -X kubevirt.io/client-go/version.gitVersion=v1.9.0' -o "$out/usr/bin/")

# libvirt's bindings need cgo. With cgo or the netgo tag, package net differs from the one in the lab's other programs, and everything
# that imports it would be compiled again. The overlay makes it identical, so that the build cache is shared.
net=$(go env GOROOT)/src/net
sed 's/^.*go:build.*//' "$net/netgo_off.go" > "$out/netgo_off.go"
echo "{\"Replace\": {\"$net/netgo_on.go\": \"\", \"$net/netgo_off.go\": \"$out/netgo_off.go\"}}" > "$out/overlay.json"
overlay=(-overlay "$out/overlay.json")
[[ $net != "$(go env GOMODCACHE)"/* ]] || overlay=() # Go allows no overlay of a downloaded toolchain

CGO_ENABLED=1 CGO_CFLAGS=-O0 go build -C ../programs "${flags[@]}" "${overlay[@]}" -tags netgo,osusergo,libvirt_dlopen tool ./cmd/kubeletapi
CGO_ENABLED=0 go build -C cdi "${flags[@]}" -tags containers_image_openpgp tool ./cdigen
install -m 755 "$(go list -C cdi -f '{{.Dir}}' kubevirt.io/containerized-data-importer/cmd/cdi-cloner)/cloner_startup.sh" "$out/usr/bin/cdi-cloner-entrypoint"
