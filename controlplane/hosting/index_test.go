package hosting_test

import (
	"context"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/util/workqueue"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fleet"
)

var afterStart = fixture.Started.Add(time.Hour)

func keyOf(n int) client.ObjectKey {
	return client.ObjectKey{Namespace: fleet.Namespace, Name: fleet.Name(n)}
}

// countingReader counts the objects in the lists that it returns.
type countingReader struct {
	client.Reader
	objects int
}

func (r *countingReader) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	err := r.Reader.List(ctx, list, options...)
	r.objects += meta.LenList(list)
	return err
}

func TestReadListsNoMoreBesideMoreControlPlanes(t *testing.T) {
	for name, shape := range fleet.Shapes {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			listed := func(planes int) int {
				reader := &countingReader{Reader: fleet.Cache(t, fleet.Objects(planes, shape))}
				objects, err := hosting.Read(t.Context(), reader, keyOf(1))
				require.NoError(t, err)
				require.Len(t, objects.Nodes, fleet.Nodes)
				count := reader.objects
				groups, _, err := hosting.Groups(t.Context(), reader, afterStart)
				require.NoError(t, err)
				alone := quorum.Observe(objects, afterStart)
				require.Equal(t, groups[1].PDBs, alone.PDBs)
				for i, m := range alone.Members {
					require.Equal(t, groups[1].Members[i].Phase, m.Phase)
					require.Equal(t, groups[1].Members[i].Pod, m.Pod)
				}
				return count
			}
			require.Equal(t, listed(2), listed(4))
		})
	}
}

func TestListByLabelReturnsCopiesOfTheMatchingObjects(t *testing.T) {
	cached := fleet.Cache(t, fleet.Objects(2, func(_ int, o *quorum.Objects) {
		o.VMs[0].Spec.Template.ObjectMeta.Labels[markers.Cluster] = "cp0"
		o.Claims[o.Name+"-1-root"].Labels[record.PersistentStateLabel] = o.Name + "-1"
	}))
	for range 2 {
		var vms kubevirtv1.VirtualMachineList
		own := client.MatchingLabels{markers.Cluster: "cp0"}
		require.NoError(t, cached.List(t.Context(), &vms, client.InNamespace(fleet.Namespace), own))
		require.Len(t, vms.Items, 3)
		clear(vms.Items[0].Labels)
	}
	for namespace, want := range map[string]int{fleet.Namespace: 1, "": 1, "other": 0} {
		var claims corev1.PersistentVolumeClaimList
		state := client.MatchingLabels{record.PersistentStateLabel: "cp1-1"}
		require.NoError(t, cached.List(t.Context(), &claims, client.InNamespace(namespace), state))
		require.Len(t, claims.Items, want)
	}
}

func selecting(t *testing.T, name, selector string) *policyv1.PodDisruptionBudget {
	t.Helper()
	parsed, err := metav1.ParseToLabelSelector(selector)
	require.NoError(t, err)
	return &policyv1.PodDisruptionBudget{
		ObjectMeta: metav1.ObjectMeta{Namespace: fleet.Namespace, Name: name}, Spec: policyv1.PodDisruptionBudgetSpec{Selector: parsed},
	}
}

// withOddLabels gives the second control plane a pod and a template whose labels differ from their VM's.
func withOddLabels(n int, o *quorum.Objects) {
	if n == 1 {
		o.Launchers[0].Labels[markers.Cluster], o.Launchers[0].Labels["role"] = "earlier", "etcd"
		o.VMs[1].Spec.Template.ObjectMeta.Labels[markers.Cluster] = "next"
	}
}

// concerned has the control planes that each selector concerns.
var concerned = map[string][]string{
	"":                                      {"cp0", "cp1", "cp2"},
	"kubevirt.io=virt-launcher":             {"cp0", "cp1", "cp2"},
	"!role":                                 {"cp0", "cp1", "cp2"},
	"role":                                  {"cp1"},
	"role in (api,etcd),kubevirt.io":        {"cp1"},
	"role=api":                              nil,
	"vm.kubevirt.io/name in (cp0-0,cp2-1)":  {"cp0", "cp2"},
	markers.Cluster + "=cp2":                {"cp2"},
	markers.Cluster + "=earlier":            {"cp1"},
	markers.Cluster + "=next":               {"cp1"},
	markers.Cluster + " in (cp0,cp2)":       {"cp0", "cp2"},
	markers.Cluster + " notin (cp0,cp1)":    {"cp1", "cp2"},
	markers.Cluster + " in (cp0,cp2),!role": {"cp0", "cp2"},
}

func TestNoPDBOfAMemberIsMissed(t *testing.T) {
	objects := fleet.Objects(3, withOddLabels)
	for selector := range concerned {
		objects = append(objects, selecting(t, "with "+selector, selector))
	}
	cached := fleet.Cache(t, objects)
	groups, _, err := hosting.Groups(t.Context(), cached, afterStart)
	require.NoError(t, err)
	for n, g := range groups {
		o, err := hosting.Read(t.Context(), cached, keyOf(n))
		require.NoError(t, err)
		for selector, planes := range concerned {
			isRead := slices.ContainsFunc(o.PDBs, func(pdb policyv1.PodDisruptionBudget) bool { return pdb.Name == "with "+selector })
			require.True(t, isRead || !slices.Contains(planes, o.Name), "%s lacks %q", o.Name, selector)
		}
		var all policyv1.PodDisruptionBudgetList
		require.NoError(t, cached.List(t.Context(), &all))
		require.Less(t, len(o.PDBs), len(all.Items))
		o.PDBs = all.Items
		require.Equal(t, quorum.Observe(o, afterStart).PDBs, g.PDBs)
	}
}

type recordingQueue struct {
	workqueue.TypedRateLimitingInterface[reconcile.Request]
	names []string
}

func (q *recordingQueue) Add(request reconcile.Request) {
	q.names = slices.Compact(slices.Sorted(slices.Values(append(q.names, request.Name))))
}

func TestPDBWakesOnlyTheControlPlanesThatItConcerns(t *testing.T) {
	enqueue := hosting.EnqueueForPDB(fleet.Cache(t, fleet.Objects(3, withOddLabels)))
	for selector, want := range concerned {
		pdb, unrelated := selecting(t, "pdb", selector), selecting(t, "pdb", "app=other")
		var created, updated, deleted recordingQueue
		enqueue.Create(t.Context(), event.CreateEvent{Object: pdb}, &created)
		enqueue.Update(t.Context(), event.UpdateEvent{ObjectOld: pdb, ObjectNew: unrelated}, &updated)
		enqueue.Delete(t.Context(), event.DeleteEvent{Object: pdb}, &deleted)
		require.Equal(t, [][]string{want, want, want}, [][]string{created.names, updated.names, deleted.names}, selector)
	}
	before := selecting(t, "cp1", "")
	after := before.DeepCopy()
	after.Status.DesiredHealthy = 3
	var named recordingQueue
	enqueue.Update(t.Context(), event.UpdateEvent{ObjectOld: before, ObjectNew: after}, &named)
	require.Equal(t, []string{"cp1"}, named.names, "a status concerns only the control plane with its name")
}

func TestVMsAreFoundByTheirMACAddresses(t *testing.T) {
	vm := &fleet.ControlPlane(1).VMs[0]
	var found kubevirtv1.VirtualMachineList
	require.NoError(t, fleet.Cache(t, fleet.Objects(3, fleet.Healthy)).List(t.Context(), &found, hosting.SharingMACs(vm)))
	require.Len(t, found.Items, 1)
	require.Equal(t, vm.Name, found.Items[0].Name)
}
