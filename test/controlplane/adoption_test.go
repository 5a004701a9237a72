package controlplane

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var masters = []string{"master-0", "master-1", "master-2"}

// createMasters starts three unmanaged VMs and their PDB. They have the label, a root disk from a dataVolumeTemplate, an
// etcd disk on a plain claim, and no fixed MAC address.
func (e *env) createMasters(label, pdb string) {
	e.Helper()
	e.create("{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: %s}, spec: {minAvailable: 2, selector: {matchLabels: {%s}}}}", pdb, label)
	for _, name := range masters {
		e.create("{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: %s-wal}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}}", name)
		e.create(`{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: %[1]s, labels: {%[2]s}, annotations: {%[3]s: 1s}}, spec: {runStrategy: Always,
		  dataVolumeTemplates: [{metadata: {name: %[1]s-os}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 20Gi}}}}}],
		  template: {metadata: {labels: {%[2]s}, annotations: {%[4]sos: os}}, spec: {
		    affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{labelSelector: {matchLabels: {%[2]s}}, topologyKey: kubernetes.io/hostname}]}},
		    domain: {cpu: {cores: 2}, resources: {requests: {memory: 4Gi}}, devices: {interfaces: [{name: nic, bridge: {}}],
		      disks: [{name: os, disk: {bus: virtio}}, {name: config, disk: {bus: virtio}}, {name: wal, disk: {bus: virtio}}]}},
		    networks: [{name: nic, pod: {}}],
		    volumes: [{name: os, dataVolume: {name: %[1]s-os}}, {name: config, cloudInitNoCloud: {userData: "hostname: %[1]s"}},
		      {name: wal, persistentVolumeClaim: {claimName: %[1]s-wal}}]}}}}`, name, label, markers.Stabilization, guest.KeyContentOf)
	}
	for _, name := range masters {
		e.eventually(name+" is up", func() bool { return !upSince(e.vmi(name)).IsZero() })
	}
}

// hardware describes a running VM's identity and the order of its disks.
func (e *env) hardware(name string) string {
	vmi := e.vmi(name)
	text := fmt.Sprint(vmi.Spec.Domain.Firmware.UUID, " ", vmi.Spec.Domain.Firmware.Serial, " ", vmi.Status.Interfaces[0].MAC)
	for _, d := range vmi.Spec.Domain.Devices.Disks[:3] {
		text += " " + d.Name
	}
	return text
}

func (e *env) claimUIDs(name string) []types.UID {
	return []types.UID{get[corev1.PersistentVolumeClaim](e, name+"-os").UID, get[corev1.PersistentVolumeClaim](e, name+"-wal").UID}
}

func (e *env) pdbNames() (names []string) {
	var list policyv1.PodDisruptionBudgetList
	e.list(&list)
	for i := range list.Items {
		names = append(names, list.Items[i].Name)
	}
	return names
}

func (e *env) instancesOfMasters() (all []types.UID) {
	for _, name := range masters {
		all = append(all, e.vmi(name).UID)
	}
	return all
}

func TestControlPlaneNamedLikeUnmanagedVMsCreatesNothingUntilTheyConsent(t *testing.T) {
	e := newEnv(t)
	e.createMasters(markers.Cluster+": hand", "hand")
	before := e.instancesOfMasters()
	p := e.createPlane("hand")
	require.Contains(t, p.waitCondition(v1alpha1.Provisioned, "False", "AwaitingAdoption"), "hand master-0 master-1 master-2")
	require.NotRegexp(t, "poddisruptionbudgets|datavolumes|/virtualmachines", e.proxy.writes.String())
	e.eventually("a VM can be evicted", func() bool { return e.evict("master-0", "All") == nil })
	adopt := []string{"adopt", "hand", "-n", e.namespace, "--selector", markers.Cluster + "=hand"}
	require.Contains(t, e.run(1, adopt...), "delete it first")
	e.remove(p.object())
	e.eventually("the control plane is deleted", func() bool { return p.object().Name == "" })

	dryRun := e.start(append(adopt, "--dry-run")...)
	require.Contains(t, dryRun.Finish(e, 0), "drains and rollouts will wait")
	e.create("%s", dryRun.Out.String())
	require.Contains(t, p.waitCondition(v1alpha1.Provisioned, "False", "AwaitingAdoption"), "to adopt them")
	require.Empty(t, e.vm("master-0").OwnerReferences)
	e.run(0, adopt...)
	p.waitHealthy()
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	require.Equal(t, []string{"hand"}, e.pdbNames())
	require.Equal(t, before, e.instancesOfMasters())
	p.waitCondition(v1alpha1.Drainable, "False", "TargetClusterNotConnected")
	p.patchSpec("acceptedRules: [etcd-health]")
	e.run(0, "rolling-restart", "hand", "-n", e.namespace, "--member", "master-1", "--timeout", harness.Timeout.String())
	require.NotNil(t, e.vmi("master-1").Spec.ReadinessProbe)
	require.Equal(t, markers.MemberPriorityClass, e.vmi("master-1").Spec.PriorityClassName)
	for _, members := range []string{"null", "[{name: a}, {name: b}, {name: c}]"} {
		require.ErrorContains(t, e.client.Patch(e.ctx(), p.object(), client.RawPatch(types.MergePatchType, e.json("spec: {members: "+members+"}"))), "cannot be changed")
	}
	_, err := e.tryCreate(e.manifest("a", "members: [{name: a}, {name: a}]"), client.DryRunAll)
	require.ErrorContains(t, err, "must be unique")
}

func TestAdoptedMembersKeepTheirIdentityAndDisks(t *testing.T) {
	e := newEnv(t)
	e.createMasters("role: master", "masters")
	p, before, hardware, claims := plane{e, "cp"}, e.instancesOfMasters(), e.hardware("master-0"), e.claimUIDs("master-0")
	e.run(0, append([]string{"adopt", "cp", "-n", e.namespace}, masters...)...)
	require.Equal(t, []string{"cp"}, e.pdbNames())
	p.waitHealthy()
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	p.waitCondition(v1alpha1.Installing, "False", "Installed")
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	e.run(0, append([]string{"adopt", "cp", "-n", e.namespace}, masters...)...)
	harness.Consistently(e, 2*time.Second, func() bool { return e.vm("master-0").Spec.Template.Spec.ReadinessProbe == nil }, "the template waits for a restart")
	require.Equal(t, before, e.instancesOfMasters())

	p.patchSpec("{memory: 5Gi, acceptedRules: [etcd-health]}")
	e.eventually("all have restarted", func() bool { return e.vmi("master-2").UID != before[2] })
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	spec := e.vmi("master-0").Spec
	require.Equal(t, "5Gi None "+markers.MemberPriorityClass, fmt.Sprint(spec.Domain.Memory.Guest, " ", *spec.EvictionStrategy, " ", spec.PriorityClassName))
	require.Equal(t, hardware, e.hardware("master-0"))

	startNewVM := func(old types.UID) {
		e.eventually("the VM is recreated", func() bool { return !slices.Contains([]types.UID{"", old}, e.vm("master-0").UID) })
		e.patch(e.vm("master-0"), "spec: {runStrategy: %s}", kubevirtv1.RunStrategyAlways)
		e.eventually("it is up", func() bool { return !upSince(e.vmi("master-0")).IsZero() })
		require.Equal(t, hardware, e.hardware("master-0"))
		p.waitHealthy()
	}
	p.waitHealthy()
	old := e.vm("master-0")
	e.remove(old)
	startNewVM(old.UID)
	require.Equal(t, claims, e.claimUIDs("master-0"))

	old = e.vm("master-0")
	replace := e.start("replace", "master-0", "-n", e.namespace, "--left-etcd", "--yes", "--timeout", harness.Timeout.String())
	startNewVM(old.UID)
	require.Zero(t, replace.Exit(t))
	for i, claim := range e.claimUIDs("master-0") {
		require.NotContains(t, []types.UID{"", claims[i]}, claim)
	}
}
