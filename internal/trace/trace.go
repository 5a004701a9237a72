// Package trace prints the requests of a command that runs with -v. Users paste the result into bug reports, so it has
// no header, no body, and neither the credentials nor the query of a URL.
package trace

import (
	"context"
	"fmt"
	"log"
	"net/http"
	"net/url"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

type loggerKey struct{}

// To returns a context whose requests are traced.
func To(ctx context.Context, logger *log.Logger) context.Context {
	return context.WithValue(ctx, loggerKey{}, logger)
}

// Print adds a line to the trace, if there is one.
func Print(ctx context.Context, line string) {
	if logger, ok := ctx.Value(loggerKey{}).(*log.Logger); ok {
		logger.Print(text.Printable(text.WithoutURLSecrets(line)))
	}
}

// Start returns the function that prints a request when it has ended.
func Start(ctx context.Context, method string, target *url.URL) (end func(*http.Response, error)) {
	started := time.Now()
	return func(response *http.Response, err error) {
		result := fmt.Sprint(err)
		if response != nil {
			result = response.Status
		}
		shown := &url.URL{Scheme: target.Scheme, Host: target.Host, Path: target.Path}
		Print(ctx, fmt.Sprintf("%s %s: %s (%s)", method, shown, result, time.Since(started).Round(time.Millisecond)))
	}
}

// Transport traces the requests of next.
func Transport(next http.RoundTripper) http.RoundTripper { return transport{next} }

type transport struct{ next http.RoundTripper }

func (t transport) RoundTrip(r *http.Request) (*http.Response, error) {
	end := Start(r.Context(), r.Method, r.URL)
	response, err := t.next.RoundTrip(r)
	end(response, err)
	return response, err
}

// WrappedRoundTripper lets client-go reach the connections.
func (t transport) WrappedRoundTripper() http.RoundTripper { return t.next }
