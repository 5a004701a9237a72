package importer

import (
	"cmp"
	"context"
	"crypto/sha256"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	testiso "github.com/kubevirt-redfish/kubevirt-redfish/test/iso"
)

var content = strings.Repeat("an image\x00", 100<<10)

// startSource starts an image server with an untrusted certificate.
func startSource(t *testing.T) *httptest.Server {
	t.Helper()
	mux := http.NewServeMux()
	serve := func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "a.iso", time.Time{}, strings.NewReader(content))
	}
	mux.HandleFunc("/a.iso", serve)
	mux.HandleFunc("/chunked.iso", func(w http.ResponseWriter, _ *http.Request) {
		w.(http.Flusher).Flush()
		_, _ = io.WriteString(w, content)
	})
	mux.HandleFunc("/secret.iso", func(w http.ResponseWriter, r *http.Request) {
		if user, password, _ := r.BasicAuth(); user != "me" || password != "s3cret" {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		serve(w, r)
	})
	mux.HandleFunc("/short.iso", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Length", "4096")
		_, _ = io.WriteString(w, content[:1024])
	})
	mux.HandleFunc("/hangs.iso", func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, content[:1024])
		w.(http.Flusher).Flush()
		<-r.Context().Done()
	})
	mux.HandleFunc("/packed.iso", func(w http.ResponseWriter, _ *http.Request) { _, _ = io.WriteString(w, "\x1f\x8b"+content) })
	mux.HandleFunc("/part.iso", func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Range", "bytes=0-999")
		serve(w, r)
	})
	mux.HandleFunc("/range.iso", func(w http.ResponseWriter, r *http.Request) {
		r.Header.Set("Range", "bytes=0-")
		serve(w, r)
	})
	mux.HandleFunc("/cut.iso", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(testiso.Disc(testiso.UEFI)[:100000]) })
	mux.HandleFunc("/empty.iso", func(http.ResponseWriter, *http.Request) {})
	mux.Handle("/moved.iso", http.RedirectHandler("/a.iso", http.StatusFound))
	mux.HandleFunc("/denied.iso", func(w http.ResponseWriter, r *http.Request) {
		http.Redirect(w, r, "https://"+strings.Replace(r.Host, "127.0.0.1", "localhost", 1)+"/a.iso?token=s3cret", http.StatusFound)
	})
	s := httptest.NewTLSServer(mux)
	s.Config.ErrorLog = slog.NewLogLogger(slog.DiscardHandler, slog.LevelError)
	t.Cleanup(s.Close)
	return s
}

func TestRunCopiesImageOrClassifiesFailure(t *testing.T) {
	source, loopback := startSource(t), imagesource.Policy{Loopback: true}
	size := int64(len(content))
	for name, tc := range map[string]struct {
		job    Job
		reason string
		code   int
		stall  time.Duration // default a minute
	}{
		"known size":              {job: Job{URL: "/a.iso", Sources: loopback}},
		"unknown size":            {job: Job{URL: "/chunked.iso", Sources: loopback}},
		"redirected":              {job: Job{URL: "/moved.iso", Sources: loopback}},
		"credentials":             {job: Job{URL: "/secret.iso", Sources: loopback, UserName: "me", Password: "s3cret"}},
		"exactly at the limit":    {job: Job{URL: "/chunked.iso", Sources: loopback, Limit: int64(len(content))}},
		"as measured":             {job: Job{URL: "/a.iso", Sources: loopback, Size: size}},
		"as measured, no length":  {job: Job{URL: "/chunked.iso", Sources: loopback, Size: size}},
		"whole image as a range":  {job: Job{URL: "/range.iso", Sources: loopback}},
		"shorter":                 {Job{URL: "/a.iso", Sources: loopback, Size: size + 1}, "has changed", ExitDefinite, 0},
		"shorter, no length":      {Job{URL: "/chunked.iso", Sources: loopback, Size: size + 1}, "has changed", ExitDefinite, 0},
		"longer":                  {Job{URL: "/a.iso", Sources: loopback, Size: size - 1}, "has changed", ExitDefinite, 0},
		"longer, no length":       {Job{URL: "/chunked.iso", Sources: loopback, Size: size - 1}, "has changed", ExitDefinite, 0},
		"unrequested part":        {Job{URL: "/part.iso", Sources: loopback}, "only a part", ExitDefinite, 0},
		"unmeasured fragment":     {Job{URL: "/cut.iso", Sources: loopback}, "100000 of its 262144 bytes", ExitDefinite, 0},
		"measured fragment":       {Job{URL: "/cut.iso", Sources: loopback, Size: 100000}, "100000 of its 262144 bytes", ExitDefinite, 0},
		"no ISO, but must boot":   {Job{URL: "/a.iso", Sources: loopback, MustBoot: true}, "not an ISO image", ExitDefinite, 0},
		"wrong credentials":       {Job{URL: "/secret.iso", Sources: loopback, UserName: "me", Password: "s3cret?"}, "got 401", ExitFailure, 0},
		"missing":                 {Job{URL: "/no.iso?token=s3cret", Sources: loopback}, "got 404", ExitDefinite, 0},
		"too large":               {Job{URL: "/a.iso", Sources: loopback, Limit: 1000}, "does not fit", ExitDefinite, 0},
		"too large, unknown size": {Job{URL: "/chunked.iso", Sources: loopback, Limit: int64(len(content)) - 1}, "does not fit", ExitDefinite, 0},
		"truncated":               {Job{URL: "/short.iso?token=s3cret", Sources: loopback}, "unexpected EOF", ExitFailure, 0},
		"stalled":                 {Job{URL: "/hangs.iso", Sources: loopback}, "sent no data for", ExitFailure, time.Second},
		"packed":                  {Job{URL: "/packed.iso", Sources: loopback}, "gzip", ExitDefinite, 0},
		"empty":                   {Job{URL: "/empty.iso", Sources: loopback}, "empty image", ExitDefinite, 0},
		"forbidden":               {Job{URL: "/a.iso"}, "not allowed", ExitDefinite, 0},
		"redirected away":         {Job{URL: "/denied.iso", Sources: imagesource.Policy{Loopback: true, Hosts: []string{"127.0.0.1"}}}, "not allowed", ExitDefinite, 0},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			job := tc.job
			job.URL = source.URL + job.URL
			if job.Limit == 0 {
				job.Limit = 1 << 30
			}
			var log strings.Builder
			path := filepath.Join(t.TempDir(), "disk.img")
			require.NoError(t, os.WriteFile(path, []byte(content+"what was there before"), 0o600))
			err := Run(t.Context(), &job, Options{
				Target: func() (io.WriteCloser, error) { return Target(path) }, Stall: cmp.Or(tc.stall, time.Minute), Logger: slog.New(slog.NewTextHandler(&log, nil)),
			})
			require.Equal(t, tc.code, ExitCode(err), err)
			require.NotContains(t, log.String(), "s3cret")
			if tc.reason != "" {
				require.ErrorContains(t, err, tc.reason)
				require.NotContains(t, err.Error(), "s3cret")
				return
			}
			got, err := os.ReadFile(path)
			require.NoError(t, err)
			require.Equal(t, sha256.Sum256([]byte(content)), sha256.Sum256(got), "%d bytes of %d", len(got), len(content))
		})
	}
}

// cancelingWriter cancels the import after a number of bytes.
type cancelingWriter struct {
	remaining int
	cancel    func()
}

func (w *cancelingWriter) Write(b []byte) (int, error) {
	if w.remaining -= len(b); w.remaining <= 0 {
		w.cancel()
	}
	return len(b), nil
}

func (*cancelingWriter) Close() error { return nil }

// An EOF that coincides with cancellation does not prove that the image is complete.
func TestCanceledImportFails(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	job := &Job{URL: startSource(t).URL + "/a.iso", Limit: 1 << 30, Sources: imagesource.Policy{Loopback: true}}
	err := Run(ctx, job, Options{
		Target: func() (io.WriteCloser, error) { return &cancelingWriter{len(content), cancel}, nil }, Logger: slog.New(slog.DiscardHandler),
	})
	require.ErrorIs(t, err, context.Canceled)
}

func TestJobRoundTripsThroughEnvironment(t *testing.T) {
	job := Job{URL: "https://img.example.test/a.iso?token=x", UserName: "me", Password: "s3cret", Limit: 4096, Size: 2048, MustBoot: true, Sources: imagesource.Policy{
		Schemes: []string{"https"}, Hosts: []string{"*.example.test"}, Networks: []netip.Prefix{netip.MustParsePrefix("10.0.0.0/8")}, Loopback: true,
	}}
	variables, err := job.Environment()
	require.NoError(t, err)
	for _, value := range variables {
		require.NotContains(t, value, "s3cret")
	}
	variables[EnvUserName], variables[EnvPassword] = "me", "s3cret"
	read, err := FromEnvironment(func(name string) (string, bool) { value, set := variables[name]; return value, set })
	require.NoError(t, err)
	require.Equal(t, &job, read)
	for _, name := range []string{EnvSources, EnvLimit} {
		incomplete := maps.Clone(variables)
		delete(incomplete, name)
		_, err := FromEnvironment(func(name string) (string, bool) { value, set := incomplete[name]; return value, set })
		require.ErrorContains(t, err, name)
	}
}

func TestJobOfAServerThatSendsNoSizeIsValid(t *testing.T) {
	variables := map[string]string{"IMPORT_URL": "https://img.example.test/a.iso", "IMPORT_SOURCES": "{}", "IMPORT_LIMIT": "4096"}
	job, err := FromEnvironment(func(name string) (string, bool) { value, set := variables[name]; return value, set })
	require.NoError(t, err)
	require.Equal(t, &Job{URL: "https://img.example.test/a.iso", Limit: 4096}, job)
}

func TestCompleteISOMayBeLongerThanItDeclares(t *testing.T) {
	disc := testiso.Disc(testiso.UEFI)
	for _, size := range []int{len(disc), len(disc) + 1<<20} {
		require.NoError(t, (&Job{MustBoot: true}).checkComplete(disc[:iso.HeadSize], int64(size)))
	}
}
