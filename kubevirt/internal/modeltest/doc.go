// Package modeltest builds machines, media and volumes for tests. Of its siblings it imports only model.
//
// Read first: [Machine], [States], [WithCD].
package modeltest
