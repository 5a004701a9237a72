package upload

import (
	"io"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestLogGetsALineForEachQuarter(t *testing.T) {
	var out strings.Builder
	p := NewProgress(&out, "a\nb", 100<<20)
	for mebibytes := range int64(101) {
		p.Set(mebibytes << 20)
	}
	p.Close()
	require.Equal(t, "a b: 25% of 100.0 MiB\na b: 50% of 100.0 MiB\na b: 75% of 100.0 MiB\na b: 100% of 100.0 MiB\n", out.String())
}

func TestTerminalGetsABarThatMakesWayForOtherLines(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out strings.Builder
		p := NewProgress(&out, "a.iso", 4<<30)
		p.columns = func() int { return 80 }
		p.Set(1)
		p.Set(2) // too soon to be drawn
		time.Sleep(10 * time.Second)
		p.Set(1 << 30)
		_, _ = io.WriteString(p, "a line\n")
		p.Set(4 << 30)
		p.Close()
		require.Equal(t, []string{
			"",
			"a.iso   0% [                    ] 4.0 GiB",
			"a.iso  25% [=====               ] 4.0 GiB, 30s left",
			"a line\n",
			"a.iso 100% [====================] 4.0 GiB\n",
		}, strings.Split(out.String(), clearLine))
	})
}

func TestUnfinishedBarFitsAndEndsItsLine(t *testing.T) {
	for _, columns := range []int{10, 40, 80} {
		var out strings.Builder
		p := NewProgress(&out, strings.Repeat("長", 100), 100)
		p.columns = func() int { return columns }
		p.Set(50)
		p.Close()
		p.Set(100)
		line := strings.TrimPrefix(out.String(), clearLine)
		require.Regexp(t, `^.* 50%.*\n$`, line)
		require.LessOrEqual(t, len(line), columns)
	}
}
