package comparison

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

var (
	seeds    = flag.Uint64("seeds", 100, "number of sequences for each release, starting with -seed")
	patience = flag.Duration("patience", harness.Timeout, "how long two states may differ before that is a failure")
)

// shortRun is the default of SEEDS in make test-releases.
const shortRun = 8

func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", "8") // the tests mostly wait; the command line takes precedence
	os.Exit(harness.Main(m.Run))       // removes the built binary
}

// It is one test so that each release is built once.
func TestWhatAReleaseAcceptedHasTheSameEffect(t *testing.T) {
	tier.Full(t, "builds the releases from the Git history")
	releases := buildReleases(t)
	t.Run("a known regression is found", func(t *testing.T) {
		t.Parallel()
		requireETagRegression(t, releases["cec4f179"], releases["a2c89964"].program)
	})
	first := tier.Seed(t)
	for seed := first; seed < first+*seeds; seed++ {
		for commit, r := range releases {
			t.Run(fmt.Sprintf("%s/seed=%d", commit, seed), func(t *testing.T) {
				t.Parallel()
				if refused := compare(t, r, harness.Product(t), seed); refused != nil {
					t.Errorf("%s accepts step %d, but this build returns %d: %s", commit, refused.number, refused.Status, refused.Text)
				}
			})
		}
	}
}

// requireETagRegression shows that the short run can find a real fault: in a2c89964, inserting an image makes a PATCH of the
// System fail if its ETag was read before.
func requireETagRegression(t *testing.T, before release, faulty harness.Program) {
	isInsertion := func(s step) bool { return strings.HasPrefix(s.path, cdPath) && strings.Contains(s.body, imageServer) }
	for seed := uint64(1); seed <= shortRun; seed++ {
		refused := compare(t, before, faulty, seed)
		if refused == nil || refused.Status != http.StatusPreconditionFailed {
			continue
		}
		steps := generate(seed).steps[:refused.number]
		patch := steps[len(steps)-1]
		if patch.path == systemPath && slices.ContainsFunc(steps[patch.tagFrom:], isInsertion) {
			t.Logf("seed %d finds it at step %d: %s", seed, refused.number, patch)
			return
		}
	}
	require.Fail(t, "no sequence of the short run finds the regression")
}

// refusal is the candidate's response to a step that the release has accepted.
type refusal struct {
	number int
	harness.Response
}

// compare runs a seed's sequence on both programs until the candidate refuses a step, and returns nil if it refuses none.
// It fails the test if their states differ.
func compare(t *testing.T, r release, program harness.Program, seed uint64) *refusal {
	t.Helper()
	sequence := generate(seed)
	trace := []string{fmt.Sprintf("%+v", sequence.setup)}
	t.Cleanup(func() {
		if t.Failed() || testing.Verbose() {
			t.Logf("the sequence, with the responses of %s:\n%s\nto repeat it: make test-releases SEED=%d SEEDS=1 ARGS=-patience=5s", r.commit, strings.Join(trace, "\n"), seed)
		}
	})
	released := startSide(t, r.program, sequence.setup)
	candidate := startSide(t, program, sequence.setup)
	requireSameState(t, r, released, candidate)

	for i, next := range sequence.steps {
		number := i + 1
		trace = append(trace, fmt.Sprintf("%2d. %s", number, next))
		response := released.take(t, number, next)
		if response.Status == http.StatusPreconditionFailed {
			trace[number] += ": Precondition Failed; without the ETag"
			next.tagFrom = 0
			response = released.take(t, number, next)
		}
		if next != finishImports {
			trace[number] += ": " + http.StatusText(response.Status)
		}
		if isRefused(response) {
			continue
		}
		if response = candidate.take(t, number, next); isRefused(response) {
			return &refusal{number, response}
		}
		if next.method != http.MethodGet {
			requireSameState(t, r, released, candidate)
		}
	}
	return nil
}

func isRefused(response harness.Response) bool { return response.Status >= http.StatusMultipleChoices }

// requireSameState allows for the work that goes on while a VM is at rest, such as a hotplug or the restoring of its template.
func requireSameState(t *testing.T, r release, released, candidate *side) {
	t.Helper()
	var want, got state
	deadline := time.Now().Add(*patience)
	harness.EventuallyWithin(t, *patience+harness.Timeout, func() bool {
		want = r.withoutCorrections(released.setup, released.stateAtRest(t))
		got = r.withoutCorrections(candidate.setup, candidate.stateAtRest(t))
		return reflect.DeepEqual(want, got) || time.Now().After(deadline)
	})
	require.Equal(t, want, got, "the state differs from that of %s", r.commit)
}
