package controlplane

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const (
	// stopsQuickly is for hung guests, which ignore the request to shut down.
	stopsQuickly        = "terminationGracePeriodSeconds: 1"
	restartsHungMembers = "health: {restartAfter: 5s}"
)

// hang returns the UID of the member's VMI.
func (e *env) hang(member string) types.UID {
	e.annotateGuest(member, guest.KeyDo, "hang")
	return e.vmi(member).UID
}

func (e *env) pause(member string) {
	path := "/apis/" + kubevirtv1.SubresourceGroupName + "/v1/namespaces/" + e.namespace + "/virtualmachineinstances/" + member + "/pause"
	request := kubernetes.NewForConfigOrDie(e.lab.Config).CoreV1().RESTClient().Put().AbsPath(path).SetHeader("Accept", "*/*")
	require.NoError(e, request.Body([]byte("{}")).Do(e.ctx()).Error())
}

// requireNoRestart watches the members' VMIs for several times restartAfter.
func (e *env) requireNoRestart(why string, members ...string) {
	e.Helper()
	before := map[string]types.UID{}
	for _, member := range members {
		before[member] = e.vmi(member).UID
	}
	e.consistently("no restart "+why, func() bool {
		for member, uid := range before {
			if vmi := e.vmi(member); vmi.UID != uid || vmi.DeletionTimestamp != nil {
				return false
			}
		}
		return true
	})
}

func TestHungMemberIsRestartedOnceAlsoAcrossAChangeOfLeader(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", stopsQuickly)
	first := e.hang("cp-0")
	e.waitDenied("cp-1", "restart it with `kubevirt-redfish rolling-restart cp --member cp-0 -n "+e.namespace+"`")

	p.patchSpec(restartsHungMembers)
	e.eventually("it is restarted", func() bool { return e.vmi("cp-0").UID != first })
	p.waitHealthy()
	e.waitEvents("RestartHungMember")

	t.Log("after a recovery it gets another restart, which does not help")
	p.patchSpec("health: {startTimeout: 1s}")
	e.patch(e.vm("cp-0"), "spec: {template: {metadata: {annotations: {%s: 'false'}}}}", guest.KeyAgent)
	second := e.hang("cp-0")
	e.eventually("it is unhealthy after its restart", func() bool {
		m := p.object().Status.Members[0]
		return m.Instance != second && m.Phase == v1alpha1.MemberUnhealthy
	})
	e.controller.Kill()
	e.startController()
	e.requireNoRestart("of a member that has not recovered", "cp-0", "cp-1", "cp-2")
	e.waitDenied("cp-1", "the controller has restarted it once")
}

func TestNoUnattendedRestartWithoutEvidenceOfASingleHang(t *testing.T) {
	e := newEnv(t)
	two := e.createPlane("two", installedSpec, stopsQuickly, "{replicas: 5, placement: {antiAffinity: Preferred}}")
	paused := e.createPlane("paused", installedSpec, stopsQuickly)
	off := e.createPlane("halted", installedSpec, stopsQuickly)
	installing := e.createPlane("new", installedSpec, stopsQuickly, "{replicas: 1, allowDowntime: true}", guestSpec(guest.KeyAgent, "false"))
	for _, p := range []plane{two, paused, off} {
		p.waitHealthy()
	}
	e.hang("two-0")
	e.hang("two-1")
	e.pause("paused-0")
	e.patch(e.vm("halted-0"), "spec: {runStrategy: Halted}")
	e.hang("halted-1")
	two.waitPhase(0, v1alpha1.MemberUnhealthy)
	two.waitPhase(1, v1alpha1.MemberUnhealthy)
	paused.waitPhase(0, v1alpha1.MemberUnhealthy)
	off.waitPhase(0, v1alpha1.MemberOff)
	off.waitPhase(1, v1alpha1.MemberUnhealthy)
	installing.waitPhase(0, v1alpha1.MemberInstalling)

	for _, p := range []plane{two, paused, off, installing} {
		p.patchSpec(restartsHungMembers)
	}
	e.requireNoRestart("of two, or of one that is paused, installs, is off or has a peer that is", "two-0", "two-1", "paused-0", "new-0", "halted-0", "halted-1")
	var events corev1.EventList
	e.list(&events, client.MatchingFields{"reason": "RestartHungMember"})
	require.Empty(t, events.Items)
}

func TestConnectedTargetMustReportAHungMemberAsDown(t *testing.T) {
	e := newEnv(t)
	target := e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift, stopsQuickly, restartsHungMembers)
	hung := e.hang("cp-0")
	p.waitPhase(0, v1alpha1.MemberUnhealthy)
	e.requireNoRestart("while its etcd works", "cp-0")

	target.Report(harness.OpenShiftState{Unauthorized: true})
	p.waitPhase(1, v1alpha1.MemberUnknown)
	e.requireNoRestart("while the target cluster cannot be queried", "cp-0")

	target.Report(harness.OpenShiftState{UnhealthyEtcd: "cp-0", NewRevision: true}) // the revision waits for that member
	e.eventually("it is restarted", func() bool { return e.vmi("cp-0").UID != hung })
}
