// Package importer copies a raw image from a URL to a volume. It runs in the importer pod, which handles imports that
// CDI cannot, such as https without certificate verification before CDI 1.66. No image data passes through the server.
//
// The pod reads its job from the environment and enforces the server's source policy, also on redirects. It reports a
// failure in its termination message. Neither that nor the log contains credentials or a URL's query.
//
// It imports only the standard library, imagesource and iso.
//
// Read first: [Job], [Run], [ExitCode].
package importer
