// Package connection holds the state of a client connection: the credential that it has proved, and the writes that are
// being coalesced. It imports only the standard library.
package connection
