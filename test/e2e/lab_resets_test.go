package e2e

import (
	"cmp"
	_ "embed"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// resetTable holds the expected results. Its header explains the notation.
//
//go:embed testdata/lab-resets.txt
var resetTable string

var resetColumns = []string{
	"On", "ForceOn", "ForceOff", "GracefulShutdown", "GracefulRestart", "ForceRestart", "PowerCycle", "PushPowerButton", "Pause", "Resume",
}

// resetCase is a sequence of resets on one VM. To save VMs, a row's no-op cells share a case, and rejected resets
// precede another one.
type resetCase struct {
	strategy virtv1.VirtualMachineRunStrategy
	state    string
	end      string
	resets   []string
	statuses []int
}

// unchangedEnd maps an initial state to the end state of a no-op reset.
var unchangedEnd = map[string]string{"running": "same", "paused": "paused", "off": "off", "ended": "off"}

func (c *resetCase) name() string {
	return strings.ToLower(fmt.Sprintf("%s-%s-%s", c.strategy, c.state, c.resets[len(c.resets)-1]))
}

func (c *resetCase) canAppend(cell resetCell, unchanged string) bool {
	rejected := c.statuses[len(c.statuses)-1] == http.StatusConflict
	return c.end == cell.end && (cell.end == unchanged || rejected || cell.status == http.StatusConflict)
}

// resetCell is a cell of the table.
type resetCell struct {
	resetType string
	status    int
	end       string
}

// parseRow returns the cells of a line, rejected resets first.
func parseRow(t *testing.T, line string) (strategy, state string, cells []resetCell) {
	t.Helper()
	fields := strings.Fields(line)
	if len(fields) == 0 || fields[0] == "#" {
		return "", "", nil
	}
	require.Len(t, fields, 2+len(resetColumns), line)
	for i, resetType := range resetColumns {
		status, end, run := strings.Cut(fields[2+i], "=")
		if !run {
			continue
		}
		code, err := strconv.Atoi(status)
		require.NoError(t, err, line)
		cells = append(cells, resetCell{resetType, code, end})
	}
	slices.SortStableFunc(cells, func(a, b resetCell) int { return cmp.Compare(b.status, a.status) })
	return fields[0], fields[1], cells
}

func resetCases(t *testing.T) []*resetCase {
	t.Helper()
	var cases []*resetCase
	for line := range strings.Lines(resetTable) {
		strategy, state, cells := parseRow(t, line)
		var row []*resetCase
		for _, cell := range cells {
			i := slices.IndexFunc(row, func(c *resetCase) bool { return c.canAppend(cell, unchangedEnd[state]) })
			if i < 0 {
				i = len(row)
				row = append(row, &resetCase{strategy: virtv1.VirtualMachineRunStrategy(strategy), state: state, end: cell.end})
			}
			row[i].resets, row[i].statuses = append(row[i].resets, cell.resetType), append(row[i].statuses, cell.status)
		}
		cases = append(cases, row...)
	}
	return cases
}

// permissionSensitiveCases returns the cases that need a permission which LegacyRole lacks.
func permissionSensitiveCases(t *testing.T) []*resetCase {
	t.Helper()
	needed := []string{"On", "ForceOff", "GracefulShutdown", "ForceRestart"}
	return slices.DeleteFunc(resetCases(t), func(c *resetCase) bool {
		return c.end == unchangedEnd[c.state] || c.state == "paused" || c.state == "ended" || !slices.Contains(needed, c.resets[len(c.resets)-1])
	})
}

// Covers every reset type, run strategy and state under both ClusterRoles. The next power-on must restore the user's
// run strategy.
func TestLabResetsMatchTheTable(t *testing.T) {
	t.Parallel()
	for role, cases := range map[ClusterRole][]*resetCase{ShippedRole: resetCases(t), LegacyRole: permissionSensitiveCases(t)} {
		t.Run(string(role), func(t *testing.T) {
			t.Parallel()
			s := NewSpace(t, role)
			p := s.Serve(t)
			t.Cleanup(func() { requireNoCacheWaitTimeout(t, p) })
			for _, c := range cases {
				t.Run(c.name(), func(t *testing.T) {
					t.Parallel()
					resetTest{s, p, c}.run(t)
				})
			}
		})
	}
}

type resetTest struct {
	*Space
	p *Product
	*resetCase
}

func (r resetTest) run(t *testing.T) {
	id := r.setUp(t)
	before := r.vmiUID(r.name())
	r.waitInitialState(t, id)
	for i, resetType := range r.resets {
		resp := r.reset(t, r.p, id, resetType)
		if resp.Status != http.StatusAccepted || r.role == ShippedRole {
			require.Equal(t, r.statuses[i], resp.Status, "%s: %s", resetType, resp.Text)
		}
		if resp.Status < 300 {
			require.Contains(t, allowedPowerStates[r.end], r.p.Power(t, Admin, id), "%s: read after write", resetType)
		}
		if resp.Status == http.StatusAccepted {
			r.waitTask(t, resp)
		}
	}
	r.waitEndState(t, id, before)
	r.requireStrategyKept(t, id)
}

// allowedPowerStates lists what a read right after the response may return.
var allowedPowerStates = map[string][]string{
	"same":   {"On"},
	"new":    {"PoweringOn", "On", ShuttingDown}, // a restart goes down first
	"off":    {ShuttingDown, "Off"},
	"paused": {"Paused"},
}

// setUp creates the VM and drives it to the initial state through KubeVirt.
func (r resetTest) setUp(t *testing.T) (id string) {
	t.Helper()
	name, m := r.name(), vmSpec{strategy: r.strategy}
	switch {
	case r.state == "stopping":
		m.annotations, m.grace = map[string]string{guest.KeyIgnoreACPI: "true"}, 10
	case r.state == "paused":
		m.grace = 5
	}
	if r.strategy == virtv1.RunStrategyHalted && r.state == "stopping" {
		m.strategy = virtv1.RunStrategyAlways
	}
	id = r.createVM(t, name, m)
	switch {
	case r.state == "off" && r.strategy != virtv1.RunStrategyRerunOnFailure:
		r.waitSettled(t, name)
		return id
	case r.strategy == virtv1.RunStrategyManual:
		require.NoError(t, r.virt.KubevirtV1().VirtualMachines(r.Name).Start(t.Context(), name, &virtv1.StartOptions{}))
	}
	r.waitRunning(t, name)
	switch r.state {
	case "paused":
		require.NoError(t, r.virt.KubevirtV1().VirtualMachineInstances(r.Name).Pause(t.Context(), name, &virtv1.PauseOptions{}))
	case "off":
		r.stop(t, name, new(int64))
		r.waitStopped(t, name)
	case "ended":
		r.triggerGuest(t, name, "shutdown")
		harness.Eventually(t, func() bool { return r.vmi(name).Status.Phase == virtv1.Succeeded }, name+" ends")
	case "stopping":
		r.beginShutdown(t, name)
	}
	return id
}

// beginShutdown starts a shutdown that leaves the VM with the case's run strategy.
func (r resetTest) beginShutdown(t *testing.T, name string) {
	t.Helper()
	if r.strategy == virtv1.RunStrategyAlways || r.strategy == virtv1.RunStrategyOnce {
		instances := r.virt.KubevirtV1().VirtualMachineInstances(r.Name)
		require.NoError(t, instances.Delete(t.Context(), name, metav1.DeleteOptions{}))
	} else {
		r.stop(t, name, nil)
	}
	r.waitTerminating(t, name)
}

// waitInitialState waits until the server's cache has the initial state.
func (r resetTest) waitInitialState(t *testing.T, id string) {
	t.Helper()
	want := map[string]string{"off": "Off", "running": "On", "paused": "Paused", "stopping": ShuttingDown, "ended": "Off"}[r.state]
	harness.Eventually(t, func() bool {
		a := r.p.Do(t, Admin, http.MethodGet, "/redfish/v1/Systems/"+id, nil)
		return powerOf(a.Body) == want
	}, id+" shows "+want)
}

// waitEndState also requires that the state is stable.
func (r resetTest) waitEndState(t *testing.T, id string, before types.UID) {
	t.Helper()
	var last string
	reached := func() bool {
		last = r.currentState(t, id, before)
		return last == r.end
	}
	harness.Eventually(t, reached, id+" is "+r.end)
	time.Sleep(time.Second)
	require.True(t, reached(), "%s became %s, then %s", id, r.end, last)
}

// currentState returns a table state only if KubeVirt and the server agree.
func (r resetTest) currentState(t *testing.T, id string, before types.UID) string {
	t.Helper()
	power, vmi := r.p.Power(t, Admin, id), r.vmi(r.name())
	switch {
	case vmi == nil || vmi.IsFinal():
		return map[string]string{"Off": "off"}[power]
	case vmi.Status.Phase != virtv1.Running || vmi.DeletionTimestamp != nil:
		return "in transition"
	case power == "On" && vmi.UID == before:
		return "same"
	case power == "On":
		return "new"
	case power == "Paused" && vmi.UID == before:
		return "paused"
	}
	return power
}

func (r resetTest) waitTask(t *testing.T, resp Response) {
	t.Helper()
	monitor := resp.Header.Get("Location")
	require.NotEmpty(t, monitor)
	harness.Eventually(t, func() bool {
		return r.p.Do(t, Admin, http.MethodGet, monitor, nil).Status == http.StatusNoContent
	}, monitor+" ends")
}

// requireStrategyKept checks the run strategy, powering the VM on first if it was forced off.
func (r resetTest) requireStrategyKept(t *testing.T, id string) {
	t.Helper()
	want := r.strategy
	if want == virtv1.RunStrategyHalted {
		want = virtv1.RunStrategyAlways // a start replaces Halted
	}
	if r.end == "off" && !slices.Contains(r.resets, "ForceOff") {
		return
	}
	if r.end == "off" {
		require.Contains(t, []int{http.StatusNoContent, http.StatusAccepted}, r.reset(t, r.p, id, "On").Status)
		r.waitRunning(t, r.name())
	}
	require.Equal(t, want, *r.vm(r.name()).Spec.RunStrategy)
}

func requireNoCacheWaitTimeout(t *testing.T, p *Product) {
	t.Helper()
	families, err := p.Metrics.Gather()
	require.NoError(t, err)
	for _, family := range families {
		if family.GetName() == "kubevirt_redfish_watch_lag_seconds" {
			lag := family.GetMetric()[0].GetHistogram()
			buckets := lag.GetBucket()
			require.Positive(t, lag.GetSampleCount())
			require.Equal(t, lag.GetSampleCount(), buckets[len(buckets)-1].GetCumulativeCount(), "a response timed out waiting for the cache")
			return
		}
	}
	t.Error("the watch lag metric is missing")
}
