#!/usr/bin/env bash
# fuzz.sh TIME [DIR...]: runs each fuzz target below the directories for TIME, and names those that failed.
set -euo pipefail
cd "$(dirname "$0")/.."
log=$(mktemp)
trap 'rm "$log"' EXIT

# Go's fuzzer sometimes reports the end of TIME as a failure, because it notices the deadline before the context of
# its workers does. A real failure names an input, and has the test's file and line before its message.
only_ran_out_of_time() {
	grep -qx '    context deadline exceeded' "$log" && ! grep -qE 'Failing input|seed corpus' "$log"
}

for dir in "${@:2}"; do
	[ -d "$dir" ] || { echo "$dir is not a directory" >&2; exit 1; }
done
matches=$(grep -roE '^func Fuzz[A-Za-z0-9_]+' --include='*_test.go' "${@:2}" | sed 's/:func /:/' | sort) || {
	echo "found no fuzz target in ${*:2}" >&2
	exit 1
}
failed=()
for match in $matches; do
	package=${match%/*}
	target=${match#*:}
	echo "$package $target"
	if ! "${GO:-go}" test -C "$package" -vet=off -run '^$' -fuzz "^$target\$" -fuzzminimizetime 20x -fuzztime "$1" 2>&1 | tee "$log"; then
		only_ran_out_of_time || failed+=("$package $target")
	fi
done
if [ "${#failed[@]}" -gt 0 ]; then
	printf 'failed: %s\n' "${failed[@]}" >&2
	exit 1
fi
