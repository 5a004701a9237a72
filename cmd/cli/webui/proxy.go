package webui

import (
	"encoding/json"
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

func newHandler(d *destination, login *login, opened *sessions) http.Handler {
	mux := http.NewServeMux()
	login.addTo(mux)
	mux.Handle("/", opened.finishLogins(newProxy(d.client, opened)))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Another site can make its own name resolve to 127.0.0.1.
		if host := (&url.URL{Host: r.Host}).Hostname(); host != "127.0.0.1" && host != "localhost" {
			http.Error(w, "use 127.0.0.1 or localhost", http.StatusMisdirectedRequest)
			return
		}
		if d.refusal != nil && isChange(r) {
			writeError(w, http.StatusForbidden, d.refusal.Error())
			return
		}
		mux.ServeHTTP(w, r)
	})
}

// isChange is true for a console too, as it is for [bmcclient.Client], but not for logging in or out.
func isChange(r *http.Request) bool {
	isLogin := r.URL.Path == "/login/" || isSessionRequest(r)
	isRead := r.Method == http.MethodGet && r.Header.Get("Upgrade") == ""
	return !isLogin && !isRead
}

func newProxy(client *bmcclient.Client, opened *sessions) http.Handler {
	return &httputil.ReverseProxy{
		Transport:      client.Transport(),
		ErrorLog:       log.New(io.Discard, "", 0), // the page reports a failure
		ErrorHandler:   explainFailure,
		ModifyResponse: opened.observe,
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(client.Service().URL(""))
			if r.In.Header.Get("Origin") == "http://"+r.In.Host { // the server must still see any other origin as foreign
				r.Out.Header.Set("Origin", string(client.Service()))
			}
			r.Out.Header.Del("Cookie") // they belong to other programs on this host
		},
	}
}

// explainFailure answers the page's requests with a Redfish error, which it shows, and a reload with text.
func explainFailure(w http.ResponseWriter, r *http.Request, err error) {
	message := "The server cannot be reached: " + err.Error()
	if bmcclient.IsUntrusted(err) { // it was trusted at the login
		message = "The server's certificate has changed or expired (" + err.Error() + "). Run " + cmdutil.Program +
			" ui again. If you use --ca-file, give it the new certificate's CA."
	}
	if !strings.HasPrefix(r.URL.Path, bmc.ServiceRoot) {
		http.Error(w, message, http.StatusBadGateway)
		return
	}
	writeError(w, http.StatusBadGateway, message)
}

func writeError(w http.ResponseWriter, status int, message string) {
	w.Header().Set("Content-Type", "application/json")
	w.WriteHeader(status)
	_ = json.NewEncoder(w).Encode(map[string]any{"error": map[string]string{"message": message}})
}
