package imagesource

import (
	"regexp"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

var (
	userInfo     = regexp.MustCompile(`(://)[^/?#\s"]*@`)
	pathAndQuery = regexp.MustCompile(`([a-zA-Z][a-zA-Z0-9+.-]*://[^\s"/?#]*)[/?#][^\s"]*`)
)

// Scrub cuts all URLs in a text down to scheme and host, so that it may be shown and logged. Some image services put
// their keys into the path.
func Scrub(message string) string {
	if !strings.Contains(message, "://") { // spares the regular expressions for most messages of the cluster
		return text.WithoutQueries(message)
	}
	// The user goes first: a password may look like a query, and cutting that would leave its start without the @.
	message = text.WithoutQueries(userInfo.ReplaceAllString(message, "$1"))
	return pathAndQuery.ReplaceAllString(message, "$1")
}
