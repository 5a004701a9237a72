// Package iso decides whether a VM can boot an image from its CD drive. The server uses it for URLs, the built-in importer
// for its downloads, and the commands for local files.
//
// It judges by content and reads a few sectors. It rejects only what is certain to fail: an image that it cannot read or
// does not understand is accepted, and the firmware has the last word.
//
// It imports only internal/remedy.
//
// Read first: [Inspect], [Image], [Defect].
package iso
