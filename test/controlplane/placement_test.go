package controlplane

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// An inspection starts and stops each member, so pod anti-affinity alone would let their disks bind on one node.
func TestMembersThatFirstRunAloneGetLocalDisksOnDifferentNodes(t *testing.T) {
	e := newEnv(t)
	for _, name := range []string{"east", "west"} {
		p := e.createPlane(name, "{cpu: 2, memory: 4Gi, terminationGracePeriodSeconds: 1, rootDisk: {size: 10Gi, storageClassName: lab-local}}")
		var nodes []string
		for i := range 3 {
			member := p.waitPhase(i, v1alpha1.MemberOff).Name
			e.patch(e.vm(member), "spec: {runStrategy: Always}")
			e.eventually(member+" runs", func() bool { return e.vmi(member).IsRunning() })
			nodes = append(nodes, e.vmi(member).Status.NodeName)
			e.patch(e.vm(member), "spec: {runStrategy: Halted}")
			e.eventually(member+" has stopped", func() bool { return e.vmi(member).UID == "" })
		}
		require.ElementsMatch(t, hosts, nodes)
	}
}
