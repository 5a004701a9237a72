// Package cli defines the commands, flags and exit codes.
//
// It may import the other internal packages except app, which main injects through [Commands].
//
// Read first: [Run], [Commands], [ServeOptions].
package cli
