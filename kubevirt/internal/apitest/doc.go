// Package apitest provides scripted and simulated API servers for tests. It imports no sibling package.
//
// Read first: [NewServer], [StartCluster].
package apitest
