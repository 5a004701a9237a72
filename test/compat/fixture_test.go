package compat

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", "12") // the tests mostly wait; the command line takes precedence
	os.Exit(harness.Main(m.Run))        // removes the built binary
}

var (
	rfc3339Time = regexp.MustCompile(`\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d`)
	sessionTime = regexp.MustCompile(`"(created|used)":\d+`)
)

// release is the name of a directory in testdata: the version that the fixtures in it describe.
type release string

// baseline is the only release that has fixtures of its interfaces.
const baseline release = harness.Baseline

// forEachRelease runs check as a parallel subtest for each release, because what any of them has stored must open.
func forEachRelease(t *testing.T, check func(*testing.T, release)) {
	t.Helper()
	t.Parallel()
	entries, err := os.ReadDir("testdata")
	require.NoError(t, err)
	require.NotEmpty(t, entries)
	for _, entry := range entries {
		t.Run(entry.Name(), func(t *testing.T) {
			t.Parallel()
			check(t, release(entry.Name()))
		})
	}
}

// path returns the absolute path of a fixture, because the program runs in another directory.
func (r release) path(t *testing.T, name string) string {
	t.Helper()
	path, err := filepath.Abs(filepath.Join("testdata", string(r), name))
	require.NoError(t, err)
	return path
}

// age returns the time since the release's objects were captured, in whole seconds.
func (r release) age(t *testing.T) time.Duration {
	t.Helper()
	captured, err := time.Parse(time.RFC3339, strings.TrimSpace(r.read(t, "captured.txt")))
	require.NoError(t, err)
	return time.Since(captured).Truncate(time.Second)
}

func (r release) read(t *testing.T, name string) string {
	t.Helper()
	data, err := os.ReadFile(r.path(t, name))
	require.NoError(t, err)
	require.NotEmpty(t, data)
	return string(data)
}

// serverConfig returns server.yaml after a step in the release notes of 0.7.0: an administrator names their role.
func (r release) serverConfig(t *testing.T) string {
	t.Helper()
	return strings.Replace(r.read(t, "server.yaml"), "admin-password, chassis:", "admin-password, role: Administrator, chassis:", 1)
}

// stores reports whether the release writes the annotation with that name, which is without its prefix.
func (r release) stores(t *testing.T, annotation string) bool {
	t.Helper()
	return strings.Contains(r.read(t, "objects.yaml"), "kubevirt-redfish.io/"+annotation+":")
}

func decode[T any](t *testing.T, text string) (value T) {
	t.Helper()
	require.NoError(t, yaml.UnmarshalStrict([]byte(text), &value))
	return value
}

// shiftTimes adds age to every timestamp in text, so that sessions, tasks and imports have not expired.
func shiftTimes(t *testing.T, text string, age time.Duration) string {
	t.Helper()
	text = rfc3339Time.ReplaceAllStringFunc(text, func(match string) string {
		const layout = "2006-01-02T15:04:05"
		parsed, err := time.Parse(layout, match)
		require.NoError(t, err)
		return parsed.Add(age).Format(layout)
	})
	return sessionTime.ReplaceAllStringFunc(text, func(match string) string {
		key, value, _ := strings.Cut(match, ":")
		seconds, err := strconv.ParseInt(value, 10, 64)
		require.NoError(t, err)
		return fmt.Sprint(key, ":", time.Unix(seconds, 0).Add(age).Unix())
	})
}

// pruneTo returns the JSON value got without the object members that want lacks, so that comparing the two allows
// additions.
func pruneTo(want, got any) any {
	switch got := got.(type) {
	case map[string]any:
		if want, ok := want.(map[string]any); ok {
			pruned := map[string]any{}
			for key := range want {
				if value, found := got[key]; found {
					pruned[key] = pruneTo(want[key], value)
				}
			}
			return pruned
		}
	case []any:
		if want, ok := want.([]any); ok && len(want) == len(got) {
			pruned := make([]any, len(got))
			for i := range got {
				pruned[i] = pruneTo(want[i], got[i])
			}
			return pruned
		}
	}
	return got
}

// requireEventually polls get until it returns want, and shows the difference if it never does.
func requireEventually(t *testing.T, want any, get func() any, subject string) {
	t.Helper()
	got := get()
	for deadline := time.Now().Add(harness.Timeout); !reflect.DeepEqual(want, got) && time.Now().Before(deadline); got = get() {
		time.Sleep(50 * time.Millisecond)
	}
	require.Equal(t, want, got, subject)
}
