// Package plan decides what to write to the cluster. Its functions are pure, and of its siblings it imports only model.
//
// Read first: [Next] for the background, [Reset] and [Template] for requests, and the tables in testdata.
package plan
