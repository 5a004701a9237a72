package virt

import (
	"encoding/json"
	"fmt"
	"strings"
	"time"

	appsv1 "k8s.io/api/apps/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

const matcherRetryInterval = time.Second

// matcher is a VM's reference to an instance type or preference.
type matcher struct {
	name, kind          string
	cluster, namespaced *resource.Type
	notFoundReason      string
	ref                 func(*kubevirtv1.VirtualMachineStatus) **kubevirtv1.InstancetypeStatusRef
}

func instanceTypeOf(vm *vmObject) *matcher {
	m := vm.Spec.Instancetype
	if m == nil {
		return nil
	}
	return &matcher{m.Name, m.Kind, resource.ClusterInstanceTypes, resource.InstanceTypes, "FailedFindInstancetype",
		func(s *kubevirtv1.VirtualMachineStatus) **kubevirtv1.InstancetypeStatusRef { return &s.InstancetypeRef }}
}

func preferenceOf(vm *vmObject) *matcher {
	m := vm.Spec.Preference
	if m == nil {
		return nil
	}
	return &matcher{m.Name, m.Kind, resource.ClusterPreferences, resource.Preferences, "FailedFindPreference",
		func(s *kubevirtv1.VirtualMachineStatus) **kubevirtv1.InstancetypeStatusRef { return &s.PreferenceRef }}
}

// resource returns the type and key of the referenced object. The default is the cluster-scoped kind.
func (m *matcher) resource(vm *vmObject) (*resource.Type, store.Key) {
	if strings.EqualFold(m.kind, m.namespaced.Kind) {
		return m.namespaced, store.Key{Namespace: vm.Namespace, Name: m.name}
	}
	return m.cluster, store.Key{Name: m.name}
}

// resolveMatcher decodes the referenced object, from the VM's ControllerRevision if there is one.
func (v *Virt) resolveMatcher(vm *vmObject, m *matcher, into any) error {
	if ref := *m.ref(&vm.Status); ref != nil && ref.Name == m.name && ref.ControllerRevisionRef != nil {
		key := store.Key{Namespace: vm.Namespace, Name: ref.ControllerRevisionRef.Name}
		if revision, _, err := load[appsv1.ControllerRevision](v.Store, resource.ControllerRevisions, key); err != nil || revision != nil {
			if err == nil {
				err = json.Unmarshal(revision.Data.Raw, into)
			}
			return err
		}
	}
	t, key := m.resource(vm)
	o, err := v.Store.Get(t, key)
	if err != nil {
		return fmt.Errorf("%s.%s %q not found", t.Plural, t.Group, m.name)
	}
	return o.Into(into)
}

// conditionError carries the reason for the VM's Failure condition.
type conditionError struct {
	error
	reason string
}

// ensureMatcherRevisions snapshots a VM's instance type and preference, so that later edits do not affect the VM.
func (v *Virt) ensureMatcherRevisions(vm *vmObject) error {
	for _, m := range []*matcher{instanceTypeOf(vm), preferenceOf(vm)} {
		if m == nil {
			continue
		}
		if ref := *m.ref(&vm.Status); ref != nil && ref.Name == m.name {
			continue
		}
		if err := v.createMatcherRevision(vm, m); err != nil {
			return err
		}
	}
	return nil
}

func (v *Virt) createMatcherRevision(vm *vmObject, m *matcher) error {
	t, key := m.resource(vm)
	o, err := v.Store.Get(t, key)
	if err != nil {
		v.enqueueAfter(resource.VirtualMachines, keyOf(vm), matcherRetryInterval)
		return conditionError{fmt.Errorf("%s.%s %q not found", t.Plural, t.Group, m.name), m.notFoundReason}
	}
	name := fmt.Sprintf("%s-%s-%s-%s-%d", vm.Name, m.name, t.Version, o.Meta.UID, o.Meta.Generation)
	err = create(v.Store, resource.ControllerRevisions, &appsv1.ControllerRevision{
		ObjectMeta: metav1.ObjectMeta{Name: name, Namespace: vm.Namespace,
			OwnerReferences: []metav1.OwnerReference{*metav1.NewControllerRef(vm, kubevirtv1.VirtualMachineGroupVersionKind)}},
		Data: runtime.RawExtension{Raw: o.JSON},
	})
	if err != nil && !apierrors.IsAlreadyExists(err) {
		return err
	}
	ref := &kubevirtv1.InstancetypeStatusRef{Name: m.name, Kind: t.Singular, ControllerRevisionRef: &kubevirtv1.ControllerRevisionRef{Name: name}}
	*m.ref(&vm.Status) = ref
	_, err = update(v.Store, resource.VirtualMachines, keyOf(vm), status, func(vm *vmObject) error {
		*m.ref(&vm.Status) = ref
		return nil
	})
	return err
}
