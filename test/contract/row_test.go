package contract

import (
	_ "embed"
	"flag"
	"fmt"
	"os"
	"regexp"
	"strconv"
	"sync"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// minRows is the minimum number of rows that run on both backends.
const minRows = 120

// exception names the backend on which a row is skipped by design.
type exception struct {
	backend backendName
	reason  string
}

var rowCount struct {
	sync.Mutex
	ran, excepted int
}

// row runs a check as a parallel subtest.
func (s *testNS) row(name string, check func(s *testNS)) {
	s.Helper()
	s.Run(name, func(t *testing.T) {
		t.Parallel()
		s.forSubtest(t).runRow(check)
	})
}

// runRow counts a row and runs its check, unless the row is an exception on this backend.
func (s *testNS) runRow(check func(s *testNS)) {
	e, ok := exceptions[s.Name()]
	rowCount.Lock()
	if ok || s.singleBackend {
		rowCount.excepted++
	} else {
		rowCount.ran++
	}
	rowCount.Unlock()
	if ok && e.backend == s.backend.name {
		s.Skipf("not on the %s: %s", e.backend, e.reason)
	}
	check(s)
}

func TestMain(m *testing.M) { os.Exit(harness.Main(func() int { return run(m) })) }

func run(m *testing.M) int {
	flag.Parse()
	_ = flag.Set("test.parallel", "16") // the rows mostly wait
	if code := m.Run(); code != 0 {
		return code
	}
	return checkRowCount()
}

//go:embed README.md
var readme string

var sharedRows = regexp.MustCompile(`(\d+) shared rows`)

// checkRowCount fails a full run whose number of rows differs from the one in README.md.
func checkRowCount() int {
	if flag.Lookup("test.run").Value.String() != "" || flag.Lookup("test.skip").Value.String() != "" || testing.Short() || len(backends) < len(gateSettings) {
		return 0
	}
	documented := 0
	if m := sharedRows.FindStringSubmatch(readme); m != nil {
		documented, _ = strconv.Atoi(m[1]) // digits
	}
	fmt.Printf("%s: %d shared rows, %d on one backend only\n", backends[withGates].name, rowCount.ran, rowCount.excepted)
	if rowCount.ran != documented || documented < minRows {
		fmt.Printf("README.md states %d shared rows; at least %d are needed\n", documented, minRows)
		return 1
	}
	return 0
}
