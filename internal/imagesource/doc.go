// Package imagesource decides which image URLs are allowed, and probes a URL for the image's existence, size and
// identity before an import.
//
// The server reads only headers and a few sectors. The built-in importer downloads through this package, under the
// same policy. An unreachable source is not a permanent failure, because the importer may reach hosts that the server
// cannot. Errors never contain credentials or a URL's query.
//
// It imports only the standard library, internal/iso, internal/remedy and internal/text.
//
// Read first: [Policy], [Inspection], [Unusable].
package imagesource
