package preflight

import (
	"context"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Facts is the input of the checks: one control plane and its hosting cluster.
type Facts struct {
	// ISO is the image from which the members will be installed, or nil if none is known.
	ISO *ISO

	cluster *cluster
	plane   *v1alpha1.VirtualizedControlPlane
	// members are the desired VMs, unless invalid is set.
	members []*kubevirtv1.VirtualMachine
	invalid error
	// replacement is nil unless one member gets a new VM. That member is then the first.
	replacement *replacement
	unread      map[kind]string
	// together includes this control plane.
	together *together

	namespace *namespace
	// pods and vms have the control plane's label.
	pods        []corev1.Pod
	vms         []kubevirtv1.VirtualMachine
	quotas      []corev1.ResourceQuota
	limitRanges []corev1.LimitRange
	// namesakes are the VMs that have a member's name, but not the label.
	namesakes []kubevirtv1.VirtualMachine
	// allowsPrivileges is true if the namespace has the label for privileged members. It is read only if one needs it.
	allowsPrivileges bool
	// priorityClass is nil if it does not exist.
	priorityClass *schedulingv1.PriorityClass
	// attachments is keyed by network name.
	attachments map[string]attachment
	records     []dnsRecord
	// references has the results for the objects and addresses that the spec names.
	references Report
}

// Source is where the facts come from.
type Source struct {
	// Reader must not be a cache, because lists are paged.
	Reader  client.Reader
	Resolve Resolver
	// User is nil in the controller, which does only what is safe on behalf of a tenant.
	User *User
}

// User lets the checks act for the user of a command. They then also connect to an image's address, send dry runs and
// access reviews, and read kinds that the controller may not.
type User struct {
	Writer client.Writer
	// FindController returns the controller's identity.
	FindController func(context.Context, client.Reader) (user string, groups []string, err error)
}

// Read collects the facts for defaulted control planes that are to run together, and need not exist. The results are in the
// same order. A denied permission is not an error; the affected checks become [NotChecked].
func Read(ctx context.Context, source Source, planes ...*v1alpha1.VirtualizedControlPlane) ([]*Facts, error) {
	all, err := readShared(ctx, source.Reader, planes...)
	if err != nil {
		return nil, err
	}
	namespaces := map[string]*namespace{}
	for _, f := range all {
		name := f.plane.Namespace
		if namespaces[name] == nil {
			if namespaces[name], err = readNamespace(ctx, source.Reader, name); err != nil {
				return nil, err
			}
		}
		if err := f.complete(ctx, source, namespaces[name]); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// readShared reads everything but the control planes' namespaces.
func readShared(ctx context.Context, reader client.Reader, planes ...*v1alpha1.VirtualizedControlPlane) ([]*Facts, error) {
	c, err := readCluster(ctx, reader)
	if err != nil {
		return nil, err
	}
	var stored []v1alpha1.VirtualizedControlPlane
	l := &lister{reader: reader, unread: c.unread}
	forEach(ctx, l, listOf(kindPlanes, &v1alpha1.VirtualizedControlPlaneList{}), appendTo(&stored))
	if l.err != nil {
		return nil, l.err
	}
	c.addPlanes(stored)
	all := make([]*Facts, len(planes))
	for i, plane := range planes {
		if plane, err = withStoredAnnotations(ctx, reader, plane); err != nil {
			return nil, err
		}
		all[i] = newFacts(c, plane)
	}
	putTogether(all...)
	return all, nil
}

// addPlanes must be called after the VMs have been added.
func (c *cluster) addPlanes(stored []v1alpha1.VirtualizedControlPlane) {
	c.declaredBy = map[string][]client.ObjectKey{}
	for i := range stored {
		plane := &stored[i]
		key := client.ObjectKeyFromObject(plane)
		for _, address := range addressesOf(plane) {
			c.declaredBy[address] = append(c.declaredBy[address], key)
		}
		if !c.created.Has(key) && plane.DeletionTimestamp == nil {
			c.uncreatedMembers = append(c.uncreatedMembers, newFacts(c, plane).startingPods()...)
		}
	}
}

// withStoredAnnotations returns plane as it would be once applied. A manifest lacks the annotations in which the
// controller records the members' identities and which of them are used.
func withStoredAnnotations(ctx context.Context, reader client.Reader, plane *v1alpha1.VirtualizedControlPlane) (*v1alpha1.VirtualizedControlPlane, error) {
	stored := &v1alpha1.VirtualizedControlPlane{}
	err := reader.Get(ctx, client.ObjectKeyFromObject(plane), stored)
	if isAbsent(err) || apierrors.IsForbidden(err) {
		return plane, nil
	}
	if err != nil {
		return nil, fmt.Errorf("failed to get VirtualizedControlPlane %s: %w", plane.Name, err)
	}
	applied := plane.DeepCopy()
	applied.Annotations = labels.Merge(stored.Annotations, plane.Annotations)
	return applied, nil
}

func newFacts(c *cluster, plane *v1alpha1.VirtualizedControlPlane) *Facts {
	f := &Facts{cluster: c, plane: plane, unread: map[kind]string{}, attachments: map[string]attachment{}, namespace: &namespace{}}
	f.members = make([]*kubevirtv1.VirtualMachine, plane.Spec.Replicas)
	for i := 0; i < len(f.members) && f.invalid == nil; i++ {
		f.members[i], f.invalid = vmpolicy.Machine(plane, i, f.capabilities())
	}
	return f
}

// complete takes the control plane's objects from its namespace, resolves DNS names and gets each object that the spec names.
func (f *Facts) complete(ctx context.Context, source Source, n *namespace) (err error) {
	if f.invalid != nil {
		return nil //nolint:nilerr // Check reports it
	}
	reader := source.Reader
	f.takeFrom(n)
	if f.replacement != nil {
		f.removeReplaced()
	}
	if err := f.readPrivileges(ctx, reader); err != nil {
		return err
	}
	if err := f.readPriorityClass(ctx, reader); err != nil {
		return err
	}
	references := &checker{f, source}
	if f.references, err = references.checkReferences(ctx); err != nil {
		return err
	}
	f.records = resolveRecords(ctx, source.Resolve, f.plane.Spec.Cluster)
	return f.readAttachments(ctx, reader)
}

func (f *Facts) takeFrom(n *namespace) {
	f.namespace, f.quotas, f.limitRanges, f.pods = n, n.quotas, n.limitRanges, n.podsOf[f.plane.Name]
	maps.Copy(f.unread, n.unread)
	for _, vm := range n.vmsOf[f.plane.Name] {
		f.vms = append(f.vms, *vm)
	}
	for _, want := range f.members {
		if vm := n.vms[want.Name]; vm != nil && vm.Labels[vmpolicy.ClusterLabel] != f.plane.Name {
			f.namesakes = append(f.namesakes, *vm)
		}
	}
}

func (f *Facts) capabilities() vmpolicy.Capabilities {
	return vmpolicy.CapabilitiesOf(&f.cluster.kubeVirt, f.cluster.classes)
}

// member returns a representative spec: members differ only in names and addresses.
func (f *Facts) member() *kubevirtv1.VirtualMachineInstanceSpec {
	return &f.members[0].Spec.Template.Spec
}

// otherOwners returns the users of an address outside this control plane.
func (f *Facts) otherOwners(address string) (others addressOwners) {
	for _, owner := range f.cluster.owners[canonical(address)] {
		if owner.plane != client.ObjectKeyFromObject(f.plane) {
			others = append(others, owner)
		}
	}
	return others
}
