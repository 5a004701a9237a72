// Package parallel overlaps requests, so that a distant server costs one round trip instead of one for each. It imports
// no other part of the project.
package parallel

import (
	"cmp"

	"golang.org/x/sync/errgroup"
)

// Limit is the number of requests that a command has in flight at one server. The Redfish server queues that many
// password checks for a client.
const Limit = 64

// Each calls work for all items, at most [Limit] at a time, also after a failure. It returns the error of the first item
// that has one, so that the result does not depend on timing.
func Each[T any](items []T, work func(i int, item T) error) error {
	failures := make([]error, len(items))
	var running errgroup.Group
	running.SetLimit(Limit)
	for i, item := range items {
		running.Go(func() error {
			failures[i] = work(i, item)
			return nil
		})
	}
	_ = running.Wait() // the errors are in failures
	return cmp.Or(failures...)
}

// Do is [Each] for different steps.
func Do(steps ...func() error) error {
	return Each(steps, func(_ int, step func() error) error { return step() })
}
