// Package tlscert loads, generates, replaces and reloads the serving certificate and the client CAs.
//
// It may import only the standard library.
//
// Read first: [Certificates], [PairStore], [ClientCAs].
package tlscert
