package preflight

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// Facts are all that the checks know of one control plane and its hosting cluster.
type Facts struct {
	// ImageSize is the bytes of the installer's image; 2 GiB are assumed without.
	ImageSize int64

	cluster *cluster
	plane   *v1alpha1.VirtualizedControlPlane
	// members are the VMs as they would be made, unless the template is invalid.
	members []*kubevirtv1.VirtualMachine
	invalid error
	unread  map[kind]string

	// pods and machines are those of the members that exist, claims all of the namespace.
	pods        []corev1.Pod
	machines    []kubevirtv1.VirtualMachine
	claims      []corev1.PersistentVolumeClaim
	quotas      []corev1.ResourceQuota
	limitRanges []corev1.LimitRange
	// attachments are by the name of the members' network.
	attachments map[string]attachment
	// rivals are the other control planes that declare a VIP, by its canonical text.
	rivals  map[string][]string
	records []record
}

// Read reads the facts for a control plane, which has its defaults and need not exist. The reader is no cache: lists are paged.
// What is forbidden is no error, and makes the checks that need it [NotChecked].
func Read(ctx context.Context, reader client.Reader, resolve Resolver, plane *v1alpha1.VirtualizedControlPlane) (*Facts, error) {
	c, err := readCluster(ctx, reader)
	if err != nil {
		return nil, err
	}
	f := newFacts(c, plane)
	l := &lister{reader: reader, unread: f.unread}
	each(ctx, l, all(kindPlanes, &v1alpha1.VirtualizedControlPlaneList{}), f.addRival)
	if l.err != nil {
		return nil, l.err
	}
	return f, f.read(ctx, reader, resolve)
}

func newFacts(c *cluster, plane *v1alpha1.VirtualizedControlPlane) *Facts {
	f := &Facts{cluster: c, plane: plane, unread: map[kind]string{}, attachments: map[string]attachment{}, rivals: map[string][]string{}}
	f.members = make([]*kubevirtv1.VirtualMachine, plane.Spec.Replicas)
	for i := 0; i < len(f.members) && f.invalid == nil; i++ {
		f.members[i], f.invalid = vmpolicy.Machine(plane, i, f.abilities())
	}
	return f
}

// read reads what is not the same for all: five lists of the namespace, and each network.
func (f *Facts) read(ctx context.Context, reader client.Reader, resolve Resolver) error {
	if f.invalid != nil {
		return nil //nolint:nilerr // a result of Check
	}
	l, here := &lister{reader: reader, unread: f.unread}, client.InNamespace(f.plane.Namespace)
	each(ctx, l, all(kindLimitRanges, &corev1.LimitRangeList{}, here), into(&f.limitRanges))
	each(ctx, l, all(kindMachines, &kubevirtv1.VirtualMachineList{}, here, client.MatchingLabels(vmpolicy.Labels(f.plane.Name))), into(&f.machines))
	each(ctx, l, all(kindPods, &corev1.PodList{}, here, client.MatchingLabels(vmpolicy.LauncherLabels(f.plane.Name))), into(&f.pods))
	each(ctx, l, all(kindClaims, &corev1.PersistentVolumeClaimList{}, here), into(&f.claims))
	// Quotas come last. What is made meanwhile counts twice rather than not at all: only a failure is looked at again.
	each(ctx, l, all(kindQuotas, &corev1.ResourceQuotaList{}, here), into(&f.quotas))
	if l.err != nil {
		return l.err
	}
	f.records = lookUp(ctx, resolve, f.plane.Spec.Cluster)
	return f.readAttachments(ctx, reader)
}

func (f *Facts) abilities() vmpolicy.Abilities {
	return vmpolicy.AbilitiesOf(&f.cluster.kubeVirt, f.cluster.classes)
}

// member stands for all: they differ in names and addresses alone.
func (f *Facts) member() *kubevirtv1.VirtualMachineInstanceSpec {
	return &f.members[0].Spec.Template.Spec
}

// strangers are those who have an address and do not belong to this control plane.
func (f *Facts) strangers(address string) (names []string) {
	for _, h := range f.cluster.holders[canonical(address)] {
		if h.plane != client.ObjectKeyFromObject(f.plane) {
			names = append(names, h.what)
		}
	}
	return names
}
