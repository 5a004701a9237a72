// Package tier assigns tests to the tiers of docs/develop/testing.md.
package tier

import (
	"flag"
	"testing"
)

var seed = flag.Uint64("seed", 1, "seed of the concurrent random tests")

// Full leaves a test out of `make test`. The reason says what makes it slow.
func Full(t testing.TB, reason string) {
	t.Helper()
	if testing.Short() {
		t.Skip("runs in make test-full: " + reason)
	}
}

// Size returns short in `make test` and full otherwise.
func Size[T any](short, full T) T {
	if testing.Short() {
		return short
	}
	return full
}

// Soak leaves a concurrent random test out of `make test`, because a seed does not fix the order of goroutines.
func Soak(t testing.TB) {
	t.Helper()
	if testing.Short() {
		t.Skip("runs in make soak-random: concurrent and random")
	}
}

// Seed logs and returns the value of the -seed flag.
func Seed(t testing.TB) uint64 {
	t.Helper()
	t.Logf("-seed %d", *seed)
	return *seed
}
