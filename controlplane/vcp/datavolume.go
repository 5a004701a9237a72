package vcp

import (
	"cmp"
	"context"
	"slices"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func (p *pass) readVolumes(ctx context.Context) error {
	var list cdiv1.DataVolumeList
	err := p.Client.List(ctx, &list, client.InNamespace(p.Plane.Namespace), client.MatchingLabels(vmpolicy.Labels(p.Plane.Name)), client.UnsafeDisableDeepCopy)
	p.volumes = slices.DeleteFunc(list.Items, func(v cdiv1.DataVolume) bool { return v.Labels[markers.Member] == "" })
	slices.SortFunc(p.volumes, func(a, b cdiv1.DataVolume) int { return cmp.Compare(a.Name, b.Name) })
	return err
}

// makeVolumes makes the disks that a member lacks. Somebody else's of the same name is an error: an installer would wipe it.
func (p *pass) makeVolumes(ctx context.Context, member string) error {
	for _, want := range vmpolicy.DataVolumes(p.Plane, indexOf(member)) {
		if slices.ContainsFunc(p.volumes, func(v cdiv1.DataVolume) bool { return v.Name == want.Name }) || replaced(p.group.Member(member), want) {
			continue
		}
		var there cdiv1.DataVolume
		switch err := p.Live.Get(ctx, client.ObjectKeyFromObject(want), &there); {
		case apierrors.IsNotFound(err):
			if err := p.makeVolume(ctx, want); err != nil {
				return err
			}
		case err != nil:
			return err
		case !p.mine(&there):
			return nameTaken("DataVolume", want.Name)
		}
	}
	return nil
}

// replaced reports whether somebody has given the member's disk another volume than ours.
func replaced(m *quorum.Member, ours *cdiv1.DataVolume) bool {
	return m.VM != nil && slices.ContainsFunc(m.VM.Spec.Template.Spec.Volumes, func(v kubevirtv1.Volume) bool {
		return vmpolicy.VolumeName(m.Name, v.Name) == ours.Name && (v.DataVolume == nil || v.DataVolume.Name != ours.Name)
	})
}

func (p *pass) makeVolume(ctx context.Context, want *cdiv1.DataVolume) error {
	switch err := p.Client.Get(ctx, client.ObjectKeyFromObject(want), &corev1.PersistentVolumeClaim{}); {
	case err == nil:
		return problem{"NameTaken", "there is a PersistentVolumeClaim " + want.Name + " without its DataVolume"}
	case !apierrors.IsNotFound(err):
		return err
	}
	return p.Client.Create(ctx, want)
}

// keepVolumes makes anew the disks that somebody has deleted, and applies the deletion policy after scaling down.
func (p *pass) keepVolumes(ctx context.Context) (err error) {
	for _, m := range p.group.Members {
		if p.wanted[m.Name] != nil && p.Controls(m) {
			err = cmp.Or(err, p.makeVolumes(ctx, m.Name))
		}
	}
	return cmp.Or(err, p.deleteVolumes(ctx, func(member string) bool { return !quorum.Declared(p.Plane, member) }))
}

// deleteVolumes deletes, where the policy says so, the disks of those unwanted members of which the API server has no VM.
func (p *pass) deleteVolumes(ctx context.Context, unwanted func(member string) bool) error {
	if p.Plane.Spec.DeletionPolicy != v1alpha1.DeleteDisks {
		return nil
	}
	for i := range p.volumes {
		v := &p.volumes[i]
		name := v.Labels[markers.Member]
		if m := p.group.Member(name); v.DeletionTimestamp != nil || !unwanted(name) || m != nil && m.VM != nil {
			continue
		}
		err := p.Live.Get(ctx, client.ObjectKey{Namespace: v.Namespace, Name: name}, &kubevirtv1.VirtualMachine{})
		if apierrors.IsNotFound(err) {
			if err = p.confirm(ctx); err == nil {
				err = hosting.Delete(ctx, p.Client, v)
			}
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// unusableVolume says which disk a member could not start with; empty when there is none.
func (p *pass) unusableVolume() string {
	usable := []cdiv1.DataVolumePhase{cdiv1.Succeeded, cdiv1.WaitForFirstConsumer, cdiv1.PendingPopulation}
	for _, v := range p.volumes {
		if p.wanted[v.Labels[markers.Member]] == nil || slices.Contains(usable, v.Status.Phase) {
			continue
		}
		text := "DataVolume " + v.Name + " is not ready"
		for _, c := range v.Status.Conditions {
			if c.Type == cdiv1.DataVolumeBound && c.Status != corev1.ConditionTrue && c.Message != "" {
				return text + ": " + c.Message
			}
		}
		return text
	}
	return ""
}
