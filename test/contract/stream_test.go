package contract

import (
	"bytes"
	"context"
	"encoding/json"
	"net/http"
	"net/url"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// event is one line of a watch.
type event struct {
	Type   string
	Object object
}

// stream is an open watch.
type stream struct {
	s      *testNS
	events chan event // closed when the watch ends
}

// watch starts a watch in the namespace. It stops when the test ends.
func (s *testNS) watch(k kind, query url.Values) *stream {
	s.Helper()
	return s.watchPath(s.path(k, ""), query)
}

// watchPath starts a watch on any path.
func (s *testNS) watchPath(path string, query url.Values) *stream {
	s.Helper()
	query.Set("watch", "true")
	ctx, cancel := context.WithCancel(s.Context())
	resp, err := s.send(ctx, http.MethodGet, path+"?"+query.Encode(), "", nil)
	require.NoError(s, err)
	w, done := &stream{s, make(chan event, 1000)}, make(chan struct{})
	s.Cleanup(func() { cancel(); _ = resp.Body.Close(); <-done })
	go func() {
		defer close(done)
		defer close(w.events)
		for decoder := json.NewDecoder(resp.Body); ; {
			var e event
			if decoder.Decode(&e) != nil {
				return
			}
			w.events <- e
		}
	}()
	require.Equal(s, http.StatusOK, resp.StatusCode)
	return w
}

// next returns the next event, or the zero value if the watch has ended.
func (w *stream) next() event {
	w.s.Helper()
	select {
	case e := <-w.events:
		return e
	case <-time.After(harness.Timeout):
		require.Fail(w.s, "no event")
	}
	return event{}
}

// expect requires the next event to have this type and object name. It skips unexpected bookmarks.
func (w *stream) expect(kind, name string) object {
	w.s.Helper()
	e := w.next()
	for e.Type == "BOOKMARK" && kind != e.Type {
		e = w.next()
	}
	require.Equal(w.s, kind+" "+name, e.Type+" "+e.Object.name(), e.Object)
	return e.Object
}

// expectNone requires that no event arrives during the quiet period.
func (w *stream) expectNone() {
	w.s.Helper()
	select {
	case e, open := <-w.events:
		require.Fail(w.s, "unexpected", "%t %v", open, e)
	case <-time.After(w.s.quietPeriod):
	}
}

// collect maps events with f until it returns last. It returns the values without consecutive duplicates.
func (w *stream) collect(last string, f func(event) string) []string {
	w.s.Helper()
	var values []string
	for {
		text := f(w.next())
		if len(values) == 0 || values[len(values)-1] != text {
			values = append(values, text)
		}
		if text == last {
			return values
		}
		if len(values) > 100 {
			require.Fail(w.s, "never "+last, "%v", values)
		}
	}
}

// equalJSON compares two objects as JSON.
func equalJSON(s *testNS, want, got any) {
	s.Helper()
	wantJSON, err := json.Marshal(want)
	require.NoError(s, err)
	gotJSON, err := json.Marshal(got)
	require.NoError(s, err)
	require.True(s, bytes.Equal(wantJSON, gotJSON), "want %s, got %s", wantJSON, gotJSON)
}
