package cli

import (
	"io/fs"
	"math"
	"os"
	"path/filepath"
	"runtime/debug"
	"testing"
	"testing/fstest"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	none     = math.MaxInt64
	cgroups  = "proc/self/cgroup"
	limitV2  = "sys/fs/cgroup/memory.max"
	limitV1  = "sys/fs/cgroup/memory/memory.limit_in_bytes"
	hybrid   = "5:cpu,cpuacct:/other\n4:memory:/kubepods/pod1/c1\n0::/other\n"
	gigabyte = "1000000000\n"
)

// follow runs FollowMemoryLimit until the test ends, and then restores the limit of the process.
func follow(t *testing.T, root fs.FS, goMemLimit string) {
	t.Helper()
	before := debug.SetMemoryLimit(none)
	t.Cleanup(func() { debug.SetMemoryLimit(before) })
	go FollowMemoryLimit(t.Context(), root, func(name string) (string, bool) { return goMemLimit, name == "GOMEMLIMIT" })
	synctest.Wait()
}

func currentLimit() int64 { return debug.SetMemoryLimit(-1) }

func TestSoftLimitIsBelowThatOfTheOwnCgroup(t *testing.T) {
	for name, tc := range map[string]struct {
		files      map[string]string
		goMemLimit string
		want       int64
	}{
		"v2":               {files: map[string]string{cgroups: "0::/\n", limitV2: gigabyte}, want: 800e6},
		"v2 without limit": {files: map[string]string{cgroups: "0::/\n", limitV2: "max\n"}, want: none},
		"v2 in the host's namespace": {
			files: map[string]string{cgroups: "0::/kubepods/c:1\n", "sys/fs/cgroup/kubepods/c:1/memory.max": gigabyte}, want: 800e6,
		},
		"only the node has a limit": {files: map[string]string{
			cgroups: "0::/kubepods/c1\n", "sys/fs/cgroup/kubepods/c1/memory.max": "max\n", "sys/fs/cgroup/kubepods/memory.max": gigabyte,
		}, want: none},
		"v1":               {files: map[string]string{cgroups: hybrid, limitV1: gigabyte}, want: 800e6},
		"v1 without limit": {files: map[string]string{cgroups: hybrid, limitV1: "9223372036854771712\n"}, want: none},
		"v1 with the host's mount": {files: map[string]string{
			cgroups: hybrid, limitV1: "9223372036854771712\n", "sys/fs/cgroup/memory/kubepods/pod1/c1/memory.limit_in_bytes": gigabyte,
		}, want: 800e6},
		"no memory controller": {files: map[string]string{cgroups: "0::/\n"}, want: none},
		"no cgroups":           {want: none},
		"GOMEMLIMIT":           {files: map[string]string{cgroups: "0::/\n", limitV2: gigabyte}, goMemLimit: "off", want: none},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				root := fstest.MapFS{}
				for path, text := range tc.files {
					root[path] = &fstest.MapFile{Data: []byte(text)}
				}
				follow(t, root, tc.goMemLimit)
				require.Equal(t, tc.want, currentLimit())
			})
		})
	}
}

func TestSoftLimitFollowsAResizeAndSurvivesAFailedRead(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		dir := t.TempDir()
		require.NoError(t, os.CopyFS(dir, fstest.MapFS{cgroups: {Data: []byte("0::/\n")}, limitV2: {Data: []byte(gigabyte)}}))
		follow(t, os.DirFS(dir), "")
		nextLimit := func() int64 {
			time.Sleep(checkInterval)
			synctest.Wait()
			return currentLimit()
		}
		file := filepath.Join(dir, limitV2)
		require.NoError(t, os.WriteFile(file, []byte("2000000000\n"), 0o600))
		require.EqualValues(t, 1_600_000_000, nextLimit())
		require.NoError(t, os.Remove(file))
		require.EqualValues(t, 1_600_000_000, nextLimit())
		require.NoError(t, os.WriteFile(file, []byte("max\n"), 0o600))
		require.EqualValues(t, none, nextLimit())
	})
}
