package vmpolicy

import (
	"reflect"
	"slices"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// preferNoEviction is the pod annotation that opts out of the descheduler, whose eviction would restart a member only to
// balance load. KubeVirt copies it from the template to the pod, also while the VM runs.
const preferNoEviction = "descheduler.alpha.kubernetes.io/prefer-no-eviction"

// Defaults are the settings that a member gets unless the user chose others. They are outside the revision and the
// managed fields, so a release can add one without restarting a member. Write them only to a VM that is new, stopped or
// about to restart: KubeVirt's LiveUpdate strategy applies tolerations to a running VMI.
type Defaults struct {
	// PriorityClass is true if [markers.MemberPriorityClass] exists. Pods that name a missing class are rejected.
	PriorityClass bool
	// ClaimVolumes refers to each disk by its claim instead of its DataVolume. Harvester's backups skip any other volume.
	ClaimVolumes bool
}

// Set writes the defaults to spec. want is the member's spec from [Machine], which sets the descheduler opt-out itself.
func (d Defaults) Set(spec, want *kubevirtv1.VirtualMachineInstanceSpec) {
	if want.PriorityClassName == "" && (spec.PriorityClassName == "" || spec.PriorityClassName == markers.MemberPriorityClass) {
		spec.PriorityClassName = ""
		if d.PriorityClass {
			spec.PriorityClassName = markers.MemberPriorityClass
		}
	}
	for _, key := range []string{corev1.TaintNodeNotReady, corev1.TaintNodeUnreachable} {
		spec.Tolerations = tolerateForever(spec.Tolerations, want.Tolerations, key)
	}
	if d.ClaimVolumes {
		referToClaims(spec)
	}
}

// referToClaims leaves media and hotplugged volumes to their owners. KubeVirt still waits for a claim's DataVolume.
func referToClaims(spec *kubevirtv1.VirtualMachineInstanceSpec) {
	for i, v := range spec.Volumes {
		if v.DataVolume != nil && !isRemovable(spec, v.Name) {
			claim := &kubevirtv1.PersistentVolumeClaimVolumeSource{}
			claim.ClaimName = v.DataVolume.Name
			spec.Volumes[i].VolumeSource = kubevirtv1.VolumeSource{PersistentVolumeClaim: claim}
		}
	}
}

// Patch returns the JSON patch that writes the defaults to have, or nil if it has them.
func (d Defaults) Patch(want, have *kubevirtv1.VirtualMachine) []Operation {
	before := &have.Spec.Template.Spec
	after := before.DeepCopy()
	d.Set(after, &want.Spec.Template.Spec)
	var p patch
	if after.PriorityClassName != before.PriorityClassName {
		p.add("/spec/template/spec/priorityClassName", after.PriorityClassName)
	}
	if !reflect.DeepEqual(after.Tolerations, before.Tolerations) {
		p.add("/spec/template/spec/tolerations", after.Tolerations)
	}
	if !reflect.DeepEqual(after.Volumes, before.Volumes) {
		p.add("/spec/template/spec/volumes", after.Volumes)
	}
	if template := have.Spec.Template.ObjectMeta.DeepCopy(); !optsOutOfDescheduler(template) {
		metav1.SetMetaDataAnnotation(template, preferNoEviction, "true")
		p.add("/spec/template/metadata", template)
	}
	return p.guarded(have)
}

// optsOutOfDescheduler ignores the annotation's value, as the descheduler does.
func optsOutOfDescheduler(template *metav1.ObjectMeta) bool {
	return metav1.HasAnnotation(*template, preferNoEviction)
}

// tolerateForever keeps a member on a node with the taint. Its guest may still be running there, and it cannot move
// before the node is fenced. Kubernetes uses the first toleration that matches, so the default yields to any other.
func tolerateForever(have, want []corev1.Toleration, key string) []corev1.Toleration {
	forever := corev1.Toleration{Key: key, Operator: corev1.TolerationOpExists, Effect: corev1.TaintEffectNoExecute}
	custom := slices.ContainsFunc(have, func(t corev1.Toleration) bool {
		return t != forever && (t.Key == key || t.Key == "") && (t.Effect == forever.Effect || t.Effect == "")
	})
	switch {
	case custom && !slices.Contains(want, forever):
		return slices.DeleteFunc(have, func(t corev1.Toleration) bool { return t == forever })
	case custom || slices.Contains(have, forever):
		return have
	default:
		return append(have, forever)
	}
}
