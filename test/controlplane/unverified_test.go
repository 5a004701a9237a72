package controlplane

import (
	"regexp"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// stallsAtOnce ends an installation as soon as its guest has run for a moment.
const stallsAtOnce = "health: {installTimeout: 3s, startTimeout: 3s}"

func (p plane) waitStalled() {
	p.Helper()
	for i := range 3 {
		p.waitPhase(i, v1alpha1.MemberStalled)
	}
}

// The lab's etcd does not run in pods, so as a target cluster it shows only its nodes.
func TestConnectedClusterThatShowsNoEtcdHoldsDrainsUntilThatIsAccepted(t *testing.T) {
	for name, accepted := range map[string]string{"no rules": "null", "another rule": "[pinned-disk]"} {
		t.Run(name, func(t *testing.T) {
			e := newSelfHostedEnv(t)
			p := e.createHealthyPlane("cp", "members: [{name: node-1}, {name: node-2}, {name: node-3}]", "acceptedRules: "+accepted)
			want := append(p.object().Spec.AcceptedRules, "etcd-health")
			accept := regexp.MustCompile(`kubectl patch .*`).FindString(e.connect(0, "cp"))
			require.NotEmpty(t, accept)
			p.patchSpec("health: {target: {interval: 1s}}")

			p.waitCondition(v1alpha1.Drainable, "False", v1alpha1.ReasonNoEvidenceAboutEtcd)
			require.Contains(t, e.run(3, "check-drain", p.host(0), "-o", "json"), "TargetShowsNoEtcd")
			p.waitMinAvailable(3)
			e.waitDenied("node-1", "add etcd-health to its spec.acceptedRules")

			e.shell(accept)
			e.waitEvictable("node-1") // a drain would cordon a member's Node in the target cluster too
			e.run(0, "check-drain", p.host(0))
			require.Equal(t, want, p.object().Spec.AcceptedRules)
		})
	}
}

func TestMembersWithoutAnAgentHoldDrainsButNoRollout(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", startedMembers, fromImage(harness.ServeImage(t, "os")), guestSpec(guest.KeyAgent, "false"),
		stallsAtOnce, "acceptedRules: null")
	p.waitStalled()
	p.waitCondition(v1alpha1.Drainable, "False", v1alpha1.ReasonTargetClusterNotConnected)
	e.run(3, "check-drain", p.host(0))
	e.waitDenied("cp-0", "is not connected")

	old := e.vmi("cp-0").UID
	p.patchSpec("cpu: 3")
	e.eventually("the first member is restarted", func() bool { return e.vmi("cp-0").UID != old && e.vmi("cp-0").IsRunning() })
	e.eventually("it is stalled again", func() bool { return p.waitPhase(0, v1alpha1.MemberStalled).Instance != old })

	drain := e.drain(p.host(0))
	e.waitOutput(drain, "is not connected")
	p.patchSpec("acceptedRules: [etcd-health]")
	drain.succeeds()
}

func TestMembersThatHaveNeverBootedTheirDisksHoldNoDrain(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", "{start: true, cpu: 2, memory: 4Gi, terminationGracePeriodSeconds: 1}", stallsAtOnce, "acceptedRules: null")
	p.waitStalled()
	e.eventually("the timeout is recorded", func() bool { return p.object().Status.Members[0].Data == v1alpha1.DataUsed })
	p.waitCondition(v1alpha1.EtcdVerified, "False", v1alpha1.ReasonAwaitingInstallation)
	e.run(0, "check-drain", p.host(0))
	e.drain(p.host(0)).succeeds()
}
