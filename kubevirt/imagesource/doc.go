// Package imagesource decides which image URLs are allowed, and probes a URL for the image's existence, size and
// identity before an import. Errors never contain credentials or a URL's query.
//
// It is the public part of internal/imagesource, which documents the fields and methods, and imports nothing else.
//
// Read first: [Policy], [Prober], [Unusable].
package imagesource
