#!/bin/sh
# Writes the tidied go.mod and go.sum of the main module to the directory $1. Further arguments go to `go get` first.
# `go get` and `go mod tidy` ignore go.work, so this runs them on a copy that has the replacement from go.work.
set -eu
out=$1
shift
tmp=$(mktemp -d)
trap 'rm -r "$tmp"' EXIT
cp go.mod go.sum "$tmp"
old=$(awk '$1 == "replace" {print $2 "@" $3}' go.work)
new=$(awk '$1 == "replace" {print $5 "@" $6}' go.work)
export GOWORK=off
go mod edit -replace "$old=$new" "$tmp/go.mod"
# One at a time, so that a module that needs a newer Go does not hold back the others.
failed=
for module; do
	go get -modfile "$tmp/go.mod" "$module" || failed="$failed $module"
done
go mod tidy -modfile "$tmp/go.mod"
go mod edit -dropreplace "$old" -require "$new" "$tmp/go.mod"
cp "$tmp/go.mod" "$tmp/go.sum" "$out"
if [ -n "$failed" ]; then
	echo "not updated:$failed" >&2
	exit 1
fi
