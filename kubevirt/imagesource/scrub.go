package imagesource

import "regexp"

var (
	userInfo = regexp.MustCompile(`(://)[^/?#\s"]*@`)
	query    = regexp.MustCompile(`([a-zA-Z][a-zA-Z0-9+.-]*://[^\s"?#]*)[?#][^\s"]*`)
)

// Scrub takes the queries, fragments and credentials out of all URLs in a text, which may then be shown and logged.
func Scrub(text string) string {
	return query.ReplaceAllString(userInfo.ReplaceAllString(text, "$1"), "$1")
}
