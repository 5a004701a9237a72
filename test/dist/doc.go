// Package dist tests what users get outside the checkout: the files of `make dist`, the image of `make push`, and the
// program of `go install`. It may import only testify, the harness and the standard library,
// so that `make test` links it quickly.
//
// The tests commit the working tree to a temporary Git repository and tag it there. They compile the program for two
// platforms, so they run only with the -dist flag, which `make test-dist` sets. The checks of go.mod and
// of the scripts for versions always run.
//
// Read first: release_test.go, module_test.go.
package dist
