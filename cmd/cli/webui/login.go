package webui

import (
	"crypto/rand"
	"crypto/subtle"
	"embed"
	"encoding/json"
	"net"
	"net/http"
	"sync/atomic"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

const (
	linkLifetime = 2 * time.Minute
	codeHeader   = "X-Login-Code"
	pagePolicy   = "default-src 'none'; script-src 'self'; connect-src 'self'; frame-ancestors 'none'"
)

//go:embed login
var loginFiles embed.FS

// login gives a session to the first request that has its code.
type login struct {
	session bmcclient.Session
	page    string
	code    string
	expires time.Time
	isUsed  atomic.Bool
}

func newLogin(session bmcclient.Session, page string) *login {
	return &login{session: session, page: page, code: rand.Text(), expires: time.Now().Add(linkLifetime)}
}

// link has the code in its fragment, so that fetching it, as for a preview, does not use it up.
func (l *login) link(address net.Addr) string {
	return "http://" + address.String() + "/login/#" + l.code
}

func (l *login) addTo(mux *http.ServeMux) {
	mux.HandleFunc("POST /login/", l.redeem)
	mux.HandleFunc("GET /login/", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", pagePolicy)
		http.FileServerFS(loginFiles).ServeHTTP(w, r)
	})
}

func (l *login) redeem(w http.ResponseWriter, r *http.Request) {
	hasCode := subtle.ConstantTimeCompare([]byte(r.Header.Get(codeHeader)), []byte(l.code)) == 1
	if !hasCode || !time.Now().Before(l.expires) || l.isUsed.Swap(true) {
		w.WriteHeader(http.StatusForbidden)
		return
	}
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Cache-Control", "no-store")
	session := map[string]string{"token": l.session.Token, "uri": l.session.Path, "user": l.session.Username}
	_ = json.NewEncoder(w).Encode(map[string]any{"session": session, "service": l.session.Service, "page": l.page})
}
