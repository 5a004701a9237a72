package controlplane

import (
	"strings"
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// waitSystem waits until the member's ComputerSystem contains the text.
func (b bmc) waitSystem(member, want string) {
	b.Helper()
	b.eventually(member+" shows "+want, func() bool { return strings.Contains(b.mustRequest(member, "GET ", ""), want) })
}

func TestBMCShowsWhatTheControllerKnowsUntilItIsStale(t *testing.T) {
	e := newEnv(t)
	blank := e.createPlane("new", "{replicas: 1, terminationGracePeriodSeconds: 1}") // without an OS, it ignores a shutdown
	p := e.createHealthyPlane("cp")
	blank.waitPhase(0, v1alpha1.MemberOff)
	b := e.startBMC()
	b.waitSystem("new-0", `"Quorum":"NotEstablished","Maintenance":null,"MayHoldData":false`)
	b.waitSystem("cp-0", `"HealthyMembers":3,"Quorum":"Held","Maintenance":null,"MayHoldData":true,"DisruptionWarning":null`)
	e.kubectl("cordon", p.host(0)).succeeds()
	b.waitSystem("cp-0", "Node "+p.host(0)+" is being drained.")
	e.kubectl("uncordon", p.host(0)).succeeds()

	e.controller.Kill()
	b.reset("new-0", "On")
	b.reset("cp-1", "ForceRestart")
	b.waitSystem("new-0", `"MayHoldData":true`)
	b.waitSystem("cp-1", `"Phase":"Unknown","Healthy":false,"Members":3,"HealthyMembers":2`)

	e.startController()
	b.waitSystem("new-0", `"MayHoldData":false`) // its first installation
	b.waitSystem("cp-0", `"HealthyMembers":3`)
}
