// Package inputfile reads the files that users write: configuration, Kubernetes manifests, PEM files and passwords.
//
// It accepts UTF-8 and UTF-16, with or without a byte-order mark, and LF, CRLF or CR line ends. Every function bounds
// its input, and an error names the limit. No error quotes a value, which could be a password.
//
// It may import a YAML parser, but nothing from Kubernetes or this project.
//
// Read first: [Limits], [Documents], [Objects].
package inputfile
