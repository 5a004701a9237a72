// Package media inserts and imports virtual media images: it executes the steps of [plan.NextMediaStep]. No sibling
// package imports it.
//
// Read first: [Reconciler.Insert], [Reconciler.Execute], [Options].
package media
