// Package docs tests the manual: its examples run or pass the argument parser, its links and paths resolve, and its
// references match the commands, the CRDs and the configuration schema. Run the tests with -update to regenerate those.
// Package tutorial runs the tutorials.
//
// It uses the product through the built binary, the command tree and package schemas. Read first: page_test.go.
package docs
