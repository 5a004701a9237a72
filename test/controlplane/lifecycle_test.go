package controlplane

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/intstr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	insertAction = "POST /VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia"
	cdOnce       = `{"Boot": {"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}}`
)

func TestTheMinimalExampleBecomesAnInstalledControlPlane(t *testing.T) {
	e := newEnv(t)
	b, iso, p := e.startBMC(), e.iso(), plane{e, "prod"}
	e.kubectl("apply", "-f", "../../manifests/examples/minimal.yaml").succeeds()
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	p.waitCondition(v1alpha1.Installing, "True", "AwaitingInstaller")
	p.waitCondition(v1alpha1.Degraded, "False", "AsExpected")
	require.EqualValues(t, 1, p.object().Generation, "the controller must not change the spec")
	p.patchSpec("health: {stabilization: 2s}")

	for i := range 3 {
		m := p.waitPhase(i, v1alpha1.MemberOff)
		require.Equal(t, "redfish-virtualmedia+https://kubevirt-redfish.kubevirt-redfish.svc:8443/redfish/v1/Systems/"+e.namespace+"."+m.Name, m.BMCAddress)
		require.Equal(t, m.Name+"-bmc", m.BMCSecretName)
		b.mustRequest(m.Name, insertAction, `{"Image": "`+iso+`"}`)
		b.mustRequest(m.Name, "PATCH", cdOnce)
		b.reset(m.Name, "On")
	}
	p.waitHealthy()
	require.ElementsMatch(t, hosts, strings.Split(p.waitCondition(v1alpha1.Placed, "True", "Placed"), ", "))
	p.waitCondition(v1alpha1.Installing, "False", "Installed")
	p.waitCondition(v1alpha1.Compliant, "True", "NoFindings")
	p.waitCondition(v1alpha1.Drainable, "False", "TargetClusterNotConnected")
	p.waitMinAvailable(3)
	p.patchSpec("acceptedRules: [etcd-health]")
	p.waitCondition(v1alpha1.Drainable, "True", "NoMemberBlocked")
	p.waitMinAvailable(2)
	require.EqualValues(t, 1, p.object().Status.DisruptionsAllowed)
	for _, m := range p.object().Status.Members {
		require.True(t, m.GuestAgent && m.Installed && m.ReadySince != nil && len(m.Addresses) == 1, "%+v", m)
		require.Equal(t, e.vmi(m.Name).Status.Interfaces[0].MAC, m.MACAddress)
	}
	e.waitEvents("CreateMember", "MemberInstalling", "MemberHealthy")
	require.Empty(t, e.run(0, "lint", "--namespace", e.namespace, "--boot-mode", "UEFI", "--accept", "etcd-health,cpu-overcommit"))
	require.Regexp(t, `prod +3 +3 +True +True +Healthy`, e.kubectl("get", "vcp").succeeds())
	status := b.system(b.login("prod-0-bmc"), "prod-1").Do(t, "GET", nil).Status
	require.Contains(t, []int{http.StatusUnauthorized, http.StatusNotFound}, status, "credentials are for one member")

	require.Contains(t, p.waitCondition(v1alpha1.PreflightPassed, "True", "PassedWithWarnings"), "spare")

	p.patchSpec("replicas: 5")
	p.waitCondition(v1alpha1.PreflightPassed, "False", "Failed")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	b.reset("prod-3", "On")
	require.Regexp(t, "no node is available for prod-3: .*anti-affinity", p.waitCondition(v1alpha1.Placed, "False", "NoFreeHost"))
}

func TestBMCAndControllerPreserveEachOthersFields(t *testing.T) {
	e := newEnv(t)
	b, p := e.startBMC(), e.createPlane("cp", "{cpu: 2, replicas: 1}")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	b.mustRequest("cp-0", insertAction, `{"Image": "`+e.iso()+`"}`)
	b.mustRequest("cp-0", "PATCH", cdOnce)
	b.mustRequest("cp-0", "PATCH /SecureBoot", `{"SecureBootEnable": true}`)
	spec := func() kubevirtv1.VirtualMachineInstanceSpec { return e.vm("cp-0").Spec.Template.Spec }
	e.eventually("the ISO is inserted", func() bool { return len(spec().Volumes) == 2 && spec().Domain.RebootPolicy != nil })
	armed := spec()
	require.EqualValues(t, 1, *armed.Domain.Devices.Disks[1].BootOrder)

	p.patchSpec("{cpu: 4, dataDisks: [{name: etcd, size: 10Gi}], health: {stabilization: 1s}}")
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	require.Equal(t, armed.Domain.Devices.Disks, spec().Domain.Devices.Disks[:2])
	require.Equal(t, armed.Volumes, spec().Volumes[:2])
	require.Equal(t, armed.Domain.Firmware, spec().Domain.Firmware)
	require.Equal(t, armed.Domain.RebootPolicy, spec().Domain.RebootPolicy)

	b.reset("cp-0", "On")
	p.waitHealthy()
	b.mustRequest("cp-0", "POST /VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", "{}")
	e.eventually("the ISO is ejected", func() bool { return len(spec().Volumes) == 2 })
	generation := e.vm("cp-0").Generation
	e.consistently("the VM spec is unchanged", func() bool { return e.vm("cp-0").Generation == generation })
	domain := e.vmi("cp-0").Spec.Domain
	require.EqualValues(t, 4, domain.CPU.Cores)
	require.True(t, *domain.Firmware.Bootloader.EFI.SecureBoot)
	require.EqualValues(t, 1, *domain.Devices.Disks[0].BootOrder)
	require.Len(t, spec().Domain.Devices.Disks, 3)
}

func TestMemberRestartsAfterDrainButNotAfterForceOff(t *testing.T) {
	e := newEnv(t)
	b, p := e.startBMC(), e.createHealthyPlane("cp")
	before := p.waitPhase(0, v1alpha1.MemberHealthy)
	e.drain(before.Host).succeeds()
	p.waitPhase(0, v1alpha1.MemberPending)
	e.kubectl("uncordon", before.Host).succeeds()
	after := p.waitPhase(0, v1alpha1.MemberHealthy)
	require.NotEqual(t, before.Instance, after.Instance)
	require.NotNil(t, after.LastDisruption)

	b.reset("cp-0", "ForceOff")
	require.Contains(t, p.waitCondition(v1alpha1.Degraded, "True", "MemberOff"), "member cp-0 of cp is off")
	e.patch(e.vm("cp-0"), "{metadata: {labels: {custom: kept, vcp-cluster: null}}, spec: {template: {spec: {evictionStrategy: External, hostname: kept}}}}")
	e.patch(p.pdb(), "spec: {minAvailable: null, maxUnavailable: 1}")
	e.eventually("drift is corrected", func() bool {
		return *e.vm("cp-0").Spec.Template.Spec.EvictionStrategy == kubevirtv1.EvictionStrategyNone && p.pdb().Spec.MaxUnavailable == nil
	})
	e.consistently("the VM stays off", func() bool { return *e.vm("cp-0").Spec.RunStrategy == kubevirtv1.RunStrategyHalted })
	require.Equal(t, "kept kept", e.vm("cp-0").Labels["custom"]+" "+e.vm("cp-0").Spec.Template.Spec.Hostname)
}

func TestAChangeIsRolledOutOneMemberAtATimeWhileHealthy(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp")
	e.patch(e.vm("cp-2"), "spec: {runStrategy: Halted}")
	p.waitPhase(2, v1alpha1.MemberOff)
	p.patchSpec("cpu: 3")
	cores := func(name string) uint32 { return e.vm(name).Spec.Template.Spec.Domain.CPU.Cores }
	e.eventually("the rollout waits", func() bool {
		return p.waitCondition(v1alpha1.Progressing, "True", "RollingOut") == "cp-0 is waiting: member cp-2 of cp is off; power it on"
	})
	require.Equal(t, []uint32{2, 2, 3}, []uint32{cores("cp-0"), cores("cp-1"), cores("cp-2")})

	p.patchSpec("cpu: 2")
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	e.patch(e.vm("cp-2"), "spec: {runStrategy: Always}")
	p.waitHealthy()
	disruptions := p.watchDisruptions()
	p.patchSpec("placement: {nodeSelector: {rack: none}}")
	_, token, _ := strings.Cut(p.waitCondition(v1alpha1.Progressing, "True", "InsufficientCapacity"), markers.Confirm+"=")
	require.Empty(t, disruptions.String())
	p.patch(p.object(), "metadata: {annotations: {%s: %q}}", markers.Confirm, token)
	p.waitCondition(v1alpha1.Placed, "False", "NoFreeHost")
	e.consistently("a bad change stops at the first member", func() bool { return p.object().Status.HealthyMembers == 2 })

	e.proxy.failAfterWrite.Store(true)
	p.patchSpec("{cpu: 4, placement: {nodeSelector: null}}")
	require.Greater(t, e.killAtEachWrite(func() bool { return strings.Contains(disruptions.String(), "cp-2") }), 5)
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	require.Equal(t, "cp-0\ncp-1\ncp-2\n", disruptions.String())
	for _, m := range p.object().Status.Members {
		require.EqualValues(t, 4, e.vmi(m.Name).Spec.Domain.CPU.Cores)
	}
}

func TestScalingDownWaitsUntilAMemberHasLeftEtcd(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", "{placement: {antiAffinity: Preferred}, deletionPolicy: Delete}")
	first := e.vmi("cp-0").UID
	p.patchSpec("replicas: 5")
	p.waitHealthy()
	require.Equal(t, intstr.FromInt(4), *p.pdb().Spec.MinAvailable)

	p.patchSpec("replicas: 3")
	p.waitCondition(v1alpha1.Progressing, "True", "AwaitingEtcdRemoval")
	e.consistently("all five members remain", func() bool { return p.object().Status.HealthyMembers == 5 && p.pdb().Spec.MinAvailable.IntVal == 4 })
	for i, name := range []string{"cp-4", "cp-3"} {
		e.patch(e.vm(name), "metadata: {annotations: {%s: 'true'}}", markers.LeftEtcd)
		e.eventually(name+" is gone", func() bool {
			return e.vm(name).Name+get[cdiv1.DataVolume](e, name+"-root").Name == "" && p.pdb().Spec.MinAvailable.IntValue() == 3-i && e.countHashes() == 4-i
		})
	}
	p.waitCondition(v1alpha1.Progressing, "False", "UpToDate")
	require.Equal(t, first, e.vmi("cp-0").UID)
	e.eventually("their EFI state is deleted", func() bool { return len(e.stateUIDs()) == 3 })
}

// countHashes returns the number of password hashes stored for the namespace.
func (e *env) countHashes() (n int) {
	var secret corev1.Secret
	key := client.ObjectKey{Namespace: markers.Product, Name: markers.CredentialsSecret}
	require.NoError(e, client.IgnoreNotFound(e.client.Get(e.ctx(), key, &secret)))
	for _, entry := range secret.Data {
		n += strings.Count(string(entry), e.namespace)
	}
	return n
}

func TestDisksFollowDeletionPolicy(t *testing.T) {
	e := newEnv(t)
	disk := func() types.UID { return get[cdiv1.DataVolume](e, "cp-0-root").UID }
	createAndDelete := func(spec string, propagation metav1.DeletionPropagation) (types.UID, *kubevirtv1.VirtualMachine) {
		p := e.createPlane("cp", "replicas: 1", spec)
		p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
		require.Equal(t, 1, e.countHashes())
		// A claim that is still being provisioned may miss the record of the deletion, and then needs a confirmation.
		e.eventually("the disk is provisioned and recorded", func() bool {
			claim := e.claim("cp-0-root")
			isProvisioned := claim.Status.Phase == corev1.ClaimBound && get[cdiv1.DataVolume](e, claim.Name).Status.Phase == cdiv1.Succeeded
			return isProvisioned && claim.Annotations[markers.Prefix+"member-disk"] != ""
		})
		diskUID, vm := disk(), e.vm("cp-0")
		e.remove(p.object(), client.PropagationPolicy(propagation))
		e.eventually("the control plane is deleted", func() bool { return p.object().Name == "" })
		require.Zero(t, e.countHashes())
		return diskUID, vm
	}
	first, original := createAndDelete("{}", metav1.DeletePropagationForeground)
	require.Empty(t, e.vm("cp-0").Name)
	e.eventually("its Secret is gone", func() bool { return get[corev1.Secret](e, "cp-0-bmc").Name == "" })
	require.Equal(t, first, disk())

	_, orphan := createAndDelete("deletionPolicy: Delete", metav1.DeletePropagationOrphan)
	require.Equal(t, original.Spec.Template, orphan.Spec.Template, "a recreated member keeps its identity")

	last, adopted := createAndDelete("deletionPolicy: Delete", metav1.DeletePropagationBackground)
	require.Equal(t, first, last)
	require.Equal(t, orphan.UID, adopted.UID)
	e.eventually("nothing is left", func() bool {
		return string(disk())+e.vm("cp-0").Name+plane{e, "cp"}.pdb().Name == ""
	})
}

func TestForeignObjectsAreNotAdopted(t *testing.T) {
	e := newEnv(t)
	for name, foreign := range map[string]string{
		"a": "{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: a-0}, spec: {runStrategy: Halted, template: {spec: {domain: {memory: {guest: 1Gi}, devices: {}}}}}}",
		"b": "{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: b-0-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}",
		"c": "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: c}, spec: {minAvailable: 7, selector: {matchLabels: {a: b}}}}",
		"d": "{apiVersion: v1, kind: Secret, metadata: {name: d-0-bmc}}",
	} {
		o := e.create("%s", foreign)
		p := e.createPlane(name, "{replicas: 1, deletionPolicy: Delete}")
		require.Contains(t, p.waitCondition(v1alpha1.Provisioned, "False", "NameTaken"), o.GetName())
		e.remove(p.object())
		e.eventually("the control plane is deleted", func() bool { return p.object().Name == "" })
		require.NoError(t, e.client.Get(e.ctx(), client.ObjectKeyFromObject(o), o))
		require.Empty(t, o.GetOwnerReferences())
		require.Nil(t, o.GetDeletionTimestamp())
	}
	mac := "{replicas: 1, networks: [{name: m, networkAttachmentDefinition: machines, macAddresses: ['02:00:5E:00:53:01']}]}"
	e.createPlane("first", mac).waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	require.Contains(t, e.createPlane("second", mac).waitCondition(v1alpha1.Provisioned, "False", "MACAddressTaken"), "first")
	require.Contains(t, e.createPlane("typo", "template: {spec: {hostnme: a}}").waitCondition(v1alpha1.Provisioned, "False", "InvalidTemplate"), "hostnme")
	require.Contains(t, e.createPlane("refused", "template: {spec: {hostname: A_}}").waitCondition(v1alpha1.Provisioned, "False", "RequestFailed"), "hostname")
}

func TestCrossNamespaceAndUnlabelledSecretsAreRejected(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", "{replicas: 1, bmc: {secretNames: [kubevirt-redfish/kubevirt-redfish-guard]}}")
	p.waitCondition(v1alpha1.Provisioned, "False", "CrossNamespaceReference")
	e.create("{apiVersion: v1, kind: Secret, metadata: {name: database}, stringData: {username: root, password: not for a BMC}}")
	p.patchSpec("bmc: {secretNames: [database]}")
	require.Contains(t, p.waitCondition(v1alpha1.Provisioned, "False", "CredentialsUnusable"), "no label")
	for _, verb := range []string{"list", "watch"} {
		k := e.kubectl("auth", "can-i", verb, "secrets", "--as", "system:serviceaccount:kubevirt-redfish:kubevirt-redfish")
		require.True(t, k.fails())
		require.Equal(t, "no\n", k.Text())
	}
}

func TestProvidedPasswordCanBeChanged(t *testing.T) {
	e := newEnv(t)
	secret := e.create("{apiVersion: v1, kind: Secret, metadata: {name: custom, labels: {%s: 'true'}}, stringData: {username: root, password: the first}}", markers.Credentials)
	b := e.startBMC()
	e.createPlane("given", "{replicas: 1, bmc: {secretNames: [custom]}}").waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	b.waitStatus(url.UserPassword("root", "the first"), "given-0", http.StatusOK)
	e.patch(secret, "stringData: {password: the second}")

	b.waitStatus(url.UserPassword("root", "the first"), "given-0", http.StatusUnauthorized)
	b.waitStatus(url.UserPassword("root", "the second"), "given-0", http.StatusOK)
	require.NotRegexp(t, "the first|the second", e.controller.Log.String())
}

// The API server lists validation errors in random order, and each new status message would trigger a retry.
func TestRejectedRequestDoesNotCauseStatusLoop(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", "bmc: {labels: {a: '!', b: '?', c: '%', d: '&'}}")
	p.waitCondition(v1alpha1.Provisioned, "False", "RequestFailed")
	e.consistently("status writes stay bounded", func() bool { return strings.Count(e.proxy.writes.String(), "/status") < 10 })
}

func TestHashesAreRevokedAfterForcedFinalizerRemoval(t *testing.T) {
	e := newEnv(t)
	p := e.createPlane("cp", "replicas: 1")
	p.waitCondition(v1alpha1.Provisioned, "True", "Provisioned")
	e.proxy.down.Store(true) // open watches continue
	e.remove(p.object())
	e.patch(p.object(), "metadata: {finalizers: null}")
	e.proxy.down.Store(false)
	e.eventually("all hashes are revoked", func() bool { return e.countHashes() == 0 })
}
