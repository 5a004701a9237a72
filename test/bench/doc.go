// Package bench measures CPU time, memory and API requests. Each run has its own baseline: a bare HTTP server that
// serves the same bytes, or decoding the same objects once. Only ratios and exact counts can fail; absolute numbers
// depend on the hardware and are only printed.
//
// Each measured server is a separate process: the real binary, or this test binary re-executed in a role. The package
// may import the harness and anything that is not internal.
//
// Read first: role (child processes), fleet (synthetic VMs), load (the client).
package bench
