package controlplane

import (
	"net/http"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const forceOff = `{"ResetType": "ForceOff"}`

func (e *env) drainedNodesOf(member string) []string {
	return record.ParseMemberReport(e.vm(member).Annotations[record.MemberAnnotation]).DrainedNodes
}

func (b bmc) requireResetRefused(member string) {
	b.Helper()
	status, body := b.request(member, resetAction, forceOff)
	require.Equal(b, http.StatusConflict, status, body)
	require.Contains(b, body, "QuorumLoss")
}

func TestTwoPowerOffsBehindADrainKeepQuorumUntilTheNodeIsBack(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	b := e.startBMC()
	b.waitSystem("cp-1", `"HealthyMembers":3`)
	host := p.host(0)
	e.drain(host).succeeds()
	p.waitPhase(0, v1alpha1.MemberPending)

	b.reset("cp-0", "ForceOff")
	b.requireResetRefused("cp-1")
	p.waitPhase(0, v1alpha1.MemberOff)
	b.requireResetRefused("cp-1")

	e.controller.Kill()
	b.requireResetRefused("cp-1")
	e.startController()
	e.consistently("the new controller remembers the drain", func() bool { return len(e.drainedNodesOf("cp-0")) > 0 })

	e.kubectl("uncordon", host).succeeds()
	e.eventually("the node is back", func() bool { return len(e.drainedNodesOf("cp-0")) == 0 })
	b.reset("cp-1", "ForceOff")
}

func TestTwoPowerOffsBehindADrainKeepQuorumWithoutTheController(t *testing.T) {
	e := newEnv(t)
	e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift)
	b := e.startBMC()
	b.waitSystem("cp-1", `"HealthyMembers":3`)
	e.kubectl("cordon", p.host(0)).succeeds()
	e.waitEvictable("cp-0")
	b.waitSystem("cp-0", "is being drained")
	e.controller.Kill()

	require.NoError(t, e.evict("cp-0"))
	b.reset("cp-0", "ForceOff")
	b.requireResetRefused("cp-1")
	b.waitSystem("cp-0", `"PowerState":"Off"`)
	b.requireResetRefused("cp-1")

	e.startController()
	p.waitPhase(0, v1alpha1.MemberOff)
	b.requireResetRefused("cp-1")
}

// KubeVirt deletes the pod of a member that is restarted by force, so the member's guest runs on until the webhook has answered.
func TestTwoResetsKeepQuorumBesideASlowWebhook(t *testing.T) {
	for _, delay := range []time.Duration{2 * time.Second, 10 * time.Second, 30 * time.Second} {
		t.Run(delay.String(), func(t *testing.T) {
			e := newEnv(t)
			e.createHealthyPlane("cp")
			b := e.startBMC()
			b.waitSystem("cp-1", `"HealthyMembers":3`)
			members := map[string]harness.Client{"cp-0": b.member("cp-0"), "cp-1": b.member("cp-1")}
			before := map[string]string{}
			for name := range members {
				before[name] = string(e.vmi(name).UID)
			}
			harness.SlowWebhook{Delay: delay, Namespace: e.namespace, Deletions: true}.Install(t, e.lab)

			var resets sync.WaitGroup
			for _, member := range members {
				resets.Go(func() { member.Try(t, resetAction, harness.Raw(`{"ResetType": "ForceRestart"}`)) })
			}
			resets.Wait()
			var spared []string
			for name, uid := range before {
				vmi := e.vmi(name)
				isUntouched := string(vmi.UID) == uid && vmi.DeletionTimestamp == nil
				if isUntouched && len(e.vm(name).Status.StateChangeRequests) == 0 {
					spared = append(spared, name)
				}
			}
			require.Len(t, spared, 1)
			if delay > 10*time.Second { // the restart outlasts the request
				b.requireResetRefused(spared[0])
			}
		})
	}
}
