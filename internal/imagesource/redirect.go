package imagesource

import (
	"cmp"
	"net/http"
	"net/url"
	"strings"
)

// mayGetLogin reports whether the login for the source may go along with a redirect. It stays with the host and port that
// the user has named, except for an upgrade from HTTP to HTTPS on their default ports.
func mayGetLogin(source, target *url.URL) bool {
	if !strings.EqualFold(source.Hostname(), target.Hostname()) {
		return false
	}
	if source.Scheme == target.Scheme {
		return portOf(source) == portOf(target)
	}
	return target.Scheme == "https" && portOf(source) == "80" && portOf(target) == "443"
}

func portOf(u *url.URL) string {
	if u.Scheme == "https" {
		return cmp.Or(u.Port(), "443")
	}
	return cmp.Or(u.Port(), "80")
}

// onForeignRedirect has the client call visit before it follows an allowed redirect that must not get the login.
func onForeignRedirect(client *http.Client, visit func(target string) error) {
	checkPolicy := client.CheckRedirect
	client.CheckRedirect = func(r *http.Request, via []*http.Request) error {
		if err := checkPolicy(r, via); err != nil || mayGetLogin(via[0].URL, r.URL) {
			return err
		}
		return visit(r.URL.String())
	}
}
