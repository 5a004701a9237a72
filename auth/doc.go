// Package auth authenticates requests and decides what the caller may see and do.
//
// It covers accounts, per-VM credentials, generated passwords, cluster tokens, sessions, roles and the exposure of VMs
// through chassis. Package kubevirt implements its store interfaces.
//
// It may import the standard library, golang.org/x, an LRU cache and auth/tlscert, but no Kubernetes package.
//
// Read first: [Principal], [Authenticator], [Sessions].
package auth
