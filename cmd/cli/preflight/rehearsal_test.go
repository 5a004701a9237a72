package preflight

import (
	"context"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// everything says "theirs" wherever it refers to what the members have.
const everything = `
metadata: {namespace: cp1, name: theirs, annotations: {kubevirt-redfish.io/confirm: theirs}}
spec:
  cpu: 4
  memory: 8Gi
  architecture: amd64
  firmware: UEFISecureBoot
  start: true
  deletionProtection: true
  members: [{name: theirs, volumes: [{claimName: theirs}]}]
  rootDisk: {size: 120Gi, storageClassName: ceph, volumeMode: Block, source: {pvc: {name: theirs}}}
  dataDisks: [{name: etcd, size: 8Gi, storageClassName: nvme}]
  userData: {secretNames: [theirs]}
  networks: [{name: machines, networkAttachmentDefinition: theirs}]
  placement: {nodeSelector: {role: vms}, topologySpreadConstraints: [{topologyKey: theirs}]}
  health: {target: {secretName: theirs}}
  bmc: {url: "https://redfish.example.com", secretNames: [theirs]}
  cluster: {domain: theirs.example.com}
  template:
    metadata: {labels: {service: theirs}, annotations: {k8s.v1.cni.cncf.io/networks: theirs}}
    spec:
      affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: theirs}]}}
      volumes: [{name: shared, persistentVolumeClaim: {claimName: theirs}}]
      domain:
        cpu: {model: Skylake-Server}
        devices: {logSerialConsole: true, disks: [{name: shared, serial: theirs}], hostDevices: [{name: card, deviceName: theirs}]}
`

func TestAnISOThatRebootsAtOnceIsNotBlamedOnTheLog(t *testing.T) {
	require.Regexp(t, "NotChecked .*rebooted or stopped", firmwareResult(risk.ImageBoot{}, true))
	require.Regexp(t, "NotChecked .*cannot read", firmwareResult(risk.ImageBoot{}, false))
}

func TestRehearsalIsLikeAMemberButSharesNothingWithOne(t *testing.T) {
	var original v1alpha1.VirtualizedControlPlane
	require.NoError(t, yaml.UnmarshalStrict([]byte(everything), &original))
	plane := rehearsalPlane(&original)
	text, err := json.Marshal(plane)
	require.NoError(t, err)
	require.NotContains(t, string(text), "theirs")
	require.False(t, plane.Spec.Start || plane.Spec.DeletionProtection)
	require.Equal(t, original.Spec.BMC.URL, plane.Spec.BMC.URL)

	plane.Spec.Networks = []v1alpha1.Network{{Name: "default"}} // as the API server defaults it
	vm, err := vmpolicy.Machine(plane, 0, vmpolicy.Capabilities{})
	require.NoError(t, err)
	spec := vm.Spec.Template.Spec
	require.Empty(t, spec.Networks)
	require.Empty(t, spec.Domain.Devices.Interfaces)
	require.Equal(t, new(false), spec.Domain.Devices.AutoattachPodInterface)
	require.Equal(t, vmpolicy.FirmwareSecureBoot, vmpolicy.BootMode(&spec))
	require.Equal(t, "Skylake-Server", spec.Domain.CPU.Model)
	require.Equal(t, new(true), spec.Domain.Devices.LogSerialConsole)
	require.Equal(t, original.Spec.Placement.NodeSelector, spec.NodeSelector)
	var disks []string
	for _, volume := range vmpolicy.DataVolumes(plane, 0) {
		require.NotNil(t, volume.Spec.Source.Blank)
		disks = append(disks, *volume.Spec.Storage.StorageClassName+" "+volume.Spec.Storage.Resources.Requests.Storage().String())
	}
	require.Equal(t, []string{"ceph 1Gi", "nvme 1Gi"}, disks)
}

func TestRehearsalWaitsOnlyForItsOwnObjects(t *testing.T) {
	named := func(name string, owners ...types.UID) metav1.ObjectMeta {
		m := metav1.ObjectMeta{Namespace: "cp1", Name: name, UID: types.UID(name)}
		for _, owner := range owners {
			m.OwnerReferences = append(m.OwnerReferences, metav1.OwnerReference{UID: owner})
		}
		return m
	}
	disk := &corev1.PersistentVolumeClaim{ObjectMeta: named("disk")}
	disk.Labels = map[string]string{markers.Cluster: rehearsalName}
	plane := &v1alpha1.VirtualizedControlPlane{ObjectMeta: named(rehearsalName)}
	find := func(more ...client.Object) []string {
		c := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(more...).WithObjects(disk.DeepCopy(),
			&corev1.PersistentVolumeClaim{ObjectMeta: named("iso", plane.UID)}, &corev1.Pod{ObjectMeta: named("importer", "iso")},
			&corev1.PersistentVolumeClaim{ObjectMeta: named("shared", plane.UID, "member")}, &corev1.Pod{ObjectMeta: named("unrelated")},
		).Build()
		found, err := (&rehearsal{Prober: &Prober{Client: c}, plane: plane}).findObjects(t.Context(), objects{plane.UID: plane})
		require.NoError(t, err)
		return found.names()
	}
	require.Equal(t, []string{"disk", "importer", "iso"}, find())

	next := plane.DeepCopy()
	next.UID = "next"
	require.Equal(t, []string{"importer", "iso"}, find(next), "the label now means the next rehearsal")
}

func TestRehearsalCleansUpAfterALostResponse(t *testing.T) {
	c := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			stored := o.DeepCopyObject().(client.Object)
			stored.SetUID("stored")
			require.NoError(t, c.Create(ctx, stored))
			return context.DeadlineExceeded
		},
	}).Build()
	p := Prober{Client: c, Options: Options{Rehearsal: RehearsalOptions{Timeout: time.Minute, Progress: func(string) {}}}}
	report := p.rehearse(t.Context(), &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1"}}, nil)
	require.Equal(t, preflight.Failed, report[0].Status)
	require.Len(t, report.With(preflight.NotChecked), len(report)-2, "only the cleanup has run")
	var planes v1alpha1.VirtualizedControlPlaneList
	require.NoError(t, c.List(t.Context(), &planes))
	require.Empty(t, planes.Items)
}

func TestRehearsalChangesNothingThroughAServerWithoutRisks(t *testing.T) {
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet {
			t.Errorf("the server got %s %s", r.Method, r.URL)
			w.WriteHeader(http.StatusForbidden)
		}
		_, _ = io.WriteString(w, `{"Oem": {"KubeVirt": {"UID": "member"}}}`)
	}))
	defer server.Close()
	vm := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "member", UID: "member"}}
	login := &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: "bmc", Labels: map[string]string{markers.Credentials: "true"}},
		Data:       map[string][]byte{"username": []byte("member"), "password": []byte("correct horse")},
	}
	c := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(vm, login).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			plane := o.(*v1alpha1.VirtualizedControlPlane)
			plane.UID = "stored"
			plane.Status.Conditions = []metav1.Condition{{Type: v1alpha1.Provisioned, Status: metav1.ConditionTrue}}
			plane.Status.Members = []v1alpha1.MemberStatus{{Name: vm.Name, BMCSecretName: login.Name, BMCAddress: server.URL + "/redfish/v1/Systems/cp1.member"}}
			return c.Create(ctx, plane)
		},
	}).Build()
	p := Prober{Client: c, Options: Options{Rehearsal: RehearsalOptions{Timeout: time.Minute, Progress: func(string) {}}}}
	p.BMC.TLS = server.Client().Transport.(*http.Transport).TLSClientConfig
	report := p.rehearse(t.Context(), &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1"}}, nil)
	failures := report.With(preflight.Failed)
	require.Len(t, failures, 1)
	require.Contains(t, failures[0].Reason, "its version is 0.7.0 or earlier")
}
