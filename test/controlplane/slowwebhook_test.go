package controlplane

import (
	"fmt"
	"net/http"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func (e *env) slowDownPods(delay time.Duration) {
	e.Helper()
	harness.SlowWebhook{Delay: delay, Namespace: e.namespace, Deletions: true, Evictions: true}.Install(e, e.lab)
}

// takedown prepares one request to take the member down. It returns the function that sends it.
type takedown func(b bmc, member string) (send func() error)

func byReset(resetType string) takedown {
	return func(b bmc, member string) func() error {
		system := b.member(member)
		return func() error {
			response, err := system.Send(b.ctx(), resetAction, harness.Raw(`{"ResetType": "`+resetType+`"}`))
			if err == nil && response.Status >= http.StatusMultipleChoices {
				return fmt.Errorf("status %d: %s", response.Status, response.Text)
			}
			return err
		}
	}
}

var takedowns = map[string]takedown{
	"eviction": func(b bmc, member string) func() error {
		pod := b.launcher(member)
		return func() error { return b.evictPod(pod) }
	},
	"deletion": func(b bmc, member string) func() error {
		pod := b.launcher(member)
		return func() error { return b.client.Delete(b.ctx(), pod) }
	},
	"ForceOff":        byReset("ForceOff"),
	"GracefulRestart": byReset("GracefulRestart"),
}

func TestSlowWebhookLetsOnlyOneOfTwoMembersGoDown(t *testing.T) {
	for _, c := range []struct {
		delay         time.Duration
		first, second string
	}{
		{2 * time.Second, "deletion", "deletion"},
		{2 * time.Second, "eviction", "ForceOff"},
		{10 * time.Second, "deletion", "deletion"},
		{10 * time.Second, "deletion", "eviction"},
		{10 * time.Second, "deletion", "ForceOff"},
		{10 * time.Second, "eviction", "deletion"},
		{10 * time.Second, "eviction", "eviction"},
		{10 * time.Second, "eviction", "GracefulRestart"},
		{10 * time.Second, "GracefulRestart", "deletion"},
		{30 * time.Second, "deletion", "deletion"},
		{30 * time.Second, "deletion", "ForceOff"},
		{30 * time.Second, "eviction", "deletion"},
	} {
		t.Run(fmt.Sprintf("%s,%s,%s", c.delay, c.first, c.second), func(t *testing.T) {
			e := newEnv(t)
			p := e.createHealthyPlane("cp")
			b := e.startBMC()
			b.waitSystem("cp-1", `"HealthyMembers":3`)
			e.kubectl("cordon", p.host(0), p.host(1)).succeeds()
			e.waitEvictable("cp-0")
			first := takedowns[c.first](b, "cp-0")
			second := takedowns[c.second](b, "cp-1")
			kept := e.vmi("cp-1").UID
			e.slowDownPods(c.delay)

			firstResult := make(chan error, 1)
			go func() { firstResult <- first() }()
			time.Sleep(c.delay / 2)
			require.Error(t, second())
			require.NoError(t, <-firstResult)
			e.eventually("only the first member is down", func() bool { return p.object().Status.HealthyMembers == 2 })
			require.Equal(t, kept, p.waitPhase(1, v1alpha1.MemberHealthy).Instance)
		})
	}
}

func TestSlowWebhookDoesNotKeepANodeFromBeingDrained(t *testing.T) {
	for _, c := range []struct {
		delay      time.Duration
		sickMember int
	}{{2 * time.Second, 0}, {10 * time.Second, 0}, {30 * time.Second, 0}, {10 * time.Second, 2}} {
		t.Run(fmt.Sprintf("%s,cp-%d is sick", c.delay, c.sickMember), func(t *testing.T) {
			e := newEnv(t)
			p := e.createHealthyPlane("cp")
			host := p.host(0)
			old := e.vmi("cp-0").UID
			e.annotateGuest(fmt.Sprint("cp-", c.sickMember), guest.KeyAgent, "false")
			p.waitPhase(c.sickMember, v1alpha1.MemberUnhealthy)
			p.waitMinAvailable(3)
			if c.sickMember != 0 {
				e.run(0, "override", host, "--control-plane", e.namespace+"/cp", "--reason", "kernel update")
			}
			e.slowDownPods(c.delay)

			// The webhook delays two evictions, the controller's deletion and the kubelet's.
			drain := e.drain(host)
			require.Zero(t, drain.ExitWithin(t, harness.Timeout+4*c.delay), drain.Text())
			e.eventually("the member has left", func() bool { return e.vmi("cp-0").UID != old })
		})
	}
}
