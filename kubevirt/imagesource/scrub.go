package imagesource

import "regexp"

var (
	userInfo     = regexp.MustCompile(`(://)[^/?#\s"]*@`)
	pathAndQuery = regexp.MustCompile(`([a-zA-Z][a-zA-Z0-9+.-]*://[^\s"/?#]*)[/?#][^\s"]*`)
)

// Scrub cuts all URLs in a text down to scheme and host, so that it may be shown and logged. Some image services put
// their keys into the path.
func Scrub(text string) string {
	return pathAndQuery.ReplaceAllString(userInfo.ReplaceAllString(text, "$1"), "$1")
}
