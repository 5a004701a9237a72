// Package inputfile reads the files that users write: configuration, Kubernetes manifests, PEM files and passwords.
//
// It accepts UTF-8, or UTF-16 with a byte-order mark, and LF, CRLF or CR line ends. Every function bounds
// its input, and an error names the limit. No error quotes a value, which could be a password.
//
// It may import a YAML parser and golang.org/x/text, but nothing from Kubernetes or this project.
//
// Read first: [Limits], [Documents], [Objects].
package inputfile
