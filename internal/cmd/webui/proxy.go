package webui

import (
	"io"
	"log"
	"net/http"
	"net/http/httputil"
	"net/url"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

func newHandler(client *bmc.Client, login *login) http.Handler {
	mux := http.NewServeMux()
	login.addTo(mux)
	mux.Handle("/", newProxy(client))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		// Another site can make its own name resolve to 127.0.0.1.
		if host := (&url.URL{Host: r.Host}).Hostname(); host != "127.0.0.1" && host != "localhost" {
			http.Error(w, "use 127.0.0.1 or localhost", http.StatusMisdirectedRequest)
			return
		}
		mux.ServeHTTP(w, r)
	})
}

func newProxy(client *bmc.Client) http.Handler {
	return &httputil.ReverseProxy{
		Transport: client.Transport(),
		ErrorLog:  log.New(io.Discard, "", 0), // the page reports a failure, and -v its cause
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(client.Service().URL(""))
			if r.In.Header.Get("Origin") == "http://"+r.In.Host { // the server must still see any other origin as foreign
				r.Out.Header.Set("Origin", string(client.Service()))
			}
			r.Out.Header.Del("Cookie") // they belong to other programs on this host
		},
	}
}
