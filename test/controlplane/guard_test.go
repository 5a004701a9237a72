package controlplane

import (
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

const (
	byGuard  = `admission webhook "guard.kubevirt-redfish.io" denied the request: `
	byBudget = "would violate the pod's disruption budget"
)

func (s *site) drain(host string) *kubectl {
	return s.kubectl("drain", host, "--ignore-daemonsets", "--delete-emptydir-data")
}

// refused waits until a dry run of a member's eviction is answered 429 with that reason.
func (s *site) refused(member, why string) {
	s.Helper()
	s.eventually(member+" stays: "+why, func() bool {
		err := s.evict(member, "All")
		return apierrors.IsTooManyRequests(err) && strings.Contains(err.Error(), why)
	})
}

func (s *site) evictable(member string) {
	s.Helper()
	s.eventually(member+" may go", func() bool { return s.evict(member, "All") == nil })
}

func (s *site) shows(k *kubectl, text string) {
	s.Helper()
	s.eventually("kubectl shows "+text, func() bool { return strings.Contains(k.output.String(), text) })
}

func TestDRN01_TheBudgetLetsOneMemberGoAlsoWhileTheGuardIsAway(t *testing.T) {
	s := newSite(t)
	other := s.declare("other", installedSpec)
	p := s.running("cp")
	other.healthy()
	budget := p.budget()
	require.Equal(t, intstr.FromInt(2), *budget.Spec.MinAvailable)
	require.Equal(t, []int32{1, 3}, []int32{budget.Status.DisruptionsAllowed, budget.Status.ExpectedPods})

	s.controller.Kill()
	s.kubectl("cordon", p.host(0)).succeeds()
	require.NoError(t, s.evict("cp-0"))
	require.ErrorContains(t, s.evict("cp-1"), byBudget)
	require.NoError(t, s.evict("other-1", "All"), "control planes share hosts, not budgets")

	began := time.Now()
	s.startController()
	require.ErrorContains(t, s.evict("cp-1"), byGuard+"member cp-0 of cp is ", "its first answer is right")
	t.Logf("the guard has caught up %s after the start of its process", time.Since(began))
}

func TestDRN04_ADrainedMemberWaitsForItsHostAndOtherDrainsWaitForIt(t *testing.T) {
	s := newSite(t)
	p := s.running("cp")
	downs, a, b := p.witness(), p.host(0), p.host(1)
	s.drain(a).succeeds()
	p.says(v1alpha1.Placed, "False", "AwaitingHost")
	p.says(v1alpha1.Degraded, "True", "HostMaintenance")
	p.says(v1alpha1.Available, "True", "QuorumHeld")
	require.Equal(t, "true", s.vm("cp-0").Annotations[markers.AwaitsHost])
	require.Contains(t, s.run(3, "drain", "--check", b), "member cp-0 of cp is pending: no host is free for it")

	second := s.drain(b)
	s.shows(second, byGuard+"member cp-0 of cp is pending since ")
	s.kubectl("uncordon", a).succeeds()
	second.succeeds()
	s.eventually("both have been down", func() bool { return downs.String() == "cp-0\ncp-1\n" })
	require.Equal(t, a, p.host(0))
}

func TestDRN06_OfTwoDrainsAtOnceOneWaitsAndGoesOnByItself(t *testing.T) {
	s := newSite(t)
	p := s.running("cp", toleratesSpare)
	downs, before := p.witness(), []string{p.host(0), p.host(1), p.host(2)}
	require.Contains(t, s.run(3, "drain", "--check", before[0], before[1]), "would be down at once")
	a, b := s.drain(before[0]), s.drain(before[1])
	require.Contains(t, a.succeeds()+b.succeeds(), byGuard)
	s.eventually("both have been down", func() bool { return len(strings.Fields(downs.String())) == 2 })
	require.NotContains(t, before, s.vmi(strings.Fields(downs.String())[0]).Status.NodeName, "the first has moved to the fourth host")
}

// Without a probe a pod is ready before its guest is up, and the budget counts it.
func TestADrainWaitsForTheGuestOfAPodThatIsReady(t *testing.T) {
	s := newSite(t)
	p := s.running("cp", "health: {stabilization: 1s}")
	s.remove(p.object(), client.PropagationPolicy(metav1.DeletePropagationOrphan)) // from here on it is made by hand
	s.eventually("the VMs are on their own", func() bool { return p.object().Name == "" })
	s.patch(s.vm("cp-0"), "spec: {template: {metadata: {annotations: {%s: 'false'}}, spec: {readinessProbe: null}}}", guest.KeyAgent)
	old := s.vmi("cp-0").UID
	require.NoError(t, s.evict("cp-0"))
	s.eventually("it runs again", func() bool { now := s.vmi("cp-0"); return now.UID != old && now.IsRunning() })
	s.evictable("cp-1") // nobody has asked for the guard

	s.patch(s.vm("cp-2"), "metadata: {annotations: {%s: 'true', %s: 1h}}", markers.Guard, markers.Stabilization)
	s.refused("cp-1", "guest agent not connected")
	drain := s.drain(s.vmi("cp-1").Status.NodeName)
	s.shows(drain, byGuard+"member cp-0 of cp is starting since ")
	s.tell("cp-0", guest.KeyAgent, "true")
	s.refused("cp-1", "it is ready, and has to stay so for 1h0m0s")
	s.patch(s.vm("cp-2"), "metadata: {annotations: {%s: 1s}}", markers.Stabilization)
	drain.succeeds()
}

func TestTheTargetSaysWhichMemberIsSickAndThatOneAloneMayGo(t *testing.T) {
	s := newSite(t)
	var says atomic.Value
	says.Store("3 members are available")
	target := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		node := `{"metadata": {"name": "cp-%d"}, "status": {"conditions": [{"type": "Ready", "status": "True"}], "addresses": [{"address": "192.0.2.%[1]d"}]}}`
		_, _ = fmt.Fprint(w, map[string]string{
			"nodes":          `{"items": [` + fmt.Sprintf(node, 0) + "," + fmt.Sprintf(node, 1) + "," + fmt.Sprintf(node, 2) + "]}",
			"cluster":        fmt.Sprintf(`{"metadata": {"name": "cluster"}, "status": {"conditions": [{"type": "EtcdMembersAvailable", "status": "True", "message": %q}]}}`, says.Load()),
			"etcd-endpoints": `{"data": {"a": "192.0.2.0", "b": "192.0.2.1", "c": "192.0.2.2"}}`,
		}[path.Base(r.URL.Path)])
	}))
	t.Cleanup(target.Close)
	authority := base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: target.Certificate().Raw}))
	s.create("{apiVersion: v1, kind: Secret, metadata: {name: reader}, stringData: {kubeconfig: %q}}", fmt.Sprintf(`{apiVersion: v1, kind: Config, current-context: c,
  contexts: [{name: c, context: {cluster: c, user: u}}], users: [{name: u, user: {token: t}}], clusters: [{name: c, cluster: {server: %q, certificate-authority-data: %s}}]}`, target.URL, authority))
	p := s.running("cp", "health: {target: {secretName: reader, interval: 1s}}")

	p.change("{replicas: 5, start: false}")
	p.becomes(4, v1alpha1.MemberOff)
	p.change("replicas: 3")
	s.eventually("those that are no members of etcd are deleted", func() bool { return len(p.object().Status.Members) == 3 })

	says.Store("2 of 3 members are available, cp-1 is unhealthy")
	p.says(v1alpha1.Degraded, "True", "MemberUnhealthy")
	s.refused("cp-0", "member cp-1 of cp is unhealthy: the target says that its etcd member is not available")
	s.evictable("cp-1")

	target.Close()
	s.refused("cp-1", "the target's API server does not answer")
}

func TestASecondBudgetIsReported(t *testing.T) {
	s := newSite(t)
	p := s.running("cp")
	theirs := s.create("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: theirs}, spec: {minAvailable: 2, selector: {matchLabels: {vcp-cluster: cp}}}}")
	require.Contains(t, p.says(v1alpha1.Compliant, "False", "Findings"), "with two budgets each eviction fails")
	require.Zero(t, p.object().Status.DisruptionsAllowed)
	s.refused("cp-0", "cp and theirs")
	require.Contains(t, s.run(3, "drain", "--check", p.host(0)), "cp and theirs")
	s.remove(theirs)
	require.Contains(t, s.run(0, "drain", "--check", p.host(0)), "can be drained now")
}

func TestDRN10_InstallingIsNotDegradedAndHoldsNoHostForEver(t *testing.T) {
	s := newSite(t)
	p := s.declare("cp", installedSpec, guests(guest.KeyAgent, "false"))
	for i := range 3 {
		p.becomes(i, v1alpha1.MemberInstalling)
	}
	p.says(v1alpha1.Provisioned, "True", "Provisioned")
	p.says(v1alpha1.Installing, "True", "Installing")
	p.says(v1alpha1.Degraded, "False", "AsExpected")
	drain := s.drain(p.host(0))
	s.shows(drain, "member cp-0 of cp is installing since ")

	p.change("health: {startTimeout: 1s}")
	require.Contains(t, p.says(v1alpha1.Installing, "True", "GuestAgentNotConnected"), "guest agent not connected")
	p.change("health: {installTimeout: 2s}")
	p.says(v1alpha1.Degraded, "True", "MemberStalled")
	s.events("MemberStalled")
	drain.succeeds()
	s.refused("cp-1", "member cp-0 of cp is pending")
}

func TestDRN12_ACordonAloneDoesNothing(t *testing.T) {
	s := newSite(t)
	p := s.running("cp")
	downs := p.witness()
	for _, verb := range []string{"cordon", "uncordon"} {
		s.kubectl(verb, p.host(0)).succeeds()
		s.stays("all is well", func() bool { return downs.String() == "" && p.object().Status.DisruptionsAllowed == 1 })
	}
	require.NotRegexp(t, "eviction|DELETE|nodes", s.gate.writes.String())
}

func TestDRN07_ALostHostIsWaitedFor(t *testing.T) {
	s := newSite(t)
	b, p := s.serve(), s.running("cp", toleratesSpare)
	before := p.becomes(0, v1alpha1.MemberHealthy)
	s.patch(s.node(before.Host), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	p.says(v1alpha1.Degraded, "True", "MemberLost")
	s.eventually("the BMC shows it", func() bool { return strings.Contains(b.must("cp-0", "GET", ""), "UnavailableOffline") })
	s.refused("cp-1", "member cp-0 of cp is lost")
	b.reset("cp-0", "ForceOff")
	b.reset("cp-0", "On")
	m := s.maintain("hosts: [%s], hold: {until: Elapsed, duration: 0s}", p.host(1))
	m.tells("member cp-0 of cp is lost")
	s.stays("there is no second instance", func() bool { return s.vmi("cp-0").UID == before.Instance })
	require.NotRegexp(t, "eviction|DELETE|nodes", s.gate.writes.String())

	s.patch(s.node(before.Host), "metadata: {annotations: {%s: null}}", guest.KeyNodeDown)
	m.ends(v1alpha1.MaintenanceSucceeded)
	p.healthy()
}

func TestTheBMCKeepsRemediationFromTakingASecondMember(t *testing.T) {
	s := newSite(t)
	p := s.running("cp", "bmc: {resetProtection: Refuse}")
	b := s.serve() // which reads the members as they are by now
	b.reset("cp-0", "ForceOff")
	status, _ := b.ask("cp-1", resetAction, `{"ResetType": "ForceRestart"}`)
	require.Equal(t, http.StatusConflict, status)
	p.change("bmc: {resetProtection: Warn}")
	s.eventually("it is allowed", func() bool {
		status, _ := b.ask("cp-1", resetAction, `{"ResetType": "ForceOff"}`)
		return status == http.StatusNoContent
	})
}
