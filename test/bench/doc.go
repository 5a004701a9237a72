// Package bench measures CPU time, memory and API requests.
//
// The tests hold the limits that do not depend on timing, and `make test-limits` runs them in CI. The benchmarks need an
// idle machine. Each has its own baseline: a bare HTTP server that serves the same bytes, or decoding the same objects
// once. Times depend on the hardware, so most are only printed, and their ratios to the baseline have the limits.
//
// Each measured server is a separate process: the real binary, or this test binary re-executed in a role. The package
// may import the harness and anything that is not internal.
//
// The parts of the controller run in this process, on the control planes of test/fleet. Their baseline is a tenth of the work.
//
// Read first: role (child processes), fleet (synthetic VMs), load (the client).
package bench
