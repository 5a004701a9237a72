package hosting

import (
	"context"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// observeEveryWay returns the control plane as Read, Groups and GroupsIn see it.
func observeEveryWay(t *testing.T, o *quorum.Objects, funcs interceptor.Funcs) []*quorum.Group {
	t.Helper()
	now := fixture.Started.Add(time.Hour)
	reader := fake.NewClientBuilder().WithScheme(Scheme()).WithObjects(fixture.Namespaced(o)...).
		WithObjects(fixture.Node(0), fixture.Node(1), fixture.Node(2)).WithInterceptorFuncs(funcs).Build()
	objects, err := Read(t.Context(), reader, prod)
	require.NoError(t, err)
	all, _, err := Groups(t.Context(), reader, now)
	require.NoError(t, err)
	inNamespace, err := GroupsIn(t.Context(), reader, prod.Namespace, now)
	require.NoError(t, err)
	return []*quorum.Group{quorum.Observe(objects, now), all[len(all)-1], inNamespace[len(inNamespace)-1]}
}

func TestVMIsAndPodsAreFoundWithoutTheirLabel(t *testing.T) {
	for name, edit := range map[string]func(*quorum.Objects){
		"labelled while running": func(o *quorum.Objects) {
			delete(o.VMIs[0].Labels, markers.Cluster)
			delete(o.Launchers[0].Labels, markers.Cluster)
		},
		"pod lost its label":        func(o *quorum.Objects) { delete(o.Launchers[0].Labels, markers.Cluster) },
		"VMI has its earlier label": func(o *quorum.Objects) { o.VMIs[0].Labels[markers.Cluster] = "earlier" },
	} {
		o := fixture.ControlPlane(prod.Namespace)
		o.VMs[0].Status.Created = true
		edit(o)
		for _, g := range observeEveryWay(t, o, interceptor.Funcs{}) {
			require.Len(t, g.Members, 3, name)
			require.Equal(t, "host-0", g.Members[0].Node, name)
			require.True(t, g.Members[0].Healthy(), name)
		}
	}
}

func TestMemberIsNotRestartedWithoutEvidenceThatItComesBack(t *testing.T) {
	const root = "prod-0-root"
	for want, edit := range map[string]func(*quorum.Objects){
		"prod-0-root is being deleted": func(o *quorum.Objects) {
			o.Claims[root].DeletionTimestamp, o.Claims[root].Finalizers = &metav1.Time{Time: fixture.Started}, []string{"kubernetes.io/pvc-protection"}
		},
		"prod-0-root does not exist":                          func(o *quorum.Objects) { delete(o.Claims, root) },
		"needs PersistentVolumeClaim typo":                    func(o *quorum.Objects) { o.VMs[0].Spec.Template.Spec.Volumes[0].DataVolume.Name = "typo" },
		"no longer has the PersistentVolumeClaim prod-0-root": func(o *quorum.Objects) { o.VMs[0].Spec.Template.Spec.Volumes = nil },
		"no VM with the label vcp-cluster=prod": func(o *quorum.Objects) {
			delete(o.VMs[0].Labels, markers.Cluster)
			delete(o.VMIs[0].Labels, markers.Cluster)
			o.VMIs[0].OwnerReferences = []metav1.OwnerReference{*metav1.NewControllerRef(&o.VMs[0], kubevirtv1.VirtualMachineGroupVersionKind)}
			o.Plane.Status.Members[0].VM = o.VMs[0].UID
		},
	} {
		o := fixture.ControlPlane(prod.Namespace)
		edit(o)
		for _, g := range observeEveryWay(t, o, interceptor.Funcs{}) {
			require.Contains(t, g.CheckRestart(g.Members[0]).String(), want)
			require.Regexp(t, "label its VM|restore the disk|restart the VM yourself", g.CheckRestart(g.Members[0]).String())
			require.Zero(t, g.CheckRestart(g.Members[1]), want)
		}
	}
}

func TestClaimsThatCannotBeReadRefuse(t *testing.T) {
	denied := interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
			if _, isClaim := o.(*corev1.PersistentVolumeClaim); isClaim {
				return errForbidden
			}
			return c.Get(ctx, key, o)
		},
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isClaims := list.(*corev1.PersistentVolumeClaimList); isClaims {
				return errForbidden
			}
			return c.List(ctx, list, options...)
		},
	}
	for _, g := range observeEveryWay(t, fixture.ControlPlane(prod.Namespace), denied) {
		require.Contains(t, g.CheckRestart(g.Members[0]).String(), "permission to get and list persistentvolumeclaims")
	}
}
