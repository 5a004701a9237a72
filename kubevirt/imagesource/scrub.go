package imagesource

import (
	"regexp"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

var (
	userInfo     = regexp.MustCompile(`(://)[^/?#\s"]*@`)
	pathAndQuery = regexp.MustCompile(`([a-zA-Z][a-zA-Z0-9+.-]*://[^\s"/?#]*)[/?#][^\s"]*`)
)

// Scrub cuts all URLs in a text down to scheme and host, so that it may be shown and logged. Some image services put
// their keys into the path.
func Scrub(message string) string {
	message = userInfo.ReplaceAllString(text.WithoutQueries(message), "$1")
	return pathAndQuery.ReplaceAllString(message, "$1")
}
