package adopt

import (
	"context"
	"errors"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// state is one live read of the namespace.
type state struct {
	Options
	client client.Client
	// plane is nil if it does not exist.
	plane   *v1alpha1.VirtualizedControlPlane
	members []*member
	// changed is true once an object has been patched.
	changed bool

	vms         kubevirtv1.VirtualMachineList
	vmis        kubevirtv1.VirtualMachineInstanceList
	pods        corev1.PodList
	pdbs        policyv1.PodDisruptionBudgetList
	claims      corev1.PersistentVolumeClaimList
	dataVolumes cdiv1.DataVolumeList
}

// member is a selected VM.
type member struct {
	vm *kubevirtv1.VirtualMachine
	// vmi is nil if the VM is stopped.
	vmi *kubevirtv1.VirtualMachineInstance
	// pinned is vm with its identity written into the template.
	pinned *kubevirtv1.VirtualMachine
}

// read fails if the selected VMs cannot be adopted.
func read(ctx context.Context, c client.Client, o Options) (*state, error) {
	s := &state{Options: o, client: c}
	for _, list := range []client.ObjectList{&s.vms, &s.vmis, &s.pods, &s.pdbs, &s.claims, &s.dataVolumes} {
		if err := c.List(ctx, list, client.InNamespace(o.Plane.Namespace)); err != nil {
			return nil, err
		}
	}
	var plane v1alpha1.VirtualizedControlPlane // after the VMs, so that it is found if it controls one
	if err := c.Get(ctx, o.Plane, &plane); err == nil {
		s.plane = &plane
	} else if client.IgnoreNotFound(err) != nil {
		return nil, err
	}
	for _, name := range s.selectedNames() {
		if err := s.addMember(name); err != nil {
			return nil, fmt.Errorf("cannot adopt VM %s: %w", name, err)
		}
	}
	if err := s.checkGroup(); err != nil {
		return nil, err
	}
	return s, s.checkPDBs()
}

func (s *state) selectedNames() []string {
	if s.Selector == nil {
		return s.Names
	}
	var names []string
	for i := range s.vms.Items {
		if s.Selector.Matches(labels.Set(s.vms.Items[i].Labels)) {
			names = append(names, s.vms.Items[i].Name)
		}
	}
	slices.Sort(names)
	return names
}

func (s *state) addMember(name string) (err error) {
	m := &member{vm: find(s.vms.Items, name), vmi: find(s.vmis.Items, name)}
	switch {
	case m.vm == nil:
		return errors.New("not found in namespace " + s.Plane.Namespace)
	case s.member(name) != nil:
		return errors.New("it is listed twice")
	case m.vmi != nil && m.vmi.IsFinal():
		m.vmi = nil
	}
	if err := s.checkVM(m.vm); err != nil {
		return err
	}
	s.members = append(s.members, m)
	if m.pinned, err = pinIdentity(m.vm, m.vmi); err != nil {
		return err
	}
	return s.checkClaims(m.vm)
}

func (s *state) checkVM(vm *kubevirtv1.VirtualMachine) error {
	if vm.Spec.Template == nil || vm.DeletionTimestamp != nil {
		return errors.New("it has no template or is being deleted")
	}
	for _, cluster := range []string{vm.Labels[markers.Cluster], vm.Spec.Template.ObjectMeta.Labels[markers.Cluster]} {
		if cluster != "" && cluster != s.Plane.Name {
			return fmt.Errorf("it has the label %s=%s; adopt it under that name", markers.Cluster, cluster)
		}
	}
	switch owner := metav1.GetControllerOf(vm); {
	case owner != nil && (s.plane == nil || owner.UID != s.plane.UID):
		return fmt.Errorf("it is controlled by %s %s", owner.Kind, owner.Name)
	case vm.Spec.Instancetype != nil || vm.Spec.Preference != nil:
		return errors.New("it uses an instance type or preference; replace its spec with the output of `virtctl expand` first")
	default:
		return nil
	}
}

func (s *state) checkClaims(vm *kubevirtv1.VirtualMachine) error {
	claims := vmpolicy.DiskClaims(vm)
	if len(claims) == 0 {
		return errors.New("it has no disk on a PersistentVolumeClaim")
	}
	for _, name := range claims {
		if claim := find(s.claims.Items, name); claim == nil || claim.DeletionTimestamp != nil {
			return fmt.Errorf("its PersistentVolumeClaim %s is missing or being deleted", name)
		}
		for i := range s.vms.Items {
			if other := &s.vms.Items[i]; other.Name != vm.Name && other.Spec.Template != nil && slices.Contains(vmpolicy.DiskClaims(other), name) {
				return fmt.Errorf("VM %s also uses its PersistentVolumeClaim %s", other.Name, name)
			}
		}
	}
	return nil
}

// checkGroup requires a whole control plane.
func (s *state) checkGroup() error {
	for i := range s.vms.Items {
		if vm := &s.vms.Items[i]; vm.Labels[markers.Cluster] == s.Plane.Name && s.member(vm.Name) == nil && !s.controls(vm) {
			return fmt.Errorf("VM %s also has the label %s=%s; adopt it too, or remove the label", vm.Name, markers.Cluster, s.Plane.Name)
		}
	}
	if !slices.Contains([]int{1, 3, 5}, len(s.members)) {
		return fmt.Errorf("%d VMs are selected, but a control plane has 1, 3 or 5 members", len(s.members))
	}
	return nil
}

// member returns the selected VM of that name, or nil.
func (s *state) member(name string) *member {
	if i := slices.IndexFunc(s.members, func(m *member) bool { return m.vm.Name == name }); i >= 0 {
		return s.members[i]
	}
	return nil
}

func (s *state) controls(o client.Object) bool {
	return s.plane != nil && metav1.IsControlledBy(o, s.plane)
}

func (s *state) isUnadopted(m *member) bool { return !s.controls(m.vm) }

// find returns the named item, or nil.
func find[T any, P interface {
	*T
	client.Object
}](items []T, name string) P {
	for i := range items {
		if o := P(&items[i]); o.GetName() == name {
			return o
		}
	}
	return nil
}
