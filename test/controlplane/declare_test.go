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
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

const (
	insertAction = "POST /VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia"
	cdOnce       = `{"Boot": {"BootSourceOverrideTarget": "Cd", "BootSourceOverrideEnabled": "Once"}}`
)

func TestTheMinimalExampleBecomesAnInstalledControlPlane(t *testing.T) {
	s := newSite(t)
	b, iso, p := s.serve(), s.iso(), plane{s, "prod"}
	s.kubectl("apply", "-f", "../../manifests/examples/minimal.yaml").succeeds()
	p.says(v1alpha1.Provisioned, "True", "Provisioned")
	p.says(v1alpha1.Installing, "True", "AwaitingInstaller")
	p.says(v1alpha1.Degraded, "False", "AsExpected")
	require.EqualValues(t, 1, p.object().Generation, "whoever applies it sees no change of its spec")
	p.change("health: {stabilization: 2s}")

	for i := range 3 {
		m := p.becomes(i, v1alpha1.MemberOff)
		require.Equal(t, "redfish-virtualmedia+https://kubevirt-redfish.kubevirt-redfish.svc:8443/redfish/v1"+b.system(m.Name), m.BMCAddress)
		require.Equal(t, m.Name+"-bmc", m.BMCSecretName)
		b.must(m.Name, insertAction, `{"Image": "`+iso+`"}`)
		b.must(m.Name, "PATCH", cdOnce)
		b.reset(m.Name, "On")
	}
	p.healthy()
	require.ElementsMatch(t, hosts, strings.Split(p.says(v1alpha1.Placed, "True", "Placed"), ", "))
	p.says(v1alpha1.Installing, "False", "Installed")
	p.says(v1alpha1.Compliant, "True", "NoFindings")
	require.Equal(t, intstr.FromInt(2), *p.budget().Spec.MinAvailable)
	require.EqualValues(t, 1, p.object().Status.DisruptionsAllowed)
	for _, m := range p.object().Status.Members {
		require.True(t, m.GuestAgent && m.Installed && m.ReadySince != nil && len(m.Addresses) == 1, "%+v", m)
		require.Equal(t, s.vmi(m.Name).Status.Interfaces[0].MAC, m.MACAddress)
	}
	s.events("CreateMember", "MemberInstalling", "MemberHealthy", "Healthy")
	require.Empty(t, s.run(0, "lint", "--namespace", s.namespace, "--boot-mode", "UEFI"))
	require.Regexp(t, `prod +3 +3 +1 +True +Healthy`, s.kubectl("get", "vcp").succeeds())
	status, _ := b.Do(t, b.login("prod-0-bmc"), "GET "+b.system("prod-1"), "")
	require.Contains(t, []int{http.StatusUnauthorized, http.StatusNotFound}, status, "credentials are for one member")

	require.Contains(t, p.says(v1alpha1.PreflightPassed, "True", "PassedWithWarnings"), "spare")

	p.change("replicas: 5")
	p.says(v1alpha1.PreflightPassed, "False", "Failed")
	p.says(v1alpha1.Provisioned, "True", "Provisioned")
	b.reset("prod-3", "On")
	require.Regexp(t, "taken or unfit for prod-3: .*anti-affinity", p.says(v1alpha1.Placed, "False", "NoFreeHost"))
}

func TestBMCAndControllerLeaveEachOtherAlone(t *testing.T) {
	s := newSite(t)
	b, p := s.serve(), s.declare("cp", "{cpu: 2, replicas: 1}")
	p.says(v1alpha1.Provisioned, "True", "Provisioned")
	b.must("cp-0", insertAction, `{"Image": "`+s.iso()+`"}`)
	b.must("cp-0", "PATCH", cdOnce)
	b.must("cp-0", "PATCH /SecureBoot", `{"SecureBootEnable": true}`)
	spec := func() kubevirtv1.VirtualMachineInstanceSpec { return s.vm("cp-0").Spec.Template.Spec }
	s.eventually("the disc is in", func() bool { return len(spec().Volumes) == 2 && spec().Domain.RebootPolicy != nil })
	armed := spec()
	require.EqualValues(t, 1, *armed.Domain.Devices.Disks[1].BootOrder)

	p.change("{cpu: 4, dataDisks: [{name: etcd, size: 10Gi}], health: {stabilization: 1s}}")
	p.says(v1alpha1.Progressing, "False", "UpToDate")
	require.Equal(t, armed.Domain.Devices.Disks, spec().Domain.Devices.Disks[:2])
	require.Equal(t, armed.Volumes, spec().Volumes[:2])
	require.Equal(t, armed.Domain.Firmware, spec().Domain.Firmware)
	require.Equal(t, armed.Domain.RebootPolicy, spec().Domain.RebootPolicy)

	b.reset("cp-0", "On")
	p.healthy()
	b.must("cp-0", "POST /VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", "{}")
	s.eventually("the disc is out", func() bool { return len(spec().Volumes) == 2 })
	generation := s.vm("cp-0").Generation
	s.stays("nobody writes", func() bool { return s.vm("cp-0").Generation == generation })
	domain := s.vmi("cp-0").Spec.Domain
	require.EqualValues(t, 4, domain.CPU.Cores)
	require.True(t, *domain.Firmware.Bootloader.EFI.SecureBoot)
	require.EqualValues(t, 1, *domain.Devices.Disks[0].BootOrder)
	require.Len(t, spec().Domain.Devices.Disks, 3)
}

func TestDRN02_AMemberComesBackAfterADrainAndStaysOffAfterForceOff(t *testing.T) {
	s := newSite(t)
	b, p := s.serve(), s.running("cp")
	before := p.becomes(0, v1alpha1.MemberHealthy)
	s.drain(before.Host).succeeds()
	p.becomes(0, v1alpha1.MemberPending)
	s.kubectl("uncordon", before.Host).succeeds()
	after := p.becomes(0, v1alpha1.MemberHealthy)
	require.NotEqual(t, before.Instance, after.Instance)
	require.NotNil(t, after.LastDisruption)

	b.reset("cp-0", "ForceOff")
	require.Contains(t, p.says(v1alpha1.Degraded, "True", "MemberOff"), "member cp-0 of cp is off")
	s.patch(s.vm("cp-0"), "{metadata: {labels: {mine: kept, vcp-cluster: null}}, spec: {template: {spec: {evictionStrategy: External, hostname: kept}}}}")
	s.patch(p.budget(), "spec: {minAvailable: null, maxUnavailable: 1}")
	s.eventually("drift is corrected", func() bool {
		return *s.vm("cp-0").Spec.Template.Spec.EvictionStrategy == kubevirtv1.EvictionStrategyNone && p.budget().Spec.MaxUnavailable == nil
	})
	s.stays("it is off", func() bool { return *s.vm("cp-0").Spec.RunStrategy == kubevirtv1.RunStrategyHalted })
	require.Equal(t, "kept kept", s.vm("cp-0").Labels["mine"]+" "+s.vm("cp-0").Spec.Template.Spec.Hostname)
}

func TestAChangeIsRolledOutOneMemberAtATimeWhileHealthy(t *testing.T) {
	s := newSite(t)
	p := s.running("cp")
	s.patch(s.vm("cp-2"), "spec: {runStrategy: Halted}")
	p.becomes(2, v1alpha1.MemberOff)
	p.change("cpu: 3")
	cores := func(name string) uint32 { return s.vm(name).Spec.Template.Spec.Domain.CPU.Cores }
	s.eventually("it waits", func() bool {
		return p.says(v1alpha1.Progressing, "True", "RollingOut") == "cp-0 waits: member cp-2 of cp is off"
	})
	require.Equal(t, []uint32{2, 2, 3}, []uint32{cores("cp-0"), cores("cp-1"), cores("cp-2")})

	p.change("cpu: 2")
	p.says(v1alpha1.Progressing, "False", "UpToDate")
	s.patch(s.vm("cp-2"), "spec: {runStrategy: Always}")
	p.healthy()
	downs := p.witness()
	p.change("placement: {nodeSelector: {rack: none}}")
	p.says(v1alpha1.Placed, "False", "NoFreeHost")
	s.stays("a bad change stops at the first member", func() bool { return p.object().Status.HealthyMembers == 2 })

	s.gate.trap.Store(true)
	p.change("{cpu: 4, placement: {nodeSelector: null}}")
	require.Greater(t, s.killAtEachWrite(func() bool { return strings.Contains(downs.String(), "cp-2") }), 5)
	p.says(v1alpha1.Progressing, "False", "UpToDate")
	require.Equal(t, "cp-0\ncp-1\ncp-2\n", downs.String())
	for _, m := range p.object().Status.Members {
		require.EqualValues(t, 4, s.vmi(m.Name).Spec.Domain.CPU.Cores)
	}
}

func TestScalingDownWaitsUntilAMemberHasLeftEtcd(t *testing.T) {
	s := newSite(t)
	p := s.running("cp", "{placement: {antiAffinity: Preferred}, deletionPolicy: Delete}")
	first := s.vmi("cp-0").UID
	p.change("replicas: 5")
	p.healthy()
	require.Equal(t, intstr.FromInt(4), *p.budget().Spec.MinAvailable)

	p.change("replicas: 3")
	p.says(v1alpha1.Progressing, "True", "AwaitingEtcdRemoval")
	s.stays("all five", func() bool { return p.object().Status.HealthyMembers == 5 && p.budget().Spec.MinAvailable.IntVal == 4 })
	for i, name := range []string{"cp-4", "cp-3"} {
		s.patch(s.vm(name), "metadata: {annotations: {%s: 'true'}}", markers.LeftEtcd)
		s.eventually(name+" is gone", func() bool {
			return s.vm(name).Name+get[cdiv1.DataVolume](s, name+"-root").Name == "" && p.budget().Spec.MinAvailable.IntValue() == 3-i && s.hashes() == 4-i
		})
	}
	p.says(v1alpha1.Progressing, "False", "UpToDate")
	require.Equal(t, first, s.vmi("cp-0").UID)
}

// hashes is how many the BMC server has for the namespace.
func (s *site) hashes() (n int) {
	var secret corev1.Secret
	require.NoError(s, s.client.Get(s.ctx(), client.ObjectKey{Namespace: markers.Product, Name: markers.CredentialsSecret}, &secret))
	for _, entry := range secret.Data {
		n += strings.Count(string(entry), s.namespace)
	}
	return n
}

func TestDisksOutliveTheirControlPlaneUnlessItSaysOtherwise(t *testing.T) {
	s := newSite(t)
	disk := func() types.UID { return get[cdiv1.DataVolume](s, "cp-0-root").UID }
	life := func(spec string, how metav1.DeletionPropagation) (types.UID, *kubevirtv1.VirtualMachine) {
		p := s.declare("cp", "replicas: 1", spec)
		p.says(v1alpha1.Provisioned, "True", "Provisioned")
		require.Equal(t, 1, s.hashes())
		had, vm := disk(), s.vm("cp-0")
		s.remove(p.object(), client.PropagationPolicy(how))
		s.eventually("it is gone", func() bool { return p.object().Name == "" })
		require.Zero(t, s.hashes())
		return had, vm
	}
	first, original := life("{}", metav1.DeletePropagationForeground)
	require.Empty(t, s.vm("cp-0").Name)
	s.eventually("its Secret is gone", func() bool { return get[corev1.Secret](s, "cp-0-bmc").Name == "" })
	require.Equal(t, first, disk())

	_, orphan := life("deletionPolicy: Delete", metav1.DeletePropagationOrphan)
	require.Equal(t, original.Spec.Template, orphan.Spec.Template, "it is the same machine")

	last, adopted := life("deletionPolicy: Delete", metav1.DeletePropagationBackground)
	require.Equal(t, first, last)
	require.Equal(t, orphan.UID, adopted.UID)
	s.eventually("nothing is left", func() bool {
		return string(disk())+s.vm("cp-0").Name+plane{s, "cp"}.budget().Name == ""
	})
}

func TestWhatIsSomebodyElsesIsNotTaken(t *testing.T) {
	s := newSite(t)
	for name, theirs := range map[string]string{
		"a": "{apiVersion: kubevirt.io/v1, kind: VirtualMachine, metadata: {name: a-0}, spec: {runStrategy: Halted, template: {spec: {domain: {memory: {guest: 1Gi}, devices: {}}}}}}",
		"b": "{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: b-0-root}, spec: {source: {blank: {}}, storage: {resources: {requests: {storage: 1Gi}}}}}",
		"c": "{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: c}, spec: {minAvailable: 7, selector: {matchLabels: {a: b}}}}",
		"d": "{apiVersion: v1, kind: Secret, metadata: {name: d-0-bmc}}",
	} {
		o := s.create("%s", theirs)
		p := s.declare(name, "{replicas: 1, deletionPolicy: Delete}")
		require.Contains(t, p.says(v1alpha1.Provisioned, "False", "NameTaken"), o.GetName())
		s.remove(p.object())
		s.eventually("it is gone", func() bool { return p.object().Name == "" })
		require.NoError(t, s.client.Get(s.ctx(), client.ObjectKeyFromObject(o), o))
		require.Empty(t, o.GetOwnerReferences())
		require.Nil(t, o.GetDeletionTimestamp())
	}
	mac := "{replicas: 1, networks: [{name: m, networkAttachmentDefinition: machines, macAddresses: ['02:00:5E:00:53:01']}]}"
	s.declare("first", mac).says(v1alpha1.Provisioned, "True", "Provisioned")
	require.Contains(t, s.declare("second", mac).says(v1alpha1.Provisioned, "False", "MACAddressTaken"), "first")
	require.Contains(t, s.declare("typo", "template: {spec: {hostnme: a}}").says(v1alpha1.Provisioned, "False", "InvalidTemplate"), "hostnme")
	require.Contains(t, s.declare("refused", "template: {spec: {hostname: A_}}").says(v1alpha1.Provisioned, "False", "RequestFailed"), "hostname")
}

func TestOPS05_SecretsOfOtherNamespacesAndPurposesAreRefused(t *testing.T) {
	s := newSite(t)
	p := s.declare("cp", "{replicas: 1, bmc: {secretNames: [kubevirt-redfish/kubevirt-redfish-guard]}}")
	p.says(v1alpha1.Provisioned, "False", "CrossNamespaceReference")
	s.create("{apiVersion: v1, kind: Secret, metadata: {name: database}, stringData: {username: root, password: not for a BMC}}")
	p.change("bmc: {secretNames: [database]}")
	require.Contains(t, p.says(v1alpha1.Provisioned, "False", "CredentialsUnusable"), "no label")
	for _, account := range []string{"kubevirt-redfish", "kubevirt-redfish-controller"} {
		for _, verb := range []string{"list", "watch"} {
			k := s.kubectl("auth", "can-i", verb, "secrets", "--as", "system:serviceaccount:kubevirt-redfish:"+account)
			require.Error(t, k.wait())
			require.Equal(t, "no\n", k.output.String())
		}
	}
}

func TestPasswordsCanBeChanged(t *testing.T) {
	s := newSite(t)
	secret := s.create("{apiVersion: v1, kind: Secret, metadata: {name: mine, labels: {%s: 'true'}}, stringData: {username: root, password: the first}}", markers.Credentials)
	b, generated := s.serve(), s.declare("generated", "replicas: 1")
	s.declare("given", "{replicas: 1, bmc: {secretNames: [mine]}}").says(v1alpha1.Provisioned, "True", "Provisioned")
	b.answers(url.UserPassword("root", "the first"), "given-0", http.StatusOK)
	s.patch(secret, "stringData: {password: the second}")

	generated.says(v1alpha1.Provisioned, "True", "Provisioned")
	old := b.login("generated-0-bmc")
	b.answers(old, "generated-0", http.StatusOK)
	s.remove(get[corev1.Secret](s, "generated-0-bmc"))
	s.patch(generated.object(), "metadata: {annotations: {rotated: today}}")
	b.answers(old, "generated-0", http.StatusUnauthorized)
	b.must("generated-0", "GET", "")

	b.answers(url.UserPassword("root", "the first"), "given-0", http.StatusUnauthorized)
	b.answers(url.UserPassword("root", "the second"), "given-0", http.StatusOK)
	password, _ := old.Password()
	require.NotRegexp(t, "the first|the second|"+password, s.controller.Log.String())
}

// The API server names several faults in any order, and each new text in the status would be a reason to try again.
func TestARefusalIsNoReasonToWriteAgainAndAgain(t *testing.T) {
	s := newSite(t)
	p := s.declare("cp", "bmc: {labels: {a: '!', b: '?', c: '%', d: '&'}}")
	p.says(v1alpha1.Provisioned, "False", "RequestFailed")
	s.stays("it is quiet", func() bool { return strings.Count(s.gate.writes.String(), "/status") < 10 })
}

func TestHashesGoAlsoWhenTheFinalizerIsTakenAway(t *testing.T) {
	s := newSite(t)
	p := s.declare("cp", "replicas: 1")
	p.says(v1alpha1.Provisioned, "True", "Provisioned")
	s.gate.closed.Store(true) // its watches go on
	s.remove(p.object())
	s.patch(p.object(), "metadata: {finalizers: null}")
	s.gate.closed.Store(false)
	s.eventually("none is left", func() bool { return s.hashes() == 0 })
}
