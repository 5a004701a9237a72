#!/bin/sh
# release-notes.sh TAG URL: prints the notes of the release with that Git tag, with links into the source tree at URL.
# It fails if the tag does not name the version of this source, or if that version has no notes.
set -eu
cd "$(dirname "$0")/.."
if [ $# -ne 2 ]; then
	echo "usage: $0 TAG URL" >&2
	exit 2
fi
tag=$1 url=$2
number=$(cat internal/version/VERSION)
page=docs/reference/release-notes.md

if [ "${tag%%-*}" != "v$number" ]; then
	echo "the tag $tag does not match internal/version/VERSION, which has $number" >&2
	exit 1
fi
notes=$(awk -v heading="## $number" '/^## / { inside = $0 == heading; next } inside' "$page")
if [ -z "$notes" ]; then
	echo "$page has no notes under the heading $number" >&2
	exit 1
fi
printf '%s\n' "$notes" | sed -E \
	-e "s|\]\(#|](release-notes.md#|g" \
	-e "s|\]\(([a-z-]+\.md)|](../reference/\1|g" \
	-e "s|\]\(\.\./\.\./|]($url/|g" \
	-e "s|\]\(\.\./|]($url/docs/|g"
