package hosting

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Hosts reads all nodes.
func Hosts(ctx context.Context, r client.Reader) (quorum.Hosts, error) {
	var nodes corev1.NodeList
	if err := r.List(ctx, &nodes, client.UnsafeDisableDeepCopy); err != nil {
		return nil, fmt.Errorf("list nodes: %w", err)
	}
	hosts := make(quorum.Hosts, len(nodes.Items))
	for i := range nodes.Items {
		hosts[nodes.Items[i].Name] = &nodes.Items[i]
	}
	return hosts, nil
}

// Read reads the objects of one control plane; of one that is absent there are none. What a cache answers is not copied.
func Read(ctx context.Context, r client.Reader, key client.ObjectKey) (*quorum.Objects, error) {
	o, err := list(ctx, r, key.Namespace, client.MatchingLabels{markers.Cluster: key.Name})
	if err != nil {
		return nil, err
	}
	o.Namespace, o.Name = key.Namespace, key.Name
	var plane v1alpha1.VirtualizedControlPlane
	if err = r.Get(ctx, key, &plane, client.UnsafeDisableDeepCopy); err == nil {
		o.Plane = &plane
	}
	return o, client.IgnoreNotFound(err)
}

func list(ctx context.Context, r client.Reader, namespace string, labelled client.ListOption) (*quorum.Objects, error) {
	hosts, err := Hosts(ctx, r)
	if err != nil {
		return nil, err
	}
	var (
		machines  kubevirtv1.VirtualMachineList
		instances kubevirtv1.VirtualMachineInstanceList
		pods      corev1.PodList
		budgets   policyv1.PodDisruptionBudgetList
	)
	in, shared := client.InNamespace(namespace), client.UnsafeDisableDeepCopy
	err = errors.Join(r.List(ctx, &machines, in, shared, labelled), r.List(ctx, &instances, in, shared, labelled),
		r.List(ctx, &pods, in, shared, labelled), r.List(ctx, &budgets, in, shared))
	if err != nil {
		return nil, fmt.Errorf("read control planes: %w", err)
	}
	return &quorum.Objects{Machines: machines.Items, Instances: instances.Items, Launchers: pods.Items, Budgets: budgets.Items, Hosts: hosts}, nil
}

// Groups reads all control planes, in the order of namespace and name, and all hosts, with one list of each kind. A cluster
// without our resource definitions has those that are made by hand.
func Groups(ctx context.Context, r client.Reader, now time.Time) ([]*quorum.Group, quorum.Hosts, error) {
	all, err := list(ctx, r, "", client.HasLabels{markers.Cluster})
	if err != nil {
		return nil, nil, err
	}
	var planes v1alpha1.VirtualizedControlPlaneList
	if err := r.List(ctx, &planes, client.UnsafeDisableDeepCopy); err != nil && !meta.IsNoMatchError(err) {
		return nil, nil, fmt.Errorf("read control planes: %w", err)
	}
	var groups []*quorum.Group
	for _, o := range split(all, planes.Items) {
		if g := quorum.Observe(o, now); len(g.Members) > 0 {
			groups = append(groups, g)
		}
	}
	slices.SortFunc(groups, func(a, b *quorum.Group) int {
		return cmp.Or(cmp.Compare(a.Namespace, b.Namespace), cmp.Compare(a.Name, b.Name))
	})
	return groups, all.Hosts, nil
}

func split(all *quorum.Objects, planes []v1alpha1.VirtualizedControlPlane) map[client.ObjectKey]*quorum.Objects {
	budgets := map[string][]policyv1.PodDisruptionBudget{}
	for _, b := range all.Budgets {
		budgets[b.Namespace] = append(budgets[b.Namespace], b)
	}
	each := map[client.ObjectKey]*quorum.Objects{}
	at := func(key client.ObjectKey) *quorum.Objects {
		if each[key] == nil {
			each[key] = &quorum.Objects{Namespace: key.Namespace, Name: key.Name, Budgets: budgets[key.Namespace], Hosts: all.Hosts}
		}
		return each[key]
	}
	for i := range planes {
		at(client.ObjectKeyFromObject(&planes[i])).Plane = &planes[i]
	}
	for i := range all.Machines {
		o := at(KeyOf(&all.Machines[i]))
		o.Machines = append(o.Machines, all.Machines[i])
	}
	for i := range all.Instances {
		o := at(KeyOf(&all.Instances[i]))
		o.Instances = append(o.Instances, all.Instances[i])
	}
	for i := range all.Launchers {
		o := at(KeyOf(&all.Launchers[i]))
		o.Launchers = append(o.Launchers, all.Launchers[i])
	}
	return each
}

// KeyOf names the control plane that an object is labelled for.
func KeyOf(o client.Object) client.ObjectKey {
	return client.ObjectKey{Namespace: o.GetNamespace(), Name: o.GetLabels()[markers.Cluster]}
}
