package contract

import (
	"context"
	"fmt"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

// antiAffinity places each member of a control plane on a different node.
func antiAffinity(plane string) map[string]any {
	return object{"affinity": object{"podAntiAffinity": object{"requiredDuringSchedulingIgnoredDuringExecution": []any{
		object{"topologyKey": "kubernetes.io/hostname", "labelSelector": object{"matchLabels": object{"plane": plane}}},
	}}}}
}

// cordon sets or clears a node's spec.unschedulable.
func (s *testNS) cordon(node string, on bool) {
	s.Helper()
	resp := s.patch(mergePatch, nodes.clusterPath(node), object{"spec": object{"unschedulable": on}})
	require.Equal(s, http.StatusOK, resp.code, resp)
}

// The rows run sequentially because they cordon nodes. They evict only their own pods.
func TestDrain(t *testing.T) {
	s := labOnly(t)
	count := len(s.request(http.MethodGet, nodes.clusterPath(""), nil).body.list("items"))
	for _, row := range []struct {
		name  string
		check func(s *testNS, name string, nodes int)
	}{
		{"evictionStrategy None moves the VM", drainNone},
		{"LiveMigrate and External stay", drainRejected},
		{"no spare node blocks the next drain", drainWithoutSpareNode},
	} {
		s.Run(row.name, func(t *testing.T) {
			s.forSubtest(t).runRow(func(s *testNS) { row.check(s, rowName(row.name), count) })
		})
	}
}

// cordonNodeOf cordons a VMI's node until the row ends, and returns the node's name.
func (s *testNS) cordonNodeOf(vmi string) string {
	s.Helper()
	node := s.vmi(vmi).text("status", "nodeName")
	s.cordon(node, true)
	s.Cleanup(func() {
		resp, err := s.do(context.WithoutCancel(s.Context()), http.MethodPatch, nodes.clusterPath(node), mergePatch, object{"spec": object{"unschedulable": false}})
		require.NoError(s, err)
		require.Equal(s, http.StatusOK, resp.code, resp)
	})
	return node
}

func drainNone(s *testNS, name string, _ int) {
	launchers := s.startMembers(name, 1, memberVM(nil))
	before := s.vmi(name + "-0")
	node := s.cordonNodeOf(name + "-0")
	require.Equal(s, "201", s.evict(launchers[0].name(), nil))
	s.eventually("elsewhere", "true", func() string {
		current := s.vmi(name + "-0")
		return fmt.Sprint(current.uid() != before.uid() && current.phase() == "Running" && current.text("status", "nodeName") != node)
	})
}

func drainRejected(s *testNS, name string, _ int) {
	for _, strategy := range []string{"LiveMigrate", "External"} {
		plane := rowName(name + "-" + strategy)
		launchers := s.startMembers(plane, 1, memberVM(object{"evictionStrategy": strategy}))
		s.cordonNodeOf(plane + "-0")
		require.Equal(s, 429, codeOf(s.evict(launchers[0].name(), nil)))
		require.Equal(s, 429, codeOf(s.evict(launchers[0].name(), nil)))
		s.consistently("still running", "Running", func() string { return s.vmi(plane + "-0").phase() })
	}
}

func codeOf(text string) int {
	var code int
	_, _ = fmt.Sscan(text, &code) // leaves 0 on failure
	return code
}

func drainWithoutSpareNode(s *testNS, name string, count int) {
	launchers := s.startMembers(name, count, memberVM(antiAffinity(name)))
	s.createPDB(name, name, object{"minAvailable": count - 1}, 1)
	node := s.cordonNodeOf(name + "-0")
	require.Equal(s, "201", s.evict(launchers[0].name(), nil))
	s.waitStatus(name+"-0", "ErrorUnschedulable")
	require.Equal(s, "Scheduling", s.vmi(name+"-0").phase())
	s.waitDisruptionsAllowed(name, 0)
	require.Equal(s, pdbViolation, s.evict(launchers[1].name(), nil))
	s.cordon(node, false)
	s.eventually("back on its node", "Running "+node, func() string { return s.vmi(name+"-0").phase() + " " + s.vmi(name+"-0").text("status", "nodeName") })
	s.waitDisruptionsAllowed(name, 1)
	require.Equal(s, "201", s.evict(launchers[1].name(), object{"dryRun": []any{"All"}}))
}
