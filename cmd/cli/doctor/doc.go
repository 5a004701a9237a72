// Package doctor checks an installation of the server and the controller, and finds a fix for each problem.
//
// It contacts only the API server and changes nothing: it reads objects, and creates SubjectAccessReviews and one
// dry-run eviction. What an installation needs comes from the embedded manifests.
//
// Read first: [NewCommand], installation.
package doctor
