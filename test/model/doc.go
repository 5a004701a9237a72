// Package model is a hosting cluster in which things happen by chance, for property tests of the controllers' decisions.
//
// It knows what no controller can: whose etcd really votes. Decisions see it through watches that lag, and each time a member
// is taken down on purpose the model checks that against the truth. It may import controlplane/quorum and API types.
//
// Read first: [World], [World.Evict], [Schedules].
package model
