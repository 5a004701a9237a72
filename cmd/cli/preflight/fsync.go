package preflight

import (
	"context"
	"errors"
	"fmt"
	"os"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/util/rand"
)

// FsyncOptions configures [Fsync].
type FsyncOptions struct {
	Dir string
	// The probe writes BlockSize bytes at a time, at least once, until Size or Duration is reached.
	BlockSize, Size int64
	Duration        time.Duration
	// Repeat starts such a round again until Duration has passed. The slowest one is the result.
	Repeat bool
}

// Latency holds fdatasync percentiles in milliseconds. IOPS counts a write and its fdatasync as one.
type Latency struct {
	Writes int     `json:"writes"`
	P50    float64 `json:"p50Ms"`
	P99    float64 `json:"p99Ms"`
	P999   float64 `json:"p999Ms"`
	IOPS   float64 `json:"iops"`
}

// IsFast reports whether the storage is fast enough for etcd.
func (l Latency) IsFast() bool { return l.P99 < 10 }

func (l Latency) String() string {
	verdict := "too slow"
	if l.IsFast() {
		verdict = "fast enough"
	}
	return fmt.Sprintf("fdatasync p50 %.3f ms, p99 %.3f ms, p99.9 %.3f ms, %.0f IOPS in %d writes: %s for etcd (p99 < 10 ms)", l.P50, l.P99, l.P999, l.IOPS, l.Writes, verdict)
}

// Fsync mimics etcd's WAL: small sequential writes to a preallocated file, each followed by fdatasync.
func Fsync(ctx context.Context, o FsyncOptions, now func() time.Time) (Latency, error) {
	if !o.Repeat {
		return fsyncRound(ctx, o, now)
	}
	var slowest Latency
	for start := now(); slowest.Writes == 0 || now().Sub(start) < o.Duration; {
		round, err := fsyncRound(ctx, o, now)
		if err != nil {
			return Latency{}, err
		}
		if round.P99 >= slowest.P99 {
			slowest = round
		}
	}
	return slowest, nil
}

func fsyncRound(ctx context.Context, o FsyncOptions, now func() time.Time) (_ Latency, err error) {
	file, err := os.CreateTemp(o.Dir, "fsync-probe-")
	if err != nil {
		return Latency{}, err
	}
	defer func() { err = errors.Join(err, file.Close(), os.Remove(file.Name())) }()
	if err := preallocate(file, o.Size); err != nil {
		return Latency{}, err
	}
	var samples []time.Duration
	block := []byte(rand.String(int(o.BlockSize))) // storage may skip zeros
	for start := now(); ; {
		if err := ctx.Err(); err != nil {
			return Latency{}, err
		}
		if _, err := file.Write(block); err != nil {
			return Latency{}, err
		}
		before := now()
		if err := fdatasync(file); err != nil {
			return Latency{}, err
		}
		after := now()
		samples = append(samples, after.Sub(before))
		if int64(len(samples)+1)*o.BlockSize > o.Size || after.Sub(start) >= o.Duration {
			return summarize(samples, after.Sub(start)), nil
		}
	}
}

func summarize(samples []time.Duration, elapsed time.Duration) Latency {
	slices.Sort(samples)
	rank := func(permille int) float64 {
		return float64(samples[(len(samples)*permille-1)/1000]) / float64(time.Millisecond)
	}
	return Latency{Writes: len(samples), P50: rank(500), P99: rank(990), P999: rank(999), IOPS: float64(len(samples)) / max(elapsed, 1).Seconds()}
}
