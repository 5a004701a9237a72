package text

import (
	"regexp"
	"strings"
)

var (
	// Go's errors quote a URL, which may have spaces and, after a redirect, no scheme.
	quotedQuery = regexp.MustCompile(`("[^"\s?][^"?]*)\?(?:\\.|[^"\\\s])(?:\\.|[^"\\])*"`)
	// A query without quotes ends at a space, but further parameters may follow that.
	bareQuery = regexp.MustCompile(`(?:\?[^"\s]|&[\w.%-]+=)\S*`)
	urlLogin  = regexp.MustCompile(`://[^/\s"]*@`)
)

// WithoutQueries removes what looks like a URL's query from a message. The query of an image URL often is a credential.
func WithoutQueries(message string) string {
	if !strings.ContainsAny(message, "?&") {
		return message
	}
	return bareQuery.ReplaceAllString(quotedQuery.ReplaceAllString(message, `$1"`), "")
}

// WithoutURLSecrets removes the logins and the queries of the URLs in a message.
func WithoutURLSecrets(message string) string {
	return WithoutQueries(urlLogin.ReplaceAllString(message, "://"))
}
