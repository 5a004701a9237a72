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

func newHandler(client *bmcclient.Client, login *login, opened *sessions) http.Handler {
	mux := http.NewServeMux()
	login.addTo(mux)
	mux.Handle("/", opened.finishLogins(newProxy(client, opened)))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Another site can make its own name resolve to 127.0.0.1.
		if host := (&url.URL{Host: r.Host}).Hostname(); host != "127.0.0.1" && host != "localhost" {
			http.Error(w, "use 127.0.0.1 or localhost", http.StatusMisdirectedRequest)
			return
		}
		mux.ServeHTTP(w, r)
	})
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
