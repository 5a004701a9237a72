// Package maintain implements the commands status, check-drain, maintain, release, abort, override and restart.
//
// It computes control plane state from cluster objects with the controllers' own rules, so the output is correct even
// when no controller runs.
//
// Read first: [NewStatusCommand], runner, [Report].
package maintain
