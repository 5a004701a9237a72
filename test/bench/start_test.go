package bench

import (
	"context"
	"encoding/json"
	"fmt"
	"strconv"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

const (
	// maxStartupRSS limits the peak RSS in bytes until the server is ready with 5,000 VMs.
	maxStartupRSS = 120 << 20
	// starts is the number of measured startups.
	starts = 3
)

// BenchmarkStart measures startup with 5,000 VMs: peak RSS, and CPU time relative to decoding the same objects in a
// separate process. One namespace is listed page by page, many are listed concurrently.
func BenchmarkStart(b *testing.B) {
	for _, namespaces := range []int{1, 50} {
		b.Run(fmt.Sprintf("namespaces=%d", namespaces), func(b *testing.B) {
			m := fleet{count: 5000, namespaces: namespaces}
			cluster := startCluster(b, m)
			config := writeConfig(b, m.allNamespaces(), newKeyPair(b))
			var cpu, absolute, reference, wall, peak []float64
			for range starts {
				decoding := measureDecoding(b, m)
				cost := startOnce(b, config, cluster)
				cpu = append(cpu, float64(cost.cpu)/float64(decoding))
				absolute, reference = append(absolute, cost.cpu.Seconds()), append(reference, decoding.Seconds())
				wall, peak = append(wall, cost.wall.Seconds()), append(peak, float64(cost.peak))
			}
			label := fmt.Sprintf("startup with 5,000 VMs in %d namespaces", namespaces)
			b.ReportMetric(0, "ns/op")
			b.ReportMetric(median(wall), "s-to-ready")
			b.ReportMetric(median(peak)/(1<<20), "peak-MiB")
			checkRatio(b, label+": CPU / decoding the objects once", median(cpu), 2)
			record(label+": CPU s, server and baseline", "%.2f and %.2f", median(absolute), median(reference))
			record(label+": s until ready", "%.2f", median(wall))
			record(label+": peak resident MiB", "%.0f", median(peak)/(1<<20))
			checkRatio(b, label+": peak RSS / 120 MiB", median(peak)/maxStartupRSS, 1)
		})
	}
}

// BenchmarkLargeStart measures startup with 10,000 VMs. Time depends on the hardware, so the limit is on its ratio to
// the CPU time of decoding the objects.
func BenchmarkLargeStart(b *testing.B) {
	m := fleet{count: 10000, namespaces: 4}
	cluster := startCluster(b, m)
	config := writeConfig(b, m.allNamespaces(), newKeyPair(b))
	var ratios, wall []float64
	for range starts {
		decoding := measureDecoding(b, m)
		cost := startOnce(b, config, cluster)
		ratios = append(ratios, float64(cost.wall)/float64(decoding))
		wall = append(wall, cost.wall.Seconds())
	}
	b.ReportMetric(0, "ns/op")
	record("startup with 10,000 VMs: s until ready", "%.2f", median(wall))
	checkRatio(b, "startup with 10,000 VMs: time / decoding the objects once", median(ratios), 1.2)
}

type startupCost struct {
	cpu, wall time.Duration
	peak      int
}

func startOnce(b *testing.B, config, cluster string) startupCost {
	b.Helper()
	startTime := time.Now()
	p := startProduct(b, "--config", config, "--kubeconfig", cluster)
	cost := startupCost{p.cpu(b), time.Since(startTime), p.memory(b, "VmHWM")}
	p.Kill()
	return cost
}

// measureDecoding returns the CPU time of decoding all objects once.
func measureDecoding(b *testing.B, m fleet) time.Duration {
	b.Helper()
	reference := startRole(b, "decode", strconv.Itoa(m.count), strconv.Itoa(m.namespaces))
	var cost time.Duration
	reference.readReport(b, &cost)
	reference.Kill()
	require.Positive(b, cost)
	return cost
}

// decodeOnce is the baseline role for startup. It decodes pages of the server's page size into the view types and
// discards them. Each page is generated just before, outside the measured time, so that heap size and GC load match a
// program that reads from the network.
func decodeOnce(_ context.Context, args []string, report func(any)) {
	m := parseFleet(args)
	const limit = 250
	var cost time.Duration
	for from := 0; from < m.count; from += limit {
		cost += decodePage[vmView](m, vmKind, from, limit)
		cost += decodePage[vmiView](m, vmiKind, from, limit)
	}
	report(cost)
}

func decodePage[T any](m fleet, k kind, from, limit int) time.Duration {
	var objects [][]byte
	for i := from; i < min(from+limit, m.count); i++ {
		objects = append(objects, []byte(m.placeholders(i).Replace(k.template)))
	}
	text := encodePage(objects, 0, limit)
	before := ownCPU()
	var list struct{ Items []T }
	must(json.Unmarshal(text, &list))
	if len(list.Items) != len(objects) {
		panic("not all objects were decoded")
	}
	return ownCPU() - before
}

// ownCPU returns the CPU time of this process.
func ownCPU() time.Duration {
	var usage syscall.Rusage
	must(syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}
