// Package media inserts and imports virtual media images: it executes the steps of [plan.NextMediaStep]. Of its
// siblings, only bootaction imports it.
//
// Read first: [Reconciler.Insert], [Reconciler.Execute], [Options].
package media
