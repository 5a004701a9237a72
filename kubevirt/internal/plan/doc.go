// Package plan decides what to write to the cluster. Its functions are pure, and of its siblings it imports only model.
//
// Read first: [Reset], [Template], [NextMediaStep], and the tables in testdata.
package plan
