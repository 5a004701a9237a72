// Package store implements the storage semantics of the Kubernetes API server: encoded objects, a global revision,
// optimistic concurrency, finalizers, owner references and a watch history per kind.
//
// Stored objects are immutable; a write replaces them. Errors match those of the real API server. The package may
// import Kubernetes API types and the resource table.
//
// Read first: Store, Object, Draft.
package store
