package kubevirt

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func TestMachinesAreKnownOnceAllTheirPartsAre(t *testing.T) {
	const readable, denied = true, false
	vms, instances, volumes, claims := vmPath("cp1"), instancePath("cp1"), dataVolumePath("cp1"), claimPath("cp1")
	tests := map[string]struct {
		synced map[string]bool
		want   bool
	}{
		"nothing yet":                       {map[string]bool{}, false},
		"machines alone":                    {map[string]bool{vms: readable}, false},
		"instances alone":                   {map[string]bool{instances: readable}, false},
		"no right to machines, so far":      {map[string]bool{vms: denied}, false},
		"volumes are not known yet":         {map[string]bool{vms: readable, instances: readable}, false},
		"claims are not known yet":          {map[string]bool{vms: readable, instances: readable, volumes: readable}, false},
		"all":                               {map[string]bool{vms: readable, instances: readable, volumes: readable, claims: readable}, true},
		"no volumes, or no right to them":   {map[string]bool{vms: readable, instances: readable, volumes: denied, claims: denied}, true},
		"no right to instances":             {map[string]bool{vms: readable, instances: denied, volumes: readable, claims: readable}, false},
		"no right to machines: none":        {map[string]bool{vms: denied, instances: readable, volumes: readable, claims: readable}, true},
		"no right to either: nothing there": {map[string]bool{vms: denied, instances: denied, volumes: denied, claims: denied}, true},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			w := &watched{synced: tc.synced}
			require.Equal(t, tc.want, w.known("cp1"))
		})
	}
}

func TestMachinesDoNotWaitForEvents(t *testing.T) {
	t.Parallel()
	s := simulated(t)
	s.Faults().Add(sim.Rule{Verb: "list", Resource: "events", Hang: true})
	var chassis []auth.Chassis
	for i := range 10 { // so that some lists of Events begin before those of machines
		namespace := fmt.Sprintf("cp%d", i)
		chassis = append(chassis, auth.Chassis{Name: auth.ChassisName(namespace), Namespace: namespace})
	}
	b, _ := s.runWith(t, MediaOptions{}, func(o *Options) { o.Exposure = auth.NewExposure(chassis) })
	_, err := b.Machine(callerOf("cp1"), "cp1.node-0")
	require.NoError(t, err)
}
