// Package upload sends a local ISO image to a DataVolume through CDI's upload proxy.
//
// It neither creates nor deletes volumes; the server does. It imports no command and nothing of the server.
// Read first: File, Client, Progress.
package upload
