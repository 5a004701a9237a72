package doctor

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

func TestFencingIsReportedWithoutChangingTheExitCode(t *testing.T) {
	const machines, watching = "MachineHealthCheck openshift-machine-api/", "status: {expectedMachines: 3}"
	const paused = "{metadata: {annotations: {cluster.x-k8s.io/paused: ''}}, " + watching + "}"
	for name, tc := range map[string]struct {
		changes objects
		listErr error
		want    preflight.Status
	}{
		"NodeHealthCheck":           {nil, nil, passed},
		"none":                      {objects{fencerKey: gone}, nil, warning},
		"no CRD":                    {nil, &meta.NoKindMatchError{}, warning},
		"disabled":                  {objects{fencerKey: "status: {phase: Disabled}"}, nil, warning},
		"paused":                    {objects{fencerKey: "status: {phase: Paused}"}, nil, warning},
		"it selects no node":        {objects{fencerKey: "status: {observedNodes: 0}"}, nil, warning},
		"MachineHealthCheck":        {objects{fencerKey: gone, machines + "metal": watching}, nil, passed},
		"paused MachineHealthCheck": {objects{fencerKey: gone, machines + "metal": paused}, nil, warning},
		"OpenShift's default":       {objects{fencerKey: gone, machines + spotHandler: watching}, nil, warning},
		"denied":                    {nil, errForbidden, preflight.NotChecked},
		"outage":                    {nil, apierrors.NewServiceUnavailable("outage"), preflight.NotChecked},
		"denied beside another":     {objects{machines + "metal": watching}, errForbidden, passed},
	} {
		t.Run(name, func(t *testing.T) {
			c := newCluster(tc.changes)
			c.fail["NodeHealthCheck"] = tc.listErr
			all := c.run(t)
			require.NoError(t, cmdutil.ReportFindings(decisive(all), true))
			found := slices.DeleteFunc(all, func(r result) bool { return r.Check != fencingCheck })
			require.Len(t, found, 1)
			require.Equal(t, tc.want, found[0].Status)
		})
	}
}
