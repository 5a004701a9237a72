#!/bin/sh
# Prints the version of a build from this checkout, which is also the tag of its image. Only the commit with the release's
# tag gets the bare number. Any other adds its commit, and a hash of what is not committed, so that two builds never share a tag.
# internal/version does the same for a program that is built without make.
set -eu
cd "$(dirname "$0")/.."
number=$(cat internal/version/VERSION)

if [ ! -e .git ] || ! commit=$(git rev-parse --verify --quiet HEAD); then
	echo "$number-dev"
	exit
fi
version=$number-dev.g$(printf %.12s "$commit")

if [ -n "$(git status --porcelain --untracked-files=all)" ]; then
	changes=$(
		git diff --binary --no-ext-diff HEAD
		git ls-files -z --others --exclude-standard | xargs -0 cksum 2>&1 || true # a link may lead nowhere
	)
	echo "$version.dirty-$(printf %s "$changes" | git hash-object --stdin | cut -c1-8)"
	exit
fi

# The release's own tag comes first, and then its latest candidate.
tag=$(git -c versionsort.suffix=- tag --points-at HEAD --sort=-version:refname --list "v$number" "v$number-*" | head -n 1)
if [ -n "$tag" ]; then echo "${tag#v}"; else echo "$version"; fi
