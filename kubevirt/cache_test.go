package kubevirt

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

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
	_, err := b.Machine(modeltest.Principal("cp1"), "cp1.node-0")
	require.NoError(t, err)
}
