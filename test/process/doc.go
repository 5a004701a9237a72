// Package process tests the built program against the simulator: its flags, configuration file, TLS settings, signals and
// restarts, and the lint command.
//
// Go cannot cache the result of a package that starts a subprocess, so these tests are apart from test/e2e.
//
// Read first: server_test.go.
package process
