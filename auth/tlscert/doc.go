// Package tlscert loads, generates, replaces and reloads the serving certificate and the client CAs. It also has the TLS
// [Policy] of a listener, which the server and the controller's webhook share.
//
// It may import only the standard library.
//
// Read first: [Certificates], [PairStore], [ClientCAs].
package tlscert
