package cmdutil

import (
	"cmp"
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/url"
	"os"
	"slices"
	"syscall"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/http2"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

var (
	errRefused     = &url.Error{Op: "Get", Err: syscall.ECONNREFUSED}
	errUnavailable = apierrors.NewServiceUnavailable("restarting")
	errDenied      = apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("denied"))
	errConflict    = apierrors.NewConflict(schema.GroupResource{}, "", errors.New("changed"))
)

func TestAStatusMeansTheSameFromBothServers(t *testing.T) {
	for status, want := range map[int]bool{
		307: false, 400: false, 401: false, 403: false, 404: false, 408: true, 422: false, 429: true, 500: true, 501: false, 502: true, 503: true, 504: true,
	} {
		require.Equal(t, want, IsTransient(&bmcclient.StatusError{Status: status}), status)
		require.Equal(t, want, IsTransient(apierrors.NewGenericServerResponse(status, "GET", schema.GroupResource{}, "", "", 0, true)), status)
	}
}

func TestOnlyErrorsThatMayPassAreTransient(t *testing.T) {
	for name, c := range map[string]struct {
		err  error
		want bool
	}{
		"no connection":         {errRefused, true},
		"a request's timeout":   {context.DeadlineExceeded, true},
		"a cut-off body":        {io.ErrUnexpectedEOF, true},
		"a reset stream":        {http2.StreamError{}, true},
		"an object has changed": {errConflict, true},
		"marked":                {Transient(errDenied), true},
		"the BMC's state":       {&bmcclient.StatusError{Status: http.StatusConflict}, false},
		"an existing object":    {apierrors.NewAlreadyExists(schema.GroupResource{}, ""), false},
		"an untrusted server":   {&url.Error{Err: &tls.CertificateVerificationError{Err: errors.New("unknown CA")}}, false},
		"a refused handshake":   {&url.Error{Err: &net.OpError{Op: "remote error", Err: errors.New("certificate required")}}, false},
		"a closed output":       {&os.PathError{Err: syscall.EPIPE}, false},
		"unknown":               {errors.New("the VM is off"), false},
	} {
		require.Equal(t, c.want, IsTransient(fmt.Errorf("wrapped: %w", c.err)), name)
	}
}

func TestWaitRetriesOnlyTransientErrors(t *testing.T) {
	const timeout = time.Minute + time.Second/2
	for name, c := range map[string]struct {
		wait Wait
		// results are those of the attempts. The last one repeats, and nil is success.
		results []error
		want    string
		lines   []string
		elapsed time.Duration
	}{
		"at once":             {results: []error{nil}},
		"outage":              {results: []error{errUnavailable, errUnavailable, nil}, lines: []string{"retrying: restarting"}, elapsed: 2 * time.Second},
		"conflict":            {results: []error{errConflict, nil}, elapsed: time.Second},
		"no permission":       {wait: Wait{FailFast: true}, results: []error{errDenied}, want: errDenied.Error()},
		"denial by the BMC":   {results: []error{&bmcclient.StatusError{Status: http.StatusForbidden}}, want: "BMC returned 403 Forbidden"},
		"starting API server": {results: []error{errDenied, nil}, lines: []string{"retrying: " + errDenied.Error()}, elapsed: time.Second},
		"lost permission":     {results: []error{errDenied}, want: errDenied.Error(), lines: []string{"retrying: " + errDenied.Error()}, elapsed: 30 * time.Second},
		"denials around an outage": {
			results: slices.Concat([]error{errDenied}, slices.Repeat([]error{errUnavailable}, 40), []error{errDenied, nil}),
			lines:   []string{"retrying: " + errDenied.Error(), "retrying: restarting", "retrying: " + errDenied.Error()}, elapsed: 42 * time.Second,
		},
		"wrong address":    {wait: Wait{FailFast: true}, results: []error{errRefused}, want: errRefused.Error()},
		"starting server":  {wait: Wait{FailFast: true}, results: []error{errUnavailable, errRefused, nil}, lines: []string{"retrying: restarting", "retrying: " + errRefused.Error()}, elapsed: 2 * time.Second},
		"endless outage":   {results: []error{errUnavailable}, want: "--timeout exceeded (last error: restarting)", lines: []string{"retrying: restarting"}, elapsed: timeout},
		"endless conflict": {results: []error{errConflict}, want: "--timeout exceeded", elapsed: timeout},
	} {
		synctest.Test(t, func(t *testing.T) {
			start := time.Now()
			var lines []string
			c.wait.Interval = time.Second
			c.wait.Report = Progress(func(line string) { lines = append(lines, line) })
			attempts := 0
			err := WithTimeout(t.Context(), timeout, func(ctx context.Context) error {
				return c.wait.Retry(ctx, func(context.Context) error {
					attempts++
					return c.results[min(attempts, len(c.results))-1]
				})
			})
			require.Equal(t, cmp.Or(c.want, "<nil>"), fmt.Sprint(err), name)
			require.Equal(t, c.lines, lines, name)
			require.Equal(t, c.elapsed, time.Since(start), name)
		})
	}
}
