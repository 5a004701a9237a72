package bench

import (
	"fmt"
	"io"
	"slices"
	"testing"
	"text/tabwriter"

	"github.com/stretchr/testify/require"
)

type row struct{ quantity, value, limit string }

// table holds all results and is printed at the end, because a failed benchmark prints no metrics.
var table []row

// record adds a result that has no limit.
func record(quantity, format string, value ...any) {
	table = append(table, row{quantity, fmt.Sprintf(format, value...), ""})
}

// checkRatio records a ratio and fails the benchmark if it exceeds limit.
func checkRatio(b *testing.B, quantity string, ratio, limit float64) {
	b.Helper()
	table = append(table, row{quantity, fmt.Sprintf("%.2f", ratio), fmt.Sprintf("≤ %.2f", limit)})
	if ratio > limit {
		b.Errorf("%s: %.2f, above %.2f", quantity, ratio, limit)
	}
}

// requireCount records a count and fails the benchmark unless it equals want.
func requireCount(b *testing.B, quantity string, want, got int) {
	b.Helper()
	table = append(table, row{quantity, fmt.Sprint(got), fmt.Sprintf("= %d", want)})
	require.Equal(b, want, got, quantity)
}

func printTable(to io.Writer) {
	aligned := tabwriter.NewWriter(to, 0, 0, 1, ' ', 0)
	lines := slices.Concat([]row{{"quantity", "value", "goal"}, {"---", "---", "---"}}, table)
	for _, l := range lines {
		_, err := fmt.Fprintf(aligned, "| %s\t| %s\t| %s\t|\n", l.quantity, l.value, l.limit)
		must(err)
	}
	must(aligned.Flush())
}

// median of an odd number of values.
func median(values []float64) float64 {
	sorted := slices.Sorted(slices.Values(values))
	return sorted[len(sorted)/2]
}
