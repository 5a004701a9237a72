package redfish_test

import (
	"fmt"
	"net/http"
	"runtime"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func liveHeap() int {
	runtime.GC()
	runtime.GC() // the contents of a sync.Pool survive one collection
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int(stats.HeapAlloc)
}

func TestCachedResponsesAreBoundedInBytes(t *testing.T) {
	const limit = 11 << 20 // the cache's budget, and the matched routes
	for name, grow := range map[string]func(*fakeMachine){
		"large":    func(m *fakeMachine) { m.HostName = strings.Repeat("x", 20<<10) },
		"redacted": func(m *fakeMachine) { m.Boot.HTTPURI, m.HostName = iso, strings.Repeat("x", 8<<10) },
	} {
		t.Run(name, func(t *testing.T) {
			f := manyMachines(600)
			grow(f.machines[0]) // the model of all the others
			s := redfish.New(options(f))
			read := func(i int) {
				r := withHeader(get("admin", fmt.Sprint(system, "cp1.node-", i)), "Accept-Encoding", "gzip")
				require.Equal(t, http.StatusOK, serve(s, r).Code)
			}
			before := liveHeap()
			for i := range f.machines {
				read(i)
			}
			require.Less(t, liveHeap()-before, limit)
			read(len(f.machines) - 100)
			require.Equal(t, len(f.machines), f.described, "recent responses stay cached")
		})
	}
}

func TestReplacedAndOversizedResponsesEvictNoOthers(t *testing.T) {
	f := newBackend()
	s := redfish.New(options(f))
	cached := serve(s, get("admin", node0)).Body.String()
	f.machines[0].HostName = "shown only if the system is rendered again"
	for _, mebibytes := range []int{4, 4, 4, 11} {
		f.machines[1].HostName = strings.Repeat("x", mebibytes<<20)
		f.machines[1].version.Object++
		require.Greater(t, serve(s, get("admin", system+"cp1.off")).Body.Len(), mebibytes<<20)
	}
	require.Equal(t, cached, serve(s, get("admin", node0)).Body.String())
}
