package comparison

import (
	"flag"
	"fmt"
	"net/http"
	"os"
	"reflect"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

var (
	seeds    = flag.Uint64("seeds", 100, "number of sequences, starting with -seed")
	patience = flag.Duration("patience", harness.Timeout, "how long two states may differ before that is a failure")
)

func TestMain(m *testing.M) {
	_ = flag.Set("test.parallel", "8") // the tests mostly wait; the command line takes precedence
	os.Exit(harness.Main(m.Run))       // removes the built binary
}

// It is one test so that the release is built once.
func TestWhatAReleaseAcceptedHasTheSameEffect(t *testing.T) {
	tier.Full(t, "builds the baseline from the Git history")
	_, release := harness.Release(t, harness.Baseline)
	t.Run("a lost request is found", func(t *testing.T) {
		t.Parallel()
		requireLostRequestsShow(t, release)
	})
	first := tier.Seed(t)
	for seed := first; seed < first+*seeds; seed++ {
		t.Run(fmt.Sprintf("seed=%d", seed), func(t *testing.T) {
			t.Parallel()
			compare(t, release, seed)
		})
	}
}

// requireLostRequestsShow shows that the comparison can find a difference: each request reaches one side before the other.
func requireLostRequestsShow(t *testing.T, release harness.Program) {
	vm := setup{KubeVirt: "1.9", RunStrategy: "Halted", OrderedDisk: true}
	ahead := startSide(t, release, vm)
	behind := startSide(t, release, vm)
	for i, next := range []step{
		{method: http.MethodPatch, path: systemPath, body: `{"Boot": {"BootSourceOverrideTarget": "Pxe", "BootSourceOverrideEnabled": "Continuous"}}`},
		reset("On"),
		{method: http.MethodPatch, path: cdPath, body: `{"Image": "` + imageServer + `/a.iso", "Inserted": true}`},
	} {
		require.False(t, isRefused(ahead.take(t, i+1, next)), next)
		harness.Eventually(t, func() bool {
			return !reflect.DeepEqual(ahead.stateAtRest(t), behind.stateAtRest(t))
		}, "%s makes no difference", next)
		require.False(t, isRefused(behind.take(t, i+1, next)), next)
		requireSameState(t, ahead, behind)
	}
}

// compare runs a seed's sequence on the release and on this build. It fails the test if this build refuses a step that the
// release has accepted, or if their states differ.
func compare(t *testing.T, release harness.Program, seed uint64) {
	t.Helper()
	sequence := generate(seed)
	trace := []string{fmt.Sprintf("%+v", sequence.setup)}
	t.Cleanup(func() {
		if t.Failed() || testing.Verbose() {
			t.Logf("the sequence, with the responses of %s:\n%s\nto repeat it: make test-releases SEED=%d SEEDS=1 ARGS=-patience=5s", harness.Baseline, strings.Join(trace, "\n"), seed)
		}
	})
	released := startSide(t, release, sequence.setup)
	candidate := startSide(t, harness.Product(t), sequence.setup)
	requireSameState(t, released, candidate)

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
		response = candidate.take(t, number, next)
		require.False(t, isRefused(response), "%s accepts step %d, but this build returns %d: %s", harness.Baseline, number, response.Status, response.Text)
		if next.method != http.MethodGet && requireSameState(t, released, candidate) {
			t.Logf("the sequence ends with step %d, after which the two are meant to differ", number)
			return
		}
	}
}

func isRefused(response harness.Response) bool { return response.Status >= http.StatusMultipleChoices }

// requireSameState allows for the work that goes on while a VM is at rest, such as a hotplug or the restoring of its template.
// It accepts a difference that the release notes announce, and then reports that the sides have parted.
func requireSameState(t *testing.T, released, candidate *side) (haveParted bool) {
	t.Helper()
	var want, got state
	deadline := time.Now().Add(*patience)
	harness.EventuallyWithin(t, *patience+harness.Timeout, func() bool {
		want = released.stateAtRest(t)
		got = candidate.stateAtRest(t)
		haveParted = got.hasLostCDOf(want)
		return reflect.DeepEqual(want, got) || haveParted || time.Now().After(deadline)
	})
	if !haveParted {
		require.Equal(t, want, got, "the state differs from that of %s", harness.Baseline)
	}
	return haveParted
}
