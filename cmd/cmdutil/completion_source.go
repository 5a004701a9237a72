package cmdutil

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// WithPrefix returns a source whose candidates start with a prefix such as "vm/".
func (s Source) WithPrefix(prefix string) Source {
	return func(ctx context.Context, c *Connection, args []string) []string {
		return prefixed(prefix, s(ctx, c, args))
	}
}

// The sources of names. Those of namespaced objects cover the connection's namespace.
var (
	Namespaces    = clusterSource(&corev1.NamespaceList{})
	Nodes         = clusterSource(&corev1.NodeList{})
	Maintenances  = clusterSource(&v1alpha1.HostMaintenanceList{})
	ControlPlanes = namespaceSource(&v1alpha1.VirtualizedControlPlaneList{})
	VMs           = namespaceSource(&kubevirtv1.VirtualMachineList{})
	// Members are the VMs of any control plane.
	Members = namespaceSource(&kubevirtv1.VirtualMachineList{}, client.HasLabels{markers.Cluster})
)

func clusterSource(kind client.ObjectList) Source {
	return func(ctx context.Context, c *Connection, _ []string) []string { return namesOf(c.objects(ctx, kind)) }
}

func namespaceSource(kind client.ObjectList, options ...client.ListOption) Source {
	return func(ctx context.Context, c *Connection, _ []string) []string {
		return namesOf(c.objects(ctx, kind, (&client.ListOptions{Namespace: c.Namespace}).ApplyOptions(options)))
	}
}

// membersOfArgument lists the members of the control plane that the last argument names. Until there is such an
// argument, it lists those of all.
func membersOfArgument(ctx context.Context, c *Connection, args []string) []string {
	var plane string
	if len(args) > 0 {
		plane, _ = ControlPlaneType.Name(args[len(args)-1])
	}
	all := c.objects(ctx, &kubevirtv1.VirtualMachineList{}, client.InNamespace(c.Namespace), client.HasLabels{markers.Cluster})
	var names []string
	for _, vm := range all {
		if vm.GetLabels()[markers.Cluster] == plane {
			names = append(names, vm.GetName())
		}
	}
	if len(names) == 0 {
		return namesOf(all)
	}
	return names
}

// ControlPlaneKeys lists, for a completion, the managed and unmanaged control planes of a namespace, or of all for "".
// It may repeat them.
func (c *Connection) ControlPlaneKeys(ctx context.Context, namespace string) (keys []client.ObjectKey) {
	for _, plane := range c.objects(ctx, &v1alpha1.VirtualizedControlPlaneList{}, client.InNamespace(namespace)) {
		keys = append(keys, client.ObjectKeyFromObject(plane))
	}
	for _, vm := range c.objects(ctx, &kubevirtv1.VirtualMachineList{}, client.InNamespace(namespace), client.HasLabels{markers.Cluster}) {
		if name := vm.GetLabels()[markers.Cluster]; name != "" {
			keys = append(keys, client.ObjectKey{Namespace: vm.GetNamespace(), Name: name})
		}
	}
	return keys
}

// objects returns none if they cannot be listed. It does not modify kind.
func (c *Connection) objects(ctx context.Context, kind client.ObjectList, options ...client.ListOption) (objects []client.Object) {
	list := kind.DeepCopyObject().(client.ObjectList)
	if c.Client.List(ctx, list, options...) != nil {
		return nil
	}
	_ = meta.EachListItem(list, func(o runtime.Object) error { // it is a list
		objects = append(objects, o.(client.Object))
		return nil
	})
	return objects
}

func namesOf(objects []client.Object) (names []string) {
	for _, o := range objects {
		names = append(names, o.GetName())
	}
	return names
}
