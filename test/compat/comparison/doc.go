// Package comparison sends seeded sequences of standard Redfish requests to the last release and to this build, each on a
// simulator of its own. What the release accepts must be accepted, and must lead to the same power, boot and media state. The
// tests build the release from the Git history, so they do not run with -short. Start with comparison_test.go.
//
// These rules keep the two sides in step, whatever the machine's speed:
//
//   - A request that the release refuses is not sent to this build, which is free to accept more.
//   - A request whose ETag the release refuses is sent to both without one, as a client would try again.
//   - An import lasts until a step of the sequence finishes it.
//   - A step begins only when both VMs are at rest.
//   - A sequence ends early when this build removes the CD's empty drive or a finished installer's volume, as the release notes say.
//
// So the sequences have no request that races with a start or a stop, no failing image and no guest that acts by itself.
// The results of those depend on timing. test/history, test/e2e and the life cycle checker cover them.
package comparison
