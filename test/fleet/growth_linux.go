package fleet

import (
	"runtime"
	"runtime/debug"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// MaxGrowth is how many times as much ten times the work may cost.
const MaxGrowth = 12

// CheckGrowth fails if some work takes more than [MaxGrowth] times the CPU time at ten times the size. prepare returns the work
// for a size, which must be repeatable.
//
// It compares one large run with ten small ones, each on objects of its own. Both sides thus read as much memory, and the
// processor's caches favour neither.
func CheckGrowth(b *testing.B, size int, prepare func(size int) func()) {
	b.Helper()
	const (
		// On a shared host even CPU time varies by half, which sums of alternating runs cancel.
		minRounds, minTotal = 3, 2 * time.Second
		memoryLimit         = 2 << 30
	)
	large := prepare(10 * size)
	var small []func()
	for range 10 {
		small = append(small, prepare(size))
	}
	defer debug.SetGCPercent(debug.SetGCPercent(-1)) // one collection would outweigh a run
	defer debug.SetMemoryLimit(debug.SetMemoryLimit(memoryLimit))
	cpuTime(b, append(small, large)...) // starts the remaining informers
	var totalSmall, totalLarge time.Duration
	rounds := 0
	for started := processCPU(b); rounds < minRounds || processCPU(b)-started < minTotal; rounds++ {
		totalSmall += cpuTime(b, small...) / 10
		totalLarge += cpuTime(b, large)
	}
	growth := float64(totalLarge) / float64(totalSmall)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(totalLarge.Seconds()/float64(rounds), "cpu-s")
	b.ReportMetric(growth, "x-a-tenth")
	require.LessOrEqual(b, growth, float64(MaxGrowth), "%s for each run", totalLarge/time.Duration(rounds))
}

func cpuTime(b *testing.B, work ...func()) time.Duration {
	b.Helper()
	runtime.GC()
	before := processCPU(b)
	for _, run := range work {
		run()
	}
	return processCPU(b) - before
}

func processCPU(b *testing.B) time.Duration {
	b.Helper()
	var usage syscall.Rusage
	require.NoError(b, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
