package bench

import (
	"fmt"
	"io"
	"slices"
	"testing"
	"text/tabwriter"
)

type row struct{ quantity, value, limit string }

// table holds all results and is printed at the end, because a failed benchmark prints no metrics.
var table []row

// record adds a result that has no limit.
func record(quantity, format string, value ...any) {
	table = append(table, row{quantity, fmt.Sprintf(format, value...), ""})
}

// checkRatio records a ratio, or a value in the unit that quantity names, and fails if it exceeds limit.
func checkRatio(t testing.TB, quantity string, ratio, limit float64) {
	t.Helper()
	table = append(table, row{quantity, fmt.Sprintf("%.2f", ratio), fmt.Sprintf("≤ %.2f", limit)})
	if ratio > limit {
		t.Errorf("%s: %.2f, above %.2f", quantity, ratio, limit)
	}
}

// count is a measured number of events, and the number that is expected.
type count struct {
	quantity  string
	want, got int
}

// maxAttempts is how often checkCounts measures.
const maxAttempts = 5

// checkCounts records counts and fails unless each is as expected. Background work and a busy machine can add to a count,
// but never subtract from it. So it measures again while one is too high, and takes the lowest value of each.
func checkCounts(t *testing.T, measure func() []count) {
	t.Helper()
	lowest := measure()
	isTooHigh := func(c count) bool { return c.got > c.want }
	for attempt := 1; attempt < maxAttempts && slices.ContainsFunc(lowest, isTooHigh); attempt++ {
		t.Logf("measuring again after %+v", lowest)
		for i, c := range measure() {
			lowest[i].got = min(lowest[i].got, c.got)
		}
	}
	for _, c := range lowest {
		table = append(table, row{c.quantity, fmt.Sprint(c.got), fmt.Sprintf("= %d", c.want)})
		if c.got != c.want {
			t.Errorf("%s: %d instead of %d", c.quantity, c.got, c.want)
		}
	}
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
