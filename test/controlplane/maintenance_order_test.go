package controlplane

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMaintenanceFinishesTheFreeNodesAndThenTheBlockedOne(t *testing.T) {
	e := newEnv(t)
	const fifth = "node-5" // it runs no pods, because the lab has kubelets for four nodes
	e.lab.JoinTargetNode(t, fifth, "")
	t.Cleanup(func() { e.remove(e.node(fifth)) })
	e.kubectl("wait", "--for=condition=Ready", "--timeout=3m", "node", fifth).succeeds()
	p := e.createPlane("cp", installedSpec)
	solo := e.createHealthyPlane("solo", "replicas: 1")
	p.waitHealthy()
	disruptions := p.watchDisruptions()
	blocked := solo.host(0)
	free := slices.DeleteFunc(slices.Concat(hosts, []string{spare, fifth}), func(name string) bool { return name == blocked })
	wantOrder := slices.Concat(free, []string{blocked})

	command := slices.Concat([]string{"maintain", "--name=patch", "--on-failure=skip", "--hold=0s", blocked}, free)
	preview := func(flags ...string) []string {
		return regexp.MustCompile(`(?m)^node-\d`).FindAllString(e.run(0, slices.Concat(command, flags, []string{"--dry-run"})...), -1)
	}
	require.Equal(t, wantOrder, preview())
	require.Equal(t, []string{spare, fifth}, preview("--order=fewest-members")[:2])

	e.run(0, command...)
	m := maintenance{e, "patch"}
	e.eventually("only the blocked node is left", func() bool {
		require.LessOrEqual(t, len(e.cordoned()), 1)
		status := m.object().Status
		return status.Progress == "4/5" && strings.Contains(status.Message, blocked+" cannot be drained yet")
	})

	waits := "the maintenance of " + blocked + " waits: solo has no member to spare"
	e.eventually("the control plane says so", func() bool { return strings.HasPrefix(solo.object().Status.Message, waits) })
	e.eventually("it has an Event", func() bool {
		return strings.Contains(e.kubectl("get", "events", "--field-selector=reason=MaintenanceBlocked,involvedObject.name=solo").succeeds(), waits)
	})
	require.NotContains(t, p.object().Status.Message, "maintenance")
	sample := `kubevirt_redfish_control_plane_waiting_drains{control_plane="%s",control_plane_namespace="` + e.namespace + `"} %d`
	samples := e.metrics.Must(t, "GET /metrics", nil).Text
	require.Contains(t, samples, fmt.Sprintf(sample, "solo", 1))
	require.Contains(t, samples, fmt.Sprintf(sample, "cp", 0))
	version := m.object().ResourceVersion
	harness.Consistently(e, 5*time.Second, func() bool { return m.object().ResourceVersion == version }, "a waiting maintenance writes nothing")

	solo.patchSpec("allowDowntime: true")
	var order []string
	for _, h := range m.waitEnded(v1alpha1.MaintenanceSucceeded).Hosts {
		order = append(order, h.Name)
	}
	require.Equal(t, wantOrder, order)
	require.Len(t, strings.Fields(disruptions.String()), 3)
	require.Empty(t, e.cordoned())
	e.eventually("the message has ended", func() bool { return !strings.Contains(solo.object().Status.Message, "maintenance") })
}
