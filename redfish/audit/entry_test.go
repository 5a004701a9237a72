package audit

import (
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const stored = `{"v":1,"at":"2026-01-02T03:04:05.000000006Z","request":"POST /a","status":204,"user":"u","owner":"u#1","from":"192.0.2.1","console":"Screenshot"}`

func TestStoredFormatIsStable(t *testing.T) {
	want := Entry{
		At: time.Date(2026, 1, 2, 3, 4, 5, 6, time.UTC), Request: "POST /a", Status: 204, User: "u", Owner: "u#1", From: "192.0.2.1", Console: "Screenshot",
	}
	require.JSONEq(t, stored, want.String())
	got, ok := Parse(stored)
	require.True(t, ok)
	require.Equal(t, want, got)
}

func TestInvalidValuesAreIgnored(t *testing.T) {
	for _, value := range []string{"", "null", "{", `{"v":1}`, strings.Replace(stored, `"v":1`, `"v":2`, 1)} {
		_, ok := Parse(value)
		require.False(t, ok, value)
	}
}

// Every replica must show the same entry, whether it has written or read it.
func FuzzParse(f *testing.F) {
	f.Add(`{"v":1,"at":"2026-01-01T00:00:00+24:00"}`)
	f.Add(stored)
	f.Add(strings.ReplaceAll(stored, `:"u`, `:"`+strings.Repeat("€", 5000)))
	f.Add(strings.Replace(stored, "POST", strings.Repeat("€", 5000), 1))
	f.Fuzz(func(t *testing.T, value string) {
		e, ok := Parse(value)
		if !ok {
			return
		}
		require.LessOrEqual(t, len(e.Request+e.User+e.Owner+e.From+e.Console), maxRequest+2*maxName+maxAddress+maxConsole)
		again, ok := Parse(e.String())
		require.True(t, ok)
		require.Equal(t, e.String(), again.String())
	})
}

// An annotation may have 256 KiB, and the server keeps 20,000 entries.
func TestParsedEntriesDoNotRetainWhatWasCut(t *testing.T) {
	const count, size = 32, 64 << 10
	long := strings.Repeat("x", size)
	value := Entry{At: time.Unix(1, 0), Request: long, User: long, From: long, Console: long}.String()
	before := liveHeap()
	entries := make([]Entry, count)
	for i := range entries {
		var ok bool
		entries[i], ok = Parse(value)
		require.True(t, ok)
	}
	require.Less(t, liveHeap(), before+count*size/4)
	runtime.KeepAlive(entries)
}

func liveHeap() uint64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return stats.HeapAlloc
}
