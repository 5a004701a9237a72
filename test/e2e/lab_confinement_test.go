package e2e

import (
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/rest"
	virtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// The chart has its defaults apart from two admitted fields, and a release name and a namespace of its own.
func TestLabHelmConfinesTheServer(t *testing.T) {
	yieldShippedRole(t)
	served, other := newEmptySpace(t), newEmptySpace(t)
	// The other tests of the chart may still be deleting their namespace.
	home := newEmptySpace(t).Name
	runHelm(t, home, "install", "confined", chartDir, "--set", "image.repository="+imageRepository+",namespaces={"+served.Name+"}",
		"--set", "controller.enabled=false,server.replicas=0",
		"--set", "rbac.vmWebhookFields={labels.example.com/team,template.spec.schedulerName}")
	t.Cleanup(func() { runHelm(t, home, "uninstall", "confined") })
	c := newConfinement(t, home, served, other)

	for name, r := range deniedServerRequests {
		require.NoError(t, c.send(t, lab.dynamic, r.apiRequest), "%s: the request is invalid", name)
		// The policies take effect one by one.
		harness.Eventually(t, func() bool { return c.send(t, c.server, r.apiRequest) != nil }, name+" is denied")
		require.ErrorContains(t, c.send(t, c.server, r.apiRequest), r.denial, name)
	}
	served.createTestVM(t, "large", vmSpec{mutate: withGPUAndManyDisks})
	for name, r := range allowedServerRequests {
		require.NoError(t, c.send(t, c.server, r), name)
	}
	c.requireImporterAdmittedWithDefaults(t, served)
}

// withGPUAndManyDisks comes close to KubeVirt's limit of 256 disks, since a policy has a limit on its cost.
func withGPUAndManyDisks(vm *virtv1.VirtualMachine) {
	spec := &vm.Spec.Template.Spec
	spec.Domain.Devices.GPUs = []virtv1.GPU{{Name: "gpu", DeviceName: "example.com/gpu"}}
	for i := range 250 {
		name := "data-" + strconv.Itoa(i)
		device := virtv1.DiskDevice{Disk: &virtv1.DiskTarget{Bus: virtv1.DiskBusSCSI}}
		spec.Domain.Devices.Disks = append(spec.Domain.Devices.Disks, virtv1.Disk{Name: name, DiskDevice: device})
		source := virtv1.VolumeSource{DataVolume: &virtv1.DataVolumeSource{Name: name}}
		spec.Volumes = append(spec.Volumes, virtv1.Volume{Name: name, VolumeSource: source})
	}
}

// confinement is an installation's server account, a namespace that it serves and one that it does not. Both hold
// tenantObjects and the VM node-0.
type confinement struct {
	server     dynamic.Interface
	namespaces map[place]string
}

// place is the kind of namespace that a request is for.
type place int

const (
	servedNamespace place = iota
	otherNamespace
	ownNamespace
)

func newConfinement(t *testing.T, home string, served, other *Space) *confinement {
	t.Helper()
	config := rest.CopyConfig(lab.cluster.Config)
	config.Impersonate.UserName = "system:serviceaccount:" + home + ":kubevirt-redfish"
	server, err := dynamic.NewForConfig(config)
	require.NoError(t, err)
	for _, s := range []*Space{served, other} {
		s.createTestVM(t, "node-0", vmSpec{})
		harness.Eventually(t, func() bool {
			_, err := s.kube.CoreV1().ServiceAccounts(s.Name).Get(t.Context(), "default", metav1.GetOptions{})
			return err == nil
		}, "pods can be created")
		require.NoError(t, s.apply(t.Context(), strings.ReplaceAll(tenantObjects, "metadata: {", "metadata: {namespace: "+s.Name+", ")))
	}
	harness.Eventually(t, func() bool { return allowed(t, config.Impersonate.UserName, watchVMsAccess(served.Name)) }, "the server is bound")
	return &confinement{server, map[place]string{servedNamespace: served.Name, otherNamespace: other.Name, ownNamespace: home}}
}

// apiRequest is a request to the API server. Its object is a manifest, of which only create needs more than the name.
type apiRequest struct {
	verb, object string
	// patch is a JSON patch, written as YAML.
	patch       string
	subresource []string
	where       place
}

func (r apiRequest) in(where place) apiRequest {
	r.where = where
	return r
}

// send makes a request, as a dry run if it is a write.
func (c *confinement) send(t *testing.T, client dynamic.Interface, r apiRequest) (err error) {
	t.Helper()
	var o unstructured.Unstructured
	require.NoError(t, yaml.Unmarshal([]byte(r.object), &o.Object), r.object)
	resource, _ := meta.UnsafeGuessKindToResource(o.GroupVersionKind())
	objects, dryRun := client.Resource(resource).Namespace(c.namespaces[r.where]), []string{metav1.DryRunAll}
	switch r.verb {
	case "get":
		_, err = objects.Get(t.Context(), o.GetName(), metav1.GetOptions{})
	case "create":
		_, err = objects.Create(t.Context(), &o, metav1.CreateOptions{DryRun: dryRun}, r.subresource...)
	case "delete":
		err = objects.Delete(t.Context(), o.GetName(), metav1.DeleteOptions{DryRun: dryRun})
	default:
		patch, invalid := yaml.YAMLToJSON([]byte(r.patch))
		require.NoError(t, invalid, r.patch)
		_, err = objects.Patch(t.Context(), o.GetName(), types.JSONPatchType, patch, metav1.PatchOptions{DryRun: dryRun}, r.subresource...)
	}
	return err
}
