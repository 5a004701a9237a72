// Package docs tests the manual: its examples run, its links and paths resolve, and its configuration reference matches
// the schema. Run the tests with -update to regenerate that reference.
//
// It uses the product only through the built binary and package schemas. Read first: page_test.go.
package docs
