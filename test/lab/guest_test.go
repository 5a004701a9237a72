package lab_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/kube"
)

// This checks only fakenode's log. test/contract covers how KubeVirt reacts.
func TestGuestLogRecordsTermination(t *testing.T) {
	t.Parallel()
	for name, c := range map[string]struct {
		vm        vmSpec
		terminate func(testNamespace)
		want      string
	}{
		"ignored ACPI": {vmSpec{grace: 1, annotations: map[string]string{"ignore-acpi": "true"}},
			func(s testNamespace) { s.stop(kube.Object{}) }, "end=killed"},
		"grace period 0": {vmSpec{annotations: map[string]string{"ignore-acpi": "true"}},
			func(s testNamespace) { s.stop(kube.Object{"gracePeriod": 0}) }, `end=\w+ why="(VMI|launcher pod) was deleted, no grace period"`},
		"shutdown":        {vmSpec{}, func(s testNamespace) { s.stop(kube.Object{}) }, "end=off"},
		"crash":           {vmSpec{}, func(s testNamespace) { s.annotate("vm", "do", "crash") }, `end=crashed why="guest crashed"`},
		"nothing to boot": {vmSpec{grace: 1, annotations: map[string]string{"content.root": "blank"}}, func(s testNamespace) { s.stop(kube.Object{}) }, "end=killed"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := newNamespace(t)
			s.createVM("vm", c.vm)
			before := s.waitRunning("vm")
			c.terminate(s)
			s.eventually("the VMI is gone", "true", func() string { return fmt.Sprint(uid(s.vmi("vm")) != uid(before)) })
			require.Regexp(t, c.want, s.guestLog("vm"))
		})
	}
}

func (s testNamespace) stop(options kube.Object) {
	s.Helper()
	_, err := s.Do(s.Context(), http.MethodPut, s.path(subresources, vms, "vm")+"/stop", options, nil)
	require.NoError(s, err)
}

func TestScreenshot(t *testing.T) {
	t.Parallel()
	s := newNamespace(t)
	s.createVM("vm", vmSpec{})
	s.waitRunning("vm")
	code, err := s.Do(s.Context(), http.MethodGet, s.path(subresources, vmis, "vm")+"/vnc/screenshot", nil, nil)
	require.NoError(s, err)
	require.Equal(s, http.StatusOK, code)
}

func TestNodeFailureLeavesVMIRunningButNotReady(t *testing.T) {
	requireOwnLab(t)
	s := newNamespace(t)
	s.createVM("vm", vmSpec{})
	s.eventually("ready", "True", func() string { return conditionStatus(s.vmi("vm"), "Ready") })
	node := s.vmi("vm").Text("status", "nodeName")
	down := func(value any) {
		require.NoError(t, s.Patch(t.Context(), "/api/v1/nodes/"+node, kube.Object{"metadata": map[string]any{"annotations": map[string]any{guestPrefix + "node-down": value}}}, nil))
	}
	down("true")
	s.eventually("not ready", "False", func() string { return conditionStatus(s.vmi("vm"), "Ready") })
	require.Equal(t, "Running", s.vmi("vm").Text("status", "phase"))
	code, _ := s.Do(t.Context(), http.MethodPut, s.path(subresources, vmis, "vm")+"/pause", kube.Object{}, nil)
	require.GreaterOrEqual(t, code, http.StatusInternalServerError, "virt-handler on a failed node must not respond")
	down(nil)
	s.eventually("ready again", "True", func() string { return conditionStatus(s.vmi("vm"), "Ready") })
}

// virt-controller keeps VMs off a node whose heartbeat is five minutes old, and only virt-handler reverses that.
func TestNodeTakesVMsAgainAfterALongFailure(t *testing.T) {
	requireOwnLab(t)
	s := newNamespace(t)
	const path = "/api/v1/nodes/node-1"
	annotate := func(annotations map[string]any) {
		require.NoError(t, s.Patch(t.Context(), path, kube.Object{"metadata": map[string]any{"annotations": annotations}}, nil))
	}
	read := func() (node kube.Object) {
		_, err := s.Do(t.Context(), http.MethodGet, path, nil, &node)
		require.NoError(t, err)
		return node
	}
	schedulable := func() string { return read().Text("metadata", "labels", "kubevirt.io/schedulable") }

	annotate(map[string]any{guestPrefix + "node-down": "true"})
	s.eventually("not ready", "Unknown", func() string { return conditionStatus(read(), "Ready") })
	annotate(map[string]any{"kubevirt.io/heartbeat": "2000-01-01T00:00:00Z"})
	s.eventually("unschedulable", "false", schedulable)
	annotate(map[string]any{guestPrefix + "node-down": nil})
	s.eventually("schedulable again", "true", schedulable)
}
