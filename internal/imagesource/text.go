package imagesource

import (
	"bytes"
	"net/http"
	"regexp"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
)

// textType matches the media types of text, JSON, XML and YAML.
var textType = regexp.MustCompile(`(?i)^(text/|application/([^;]*\+|x-)?(json|xml|yaml)\s*(;|$))`)

// checkNotText refuses the response of a web service. In a drive, a guest could read it, although the guest's own network
// may not reach that service. Servers declare files of unknown types as text, so the content must look like text too.
func checkNotText(header http.Header, prefix []byte) error {
	if isHTML(prefix) {
		return unusable("The source returned a web page instead of an image.")
	}
	looksLikeText := len(prefix) > 0 && strings.HasPrefix(http.DetectContentType(prefix), "text/")
	if looksLikeText && textType.MatchString(header.Get("Content-Type")) && !iso.IsSimulated(prefix) {
		return unusable("The source returned text instead of an image.")
	}
	return nil
}

func isHTML(prefix []byte) bool {
	text := bytes.ToLower(bytes.TrimLeft(bytes.TrimPrefix(prefix, []byte("\ufeff")), " \t\r\n"))
	return bytes.HasPrefix(text, []byte("<!doctype html")) || bytes.HasPrefix(text, []byte("<html"))
}
