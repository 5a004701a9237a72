package adopt

import (
	"context"
	"fmt"
	"slices"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// prepare makes the changes that the controller has no permission for, and those that must precede them.
func (s *state) prepare(ctx context.Context) error {
	for _, m := range s.members {
		if !s.isUnadopted(m) {
			continue
		}
		want, err := s.desired(m)
		if err != nil {
			return err
		}
		if err := s.prepareVM(ctx, m, vmpolicy.Revision(want)); err != nil {
			return err
		}
		if err := s.prepareVMI(ctx, m, vmpolicy.Revision(want)); err != nil {
			return err
		}
		if err := s.prepareVolumes(ctx, m); err != nil {
			return err
		}
	}
	return nil
}

// prepareVM pins the identity and removes the dataVolumeTemplates, whose DataVolumes would be deleted with the VM. A
// former member loses its managed-by label, so that the controller waits for consent.
func (s *state) prepareVM(ctx context.Context, m *member, revision string) error {
	claims := vmpolicy.DiskClaims(m.vm)
	return s.change(ctx, m.vm, func(o client.Object) {
		vm := o.(*kubevirtv1.VirtualMachine)
		vm.Spec.Template = m.pinned.Spec.Template.DeepCopy()
		s.mark(&vm.Spec.Template.ObjectMeta, revision)
		metav1.SetMetaDataLabel(&vm.ObjectMeta, markers.Cluster, s.Plane.Name)
		if vm.Labels[markers.ManagedBy] == markers.Product {
			delete(vm.Labels, markers.ManagedBy)
		}
		vm.Spec.DataVolumeTemplates = slices.DeleteFunc(vm.Spec.DataVolumeTemplates, func(t kubevirtv1.DataVolumeTemplateSpec) bool { return slices.Contains(claims, t.Name) })
	})
}

// mark adds the label that the guard and the PDB select, and the revision without which a rollout would begin.
func (s *state) mark(o *metav1.ObjectMeta, revision string) {
	metav1.SetMetaDataLabel(o, markers.Cluster, s.Plane.Name)
	metav1.SetMetaDataAnnotation(o, markers.Revision, revision)
}

func (s *state) prepareVMI(ctx context.Context, m *member, revision string) error {
	if m.vmi == nil {
		return nil
	}
	err := s.change(ctx, m.vmi, func(o client.Object) { s.mark(&o.(*kubevirtv1.VirtualMachineInstance).ObjectMeta, revision) })
	if err != nil {
		return err
	}
	for i := range s.pods.Items {
		pod := &s.pods.Items[i]
		if !isLauncher(pod, m) {
			continue
		}
		if err := s.change(ctx, pod, func(o client.Object) { addLabels(o, map[string]string{markers.Cluster: s.Plane.Name}) }); err != nil {
			return err
		}
	}
	return nil
}

func isLauncher(pod *corev1.Pod, m *member) bool {
	return m.vmi != nil && metav1.IsControlledBy(pod, m.vmi) && !quorum.Finished(pod)
}

// prepareVolumes labels the DataVolumes, and takes them and their claims out of the VM's ownership.
func (s *state) prepareVolumes(ctx context.Context, m *member) error {
	disown := func(o client.Object) {
		o.SetOwnerReferences(slices.DeleteFunc(o.GetOwnerReferences(), func(r metav1.OwnerReference) bool { return r.UID == m.vm.UID }))
	}
	for _, name := range vmpolicy.DiskClaims(m.vm) {
		if err := s.change(ctx, find(s.claims.Items, name), disown); err != nil {
			return err
		}
		volume := find(s.dataVolumes.Items, name)
		if volume == nil {
			continue
		}
		err := s.change(ctx, volume, func(o client.Object) {
			disown(o)
			addLabels(o, labels.Merge(vmpolicy.Labels(s.Plane.Name), labels.Set{markers.Member: m.vm.Name}))
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// consent lets the controller take over the VMs, and a PDB that has the name of its own.
func (s *state) consent(ctx context.Context) error {
	if pdb := find(s.pdbs.Items, s.Plane.Name); pdb != nil {
		if err := s.change(ctx, pdb, func(o client.Object) { addLabels(o, vmpolicy.Labels(s.Plane.Name)) }); err != nil {
			return err
		}
	}
	for _, m := range s.members {
		if !s.isUnadopted(m) {
			continue
		}
		if err := hosting.Annotate(ctx, s.client, m.vm, map[string]string{markers.Adopt: string(s.plane.UID)}); err != nil {
			return err
		}
	}
	return nil
}

func addLabels(o client.Object, added map[string]string) {
	o.SetLabels(labels.Merge(o.GetLabels(), added))
}

// change patches an object unless edit leaves it as it is.
func (s *state) change(ctx context.Context, o client.Object, edit func(client.Object)) error {
	edited := o.DeepCopyObject().(client.Object)
	if edit(edited); equality.Semantic.DeepEqual(o, edited) {
		return nil
	}
	s.changed = true
	if err := hosting.Change(ctx, s.client, o, edit); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to update %s: %w", o.GetName(), err)
	}
	return nil
}
