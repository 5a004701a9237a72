package controlplane

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const withEtcdDisk = "dataDisks: [{name: etcd, size: 1Gi}]"

// confirmDisks runs the command that the Progressing condition asks for, once that mentions detail.
func (p plane) confirmDisks(detail string) {
	p.Helper()
	p.eventually("the condition mentions "+detail, func() bool {
		return strings.Contains(p.waitCondition(v1alpha1.Progressing, "True", v1alpha1.ReasonConfirmationRequired), detail)
	})
	p.confirm(v1alpha1.ReasonConfirmationRequired)
}

func (e *env) claim(name string) *corev1.PersistentVolumeClaim {
	return get[corev1.PersistentVolumeClaim](e, name)
}

func TestDeletedDataVolumesBlockDrainsAndAreNotRecreatedBlank(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", withEtcdDisk)
	e.kubectl("delete", "datavolume", "cp-0-etcd", "cp-1-etcd", "cp-2-etcd").succeeds()
	p.waitCondition(v1alpha1.Degraded, "True", "DiskLost")
	e.eventually("no disruption is allowed", func() bool { return p.object().Status.DisruptionsAllowed == 0 })
	require.ErrorContains(t, e.evict("cp-0"), "PersistentVolumeClaim cp-0-etcd is being deleted")
	host := p.host(0)
	require.Contains(t, e.run(3, "check-drain", host), "unless you can restore the disk")

	e.run(0, "override", host, "--control-plane", e.namespace+"/cp", "--reason", "test")
	e.kubectl("drain", host, "--ignore-daemonsets", "--delete-emptydir-data", "--force").succeeds()
	e.kubectl("uncordon", host).succeeds()
	p.waitCondition(v1alpha1.Progressing, "True", "ConfirmationRequired")
	require.Empty(t, get[cdiv1.DataVolume](e, "cp-0-etcd").UID)

	p.confirmDisks("cp-0 gets a blank disk")
	e.eventually("cp-0 is healthy on a new disk", func() bool {
		m := p.object().Status.Members[0]
		return m.Phase == v1alpha1.MemberHealthy && m.Disks[1].UID == e.claim("cp-0-etcd").UID
	})
}

func TestRetainedDisksAreNotOverwritten(t *testing.T) {
	e := newEnv(t)
	b := e.startBMC()
	spec := "{cpu: 2, memory: 4Gi, health: {stabilization: 2s}, bmc: {url: '" + b.URL + "'}}"
	boot := []string{"boot", "cp", "-n", e.namespace, "--iso", e.iso(), "--insecure"}
	var p plane
	waitStopped := func() {
		p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
		for i := range 3 {
			b.mustRequest(p.waitPhase(i, v1alpha1.MemberOff).Name, "GET", "")
		}
	}
	prune := func() { e.kubectl("delete", "vcp", "cp").succeeds() }

	p = e.createPlane("cp", spec)
	waitStopped()
	prune()
	p = e.createPlane("cp", spec) // disks that were never used need no consent
	waitStopped()
	e.run(0, boot...)
	p.waitHealthy()

	prune()
	p = e.createPlane("cp", spec)
	p.waitCondition(v1alpha1.Installing, "False", "Installed")
	require.Empty(t, e.vm("cp-0").UID)
	p.confirmDisks("cp-2 gets a new VM")
	waitStopped()
	require.Contains(t, e.run(1, boot...), "use --accept-risk DataOverwritten")
	require.Contains(t, e.run(0, "snippets", "baremetalhost", "cp", "-n", e.namespace), "externallyProvisioned: true")
	e.run(0, "power", "on", "cp", "-n", e.namespace, "--insecure")
	p.waitHealthy()
}

func TestRunningVMsAreGuardedAsSoonAsTheyHaveTheLabel(t *testing.T) {
	e := newEnv(t)
	e.createMasters("role: master", "masters")
	e.kubectl("delete", "pdb", "masters").succeeds()
	for _, name := range masters {
		e.patch(e.vm(name), "metadata: {labels: {%s: hand}, annotations: {%s: 'true'}}", markers.Cluster, markers.Guard)
	}
	e.patch(e.vm("master-0"), "spec: {runStrategy: %s}", kubevirtv1.RunStrategyHalted)
	e.eventually("the guard refuses", func() bool {
		err := e.evict("master-1", "All")
		return err != nil && strings.Contains(err.Error(), "member master-0 of hand is off")
	})
	require.Contains(t, e.run(3, "check-drain", e.vmi("master-1").Status.NodeName), "member master-0 of hand is off")
}
