// Package store is the in-memory cache of machines, volumes and Events, with lookups by principal. It does no I/O, and
// of its siblings it imports only model.
//
// Read first: [Store], [Store.Find], [Store.Await].
package store
