package replace

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	storagev1 "k8s.io/api/storage/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	"k8s.io/apimachinery/pkg/types"
	clienttesting "k8s.io/client-go/testing"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	namespace = "site"
	replaced  = "prod-0"
)

var (
	scheme    = hosting.Scheme()
	errKilled = errors.New("killed")
)

// cluster is a fake API server, with just enough of Kubernetes, KubeVirt and the controller to replace a member. These
// advance by one step before each read of the command. Use it inside synctest.
type cluster struct {
	t *testing.T
	client.WithWatch
	// original holds the objects at the start.
	original *quorum.Objects
	uids     int
	// index is that of the member that is being replaced.
	index int
	// afterAdvance lets a target cluster follow the VMs.
	afterAdvance func()
	// installed is true while the root disk has a system.
	installed bool
	boots     int
	// writes lists those of the command. afterWrite may fail one after it has taken effect.
	writes     []string
	afterWrite func() error
	out        strings.Builder
}

func newCluster(t *testing.T, edit func(*quorum.Objects)) *cluster {
	o := fixture.ControlPlane(namespace)
	o.Plane.Spec.Start, o.Plane.Spec.DataDisks = false, []v1alpha1.DataDisk{{Name: "etcd", Disk: v1alpha1.Disk{Size: "8Gi"}}}
	attach(&o.VMs[0], claimVolume("etcd", replaced+"-etcd"))
	o.Claims = nil // createVolumes adds them
	if edit != nil {
		edit(o)
	}
	builder := fake.NewClientBuilder().WithScheme(scheme).WithObjectTracker(clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder()))
	c := &cluster{t: t, WithWatch: builder.Build(), original: o, installed: true, afterAdvance: func() {}, afterWrite: func() error { return nil }}
	for _, object := range fixture.Namespaced(o) {
		c.create(object.DeepCopyObject().(client.Object))
	}
	for _, node := range o.Nodes {
		c.create(node)
	}
	c.create(&storagev1.StorageClass{ObjectMeta: metav1.ObjectMeta{Name: "standard", Annotations: map[string]string{"storageclass.kubernetes.io/is-default-class": "true"}}})
	c.createPlatform()
	for i := range o.VMs {
		c.createVolumes(i)
		c.create(newClaim("state-of-"+o.VMs[i].Name, map[string]string{record.PersistentStateLabel: o.VMs[i].Name}))
	}
	return c
}

func attach(vm *kubevirtv1.VirtualMachine, volumes ...kubevirtv1.Volume) {
	spec := &vm.Spec.Template.Spec
	for _, v := range volumes {
		spec.Volumes, spec.Domain.Devices.Disks = append(spec.Volumes, v), append(spec.Domain.Devices.Disks, kubevirtv1.Disk{Name: v.Name})
	}
}

func claimVolume(disk, claim string) kubevirtv1.Volume {
	source := &kubevirtv1.PersistentVolumeClaimVolumeSource{PersistentVolumeClaimVolumeSource: corev1.PersistentVolumeClaimVolumeSource{ClaimName: claim}}
	return kubevirtv1.Volume{Name: disk, VolumeSource: kubevirtv1.VolumeSource{PersistentVolumeClaim: source}}
}

func newClaim(name string, labels map[string]string) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: namespace, Name: name, Labels: labels, Finalizers: []string{"kubernetes.io/pvc-protection"}}}
}

func (c *cluster) create(o client.Object) {
	if c.uids++; o.GetUID() == "" {
		o.SetUID(types.UID(fmt.Sprint("uid-", c.uids)))
	}
	require.NoError(c.t, c.Create(c.t.Context(), o))
}

func (c *cluster) exists(name string, into client.Object) bool {
	err := c.Get(c.t.Context(), client.ObjectKey{Namespace: namespace, Name: name}, into)
	require.NoError(c.t, client.IgnoreNotFound(err))
	return err == nil
}

func (c *cluster) plane() *v1alpha1.VirtualizedControlPlane {
	var plane v1alpha1.VirtualizedControlPlane
	c.exists("prod", &plane)
	return &plane
}

func (c *cluster) name() string { return c.original.VMs[c.index].Name }

func (c *cluster) vm() *kubevirtv1.VirtualMachine {
	var vm kubevirtv1.VirtualMachine
	c.exists(c.name(), &vm)
	return &vm
}

func (c *cluster) volumes() []client.Object {
	all, err := listVolumes(c.t.Context(), c, namespace)
	require.NoError(c.t, err)
	return all
}

func (c *cluster) createVolumes(index int) {
	for _, v := range vmpolicy.DataVolumes(c.original.Plane, index) {
		if !c.exists(v.Name, &cdiv1.DataVolume{}) && !c.exists(v.Name, &corev1.PersistentVolumeClaim{}) {
			c.create(v)
			c.create(newClaim(v.Name, v.Labels))
		}
	}
}

// advance takes one step, so that the command sees each intermediate state.
func (c *cluster) advance() {
	defer c.afterAdvance()
	if stored, _ := member.ReplacementOf(c.plane()); stored != nil {
		c.index = max(0, vmpolicy.IndexOf(c.plane(), stored.Member))
	}
	vm, running := c.vm(), c.exists(c.name(), &kubevirtv1.VirtualMachineInstance{})
	terminating := slices.DeleteFunc(c.volumes(), func(v client.Object) bool { return v.GetDeletionTimestamp() == nil })
	switch {
	case vm.UID == "":
		require.Empty(c.t, terminating, "the new VM would use a terminating volume")
		vm, err := vmpolicy.Machine(c.plane(), c.index, vmpolicy.Capabilities{})
		require.NoError(c.t, err)
		c.create(vm)
	case running && isHalted(vm):
		require.NoError(c.t, errors.Join(c.Delete(c.t.Context(), &c.original.VMIs[c.index]), c.Delete(c.t.Context(), &c.original.Launchers[c.index])))
	case !running && !isHalted(vm):
		c.startGuest()
	case !running && len(terminating) > 0:
		terminating[0].SetFinalizers(nil)
		require.NoError(c.t, c.Update(c.t.Context(), terminating[0]))
		c.installed = false
		c.createVolumes(c.index)
	default:
		c.updateStatus()
	}
}

func (c *cluster) startGuest() {
	vmi := c.original.VMIs[c.index].DeepCopy()
	if !c.installed {
		vmi.Status.Conditions = nil
	}
	c.create(vmi)
	c.create(c.original.Launchers[c.index].DeepCopy())
}

func (c *cluster) updateStatus() {
	plane := c.plane()
	if m := &plane.Status.Members[c.index]; !c.installed && m.Installed || m.BMCAddress == "" {
		m.Installed, m.BMCAddress = m.Installed && c.installed, "redfish-virtualmedia+https://bmc.test"
		require.NoError(c.t, c.Update(c.t.Context(), plane))
	}
}

func (c *cluster) setRunStrategy(strategy kubevirtv1.VirtualMachineRunStrategy) {
	vm := c.vm()
	vm.Spec.RunStrategy = &strategy
	require.NoError(c.t, c.Update(c.t.Context(), vm))
}

// boot stands in for the BMC and an installer.
func (c *cluster) boot(context.Context, vm.MemberKey) error {
	require.True(c.t, isHalted(c.vm()))
	require.False(c.t, c.exists(c.name(), &kubevirtv1.VirtualMachineInstance{}))
	require.NotEqual(c.t, c.original.VMs[c.index].UID, c.vm().UID)
	c.boots, c.installed = c.boots+1, true
	c.setRunStrategy(kubevirtv1.RunStrategyAlways)
	return c.wrote("boot", nil)
}

func (c *cluster) wrote(what string, err error) error {
	if err != nil {
		return err
	}
	c.writes = append(c.writes, what)
	return c.afterWrite()
}

func (c *cluster) options() Options {
	return Options{
		Namespace: namespace, Members: []string{replaced}, LeftEtcd: true, Boot: c.boot, Timeout: time.Minute, Out: &c.out,
		Now: func() time.Time { return fixture.Started.Add(30 * time.Minute) },
		Confirm: func(_ context.Context, warning string, _ []string) error {
			c.out.WriteString(warning + "\n")
			return nil
		},
	}
}

// run runs the command. If afterWrite returns errKilled, no further request reaches the cluster.
func (c *cluster) run(o Options) error {
	ctx, kill := context.WithCancelCause(c.t.Context())
	defer kill(nil)
	after := c.afterWrite
	defer func() { c.afterWrite = after }()
	c.afterWrite = func() error {
		err := after()
		if errors.Is(err, errKilled) {
			kill(err)
		}
		return err
	}
	return Run(ctx, interceptor.NewClient(c.WithWatch, interceptor.Funcs{
		List: func(ctx context.Context, api client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, first := list.(*cdiv1.DataVolumeList); first {
				c.advance()
			}
			return errors.Join(ctx.Err(), api.List(ctx, list, options...))
		},
		Patch: func(ctx context.Context, api client.WithWatch, o client.Object, patch client.Patch, options ...client.PatchOption) error {
			return c.wrote("patch "+o.GetName(), api.Patch(ctx, o, patch, options...))
		},
		Delete: func(ctx context.Context, api client.WithWatch, o client.Object, options ...client.DeleteOption) error {
			if slices.Contains(options, client.DeleteOption(client.DryRunAll)) {
				return api.Delete(ctx, o, options...)
			}
			return c.wrote(fmt.Sprintf("delete %T %s", o, o.GetName()), api.Delete(ctx, o, options...))
		},
	}), o)
}

func (c *cluster) deletions() []string {
	return slices.DeleteFunc(slices.Clone(c.writes), func(w string) bool { return !strings.HasPrefix(w, "delete") })
}

// killAfter kills the command after its nth write.
func (c *cluster) killAfter(n int) {
	c.afterWrite = func() error {
		if len(c.writes) == n {
			return errKilled
		}
		return nil
	}
}
