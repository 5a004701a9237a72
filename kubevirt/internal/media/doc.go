// Package media inserts and imports virtual media images: it executes the steps of [plan.NextMediaStep]. It may
// import apply and the packages below it.
//
// Read first: [Reconciler.Insert], [Reconciler.Execute], [Options].
package media
