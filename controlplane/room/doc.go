// Package room tells rollouts whether a member would start with its new template, and keeps two of them from counting on the
// same room.
//
// The answer needs a list of all pods, which can take long. So a rollout only leaves its [Request] with the [Broker], and is
// woken when that has a verdict. One round, with one list, serves all who wait. Package capacity does the calculation.
//
// The package may import capacity, managed and their imports.
//
// Read first: [Broker], [NewRequest], round.judge.
package room
