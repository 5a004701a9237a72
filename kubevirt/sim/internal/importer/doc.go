// Package importer downloads disk images over HTTP like a CDI importer pod. It supports custom CAs, basic
// authentication across redirects, and checksums. It retains only an image's size, digest and first KiB.
//
// It imports only the standard library and k8s.io/utils/clock.
//
// Read first: Source, Import, Image.
package importer
