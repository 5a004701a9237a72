package bench

import (
	"context"
	"encoding/json"
	"net"
	"net/http"
	"os"
	"strconv"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// startBare starts the baseline server, which serves bodies by path.
func startBare(b *testing.B, pair keyPair, bodies map[string][]byte) (*process, string) {
	b.Helper()
	p := startRole(b, "bare", pair.certificate, pair.key, harness.File(b, string(encode(bodies))))
	var address string
	p.readReport(b, &address)
	return p, address
}

// serveBare is the baseline role: plain net/http with a router, Content-Type and Content-Length.
func serveBare(ctx context.Context, args []string, report func(any)) {
	text, err := os.ReadFile(args[2])
	must(err)
	var bodies map[string][]byte
	must(json.Unmarshal(text, &bodies))
	router := http.NewServeMux()
	for path, body := range bodies {
		length := strconv.Itoa(len(body))
		router.HandleFunc("GET "+path, func(w http.ResponseWriter, _ *http.Request) {
			w.Header().Set("Content-Type", "application/json")
			w.Header().Set("Content-Length", length)
			_, _ = w.Write(body)
		})
	}
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(err)
	server := &http.Server{Handler: router}
	context.AfterFunc(ctx, func() { _ = server.Close() })
	report(listener.Addr().String())
	_ = server.ServeTLS(listener, args[0], args[1]) // until it is closed
}
