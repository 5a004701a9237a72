// Package informer fills the store from lists and watches, and detects API server outages. It uses reflectors
// directly, because namespaces change at run time and any watch may be denied. It never writes to the cluster.
//
// Read first: [Informer], then reflector.go.
package informer
