#!/bin/sh
# Writes the tidied go.mod and go.sum of the main module to the directory $1.
# `go mod tidy` ignores go.work, so this runs it on a copy that has the replacement from go.work.
set -eu
tmp=$(mktemp -d)
trap 'rm -r "$tmp"' EXIT
cp go.mod go.sum "$tmp"
old=$(awk '$1 == "replace" {print $2 "@" $3}' go.work)
new=$(awk '$1 == "replace" {print $5 "@" $6}' go.work)
export GOWORK=off
go mod edit -replace "$old=$new" "$tmp/go.mod"
go mod tidy -modfile "$tmp/go.mod"
go mod edit -dropreplace "$old" -require "$new" "$tmp/go.mod"
cp "$tmp/go.mod" "$tmp/go.sum" "$1"
