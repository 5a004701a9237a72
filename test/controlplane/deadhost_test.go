package controlplane

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// waitFailedMembers waits for the metric behind the alert KubeVirtRedfishMemberFailed.
func (p plane) waitFailedMembers(want string) {
	p.Helper()
	sample := `kubevirt_redfish_control_plane_failed_members{control_plane="` + p.name + `",control_plane_namespace="` + p.namespace + `"} ` + want + "\n"
	p.eventually(sample, func() bool { return strings.Contains(p.metrics.Must(p, "GET /metrics", nil).Text, sample) })
}

func TestDeadHostStaysAFailureWhateverIsCordoned(t *testing.T) {
	e := newEnv(t)
	e.kubectl("cordon", spare).succeeds()
	p := e.createHealthyPlane("cp")
	roaming := e.createHealthyPlane("roaming", toleratesSpare) // it could run on the cordoned spare node
	dead := p.host(0)
	e.patch(e.node(dead), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	p.waitPhase(0, v1alpha1.MemberLost)
	e.kubectl("taint", "node", dead, corev1.TaintNodeOutOfService+"=nodeshutdown:NoExecute").succeeds()
	t.Cleanup(func() { e.kubectl("taint", "node", dead, corev1.TaintNodeOutOfService+"-").succeeds() })

	for _, cordoned := range []string{spare, dead} {
		e.kubectl("cordon", cordoned).succeeds()
		for _, plane := range []plane{p, roaming} {
			plane.patchSpec("bmc: {url: 'https://" + cordoned + "'}") // so that the next status has seen the cordon
			plane.waitCondition(v1alpha1.Placed, "False", "NoFreeHost")
			plane.waitCondition(v1alpha1.Degraded, "True", "MemberPending")
			plane.waitFailedMembers("1")
		}
		p.waitCondition(v1alpha1.Drainable, "False", "MemberUnavailable")
	}
}

func TestDrainOfANodeWithLocalDisksSaysSo(t *testing.T) {
	e := newEnv(t)
	e.kubectl("cordon", spare).succeeds()
	p := e.createHealthyPlane("cp", "rootDisk: {size: 10Gi, storageClassName: lab-local}", toleratesSpare)
	host := p.host(0)
	require.Contains(t, e.run(0, "check-drain", host), host+" has the disks of member cp-0")
	require.NotContains(t, e.run(0, "check-drain", spare), "has the disks")

	e.kubectl("uncordon", spare).succeeds()
	e.drain(host).succeeds()
	require.Contains(t, p.waitCondition(v1alpha1.Placed, "False", "AwaitingHost"), "waiting for "+host+", which has its disks")
	p.waitFailedMembers("0")

	t.Log("another cordoned node does not explain it")
	e.kubectl("taint", "node", host, "broken:NoSchedule").succeeds()
	t.Cleanup(func() { e.kubectl("taint", "node", host, "broken-").succeeds() })
	e.kubectl("cordon", spare).succeeds()
	require.Contains(t, p.waitCondition(v1alpha1.Placed, "False", "NoFreeHost"), "its disks are on "+host)
	p.waitFailedMembers("1")
}
