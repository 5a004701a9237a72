// Package model simulates a hosting cluster with random faults, for property tests of the controllers' decisions.
//
// Unlike a controller, it knows which etcd members really vote. Controllers see it through lagging watches, and it
// checks every voluntary disruption against the true state. It may import controlplane/quorum and API types.
//
// Read first: [World], [World.Evict], [Schedules].
package model
