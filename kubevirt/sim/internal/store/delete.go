package store

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
)

const defaultPodGrace = 30 // seconds

// Delete removes an object, or marks it as terminating if it has finalizers or a grace period. It returns the object's
// last version and whether it was removed.
func (s *Store) Delete(t *resource.Type, key Key, opts metav1.DeleteOptions) (*Object, bool, error) {
	s.mu.Lock()
	o, err := s.delete(t, key, opts)
	s.mu.Unlock()
	if err != nil {
		return nil, false, err
	}
	switch {
	case len(opts.DryRun) > 0:
	case isGone(o):
		err = s.collectGarbage(o)
	case slices.Contains(o.Meta.Finalizers, metav1.FinalizerDeleteDependents):
		err = s.deleteDependents(o.Meta.UID)
	}
	return o, isGone(o), err
}

func (s *Store) delete(t *resource.Type, key Key, opts metav1.DeleteOptions) (*Object, error) {
	cur := s.kinds[t].objects[key]
	if cur == nil {
		return nil, apierrors.NewNotFound(t.GroupResource(), key.Name)
	}
	if err := checkPreconditions(cur, opts.Preconditions); err != nil {
		return nil, err
	}
	d := cur.Draft()
	if !s.markDeleted(t, &d.Meta, opts.GracePeriodSeconds) {
		return cur, nil
	}
	if opts.PropagationPolicy != nil && *opts.PropagationPolicy == metav1.DeletePropagationForeground && len(s.dependents[cur.Meta.UID]) > 0 {
		d.Meta.Finalizers = append(d.Meta.Finalizers, metav1.FinalizerDeleteDependents)
	}
	if t == resource.Namespaces {
		d.Fields["status"] = json.RawMessage(`{"phase":"Terminating"}`)
	}
	last, err := d.object(t, s.revision+1)
	if err != nil || len(opts.DryRun) > 0 {
		return last, err
	}
	if opts.PropagationPolicy != nil && *opts.PropagationPolicy == metav1.DeletePropagationOrphan {
		if err := s.orphanDependents(cur.Meta.UID); err != nil {
			return nil, err
		}
		last, err = d.object(t, s.revision+1)
		if err != nil {
			return nil, err
		}
	}
	if isGone(last) {
		s.drop(key, last)
	} else {
		s.put(watch.Modified, last, cur)
	}
	return last, nil
}

// markDeleted sets the deletion fields and reports whether they changed. A repeated deletion can only shorten the grace
// period.
func (s *Store) markDeleted(t *resource.Type, m *metav1.ObjectMeta, grace *int64) bool {
	seconds := int64(0)
	if t.GracefulDelete {
		seconds = defaultPodGrace
		if grace != nil {
			seconds = max(*grace, 0)
		}
	}
	if m.DeletionTimestamp != nil && m.DeletionGracePeriodSeconds != nil && *m.DeletionGracePeriodSeconds <= seconds {
		return false
	}
	end := metav1.NewTime(s.clock.Now().Add(time.Duration(seconds) * time.Second)).Rfc3339Copy()
	m.DeletionTimestamp, m.DeletionGracePeriodSeconds = &end, &seconds
	m.Generation++
	return true
}

func checkPreconditions(o *Object, p *metav1.Preconditions) error {
	kind := schema.GroupResource{Group: o.Type.Group, Resource: o.Type.Kind} // these errors name the kind
	if uid := uidOf(p); uid != "" && uid != o.Meta.UID {
		return apierrors.NewConflict(kind, o.Meta.Name, fmt.Errorf(
			"the UID in the precondition (%s) does not match the UID in record (%s). The object might have been deleted and then recreated", uid, o.Meta.UID))
	}
	if p != nil && p.ResourceVersion != nil && *p.ResourceVersion != o.Meta.ResourceVersion {
		return apierrors.NewConflict(kind, o.Meta.Name, fmt.Errorf(
			"the ResourceVersion in the precondition (%s) does not match the ResourceVersion in record (%s). The object might have been modified", *p.ResourceVersion, o.Meta.ResourceVersion))
	}
	return nil
}

// collectGarbage runs the garbage collector after o has been removed.
func (s *Store) collectGarbage(o *Object) error {
	if err := s.deleteDependents(o.Meta.UID); err != nil {
		return err
	}
	return s.unblockOwners(o)
}

// deleteDependents deletes the dependents of a removed or foreground-deleted owner. Dependents with other owners only
// lose the owner reference.
func (s *Store) deleteDependents(owner types.UID) error {
	s.mu.Lock()
	var refs, shared []ref
	for r := range s.dependents[owner] {
		if s.isSoleOwner(s.kinds[r.kind].objects[r.key], owner) {
			refs = append(refs, r)
		} else {
			shared = append(shared, r)
		}
	}
	err := s.removeOwnerRefs(shared, owner)
	s.mu.Unlock()
	for _, r := range refs {
		if _, _, deleteErr := s.Delete(r.kind, r.key, metav1.DeleteOptions{}); deleteErr != nil && !apierrors.IsNotFound(deleteErr) {
			err = errors.Join(err, fmt.Errorf("failed to delete dependents of %s: %w", owner, deleteErr))
		}
	}
	return err
}

// unblockOwners completes the foreground deletion of owners whose last dependent was o.
func (s *Store) unblockOwners(o *Object) error {
	for _, r := range o.Meta.OwnerReferences {
		s.mu.RLock()
		owner := s.owner(r, o.Meta.Namespace)
		waiting := owner != nil && slices.Contains(owner.Meta.Finalizers, metav1.FinalizerDeleteDependents) && len(s.dependents[r.UID]) == 0
		s.mu.RUnlock()
		if !waiting {
			continue
		}
		d := owner.Draft()
		d.Meta.Finalizers = slices.DeleteFunc(d.Meta.Finalizers, func(f string) bool { return f == metav1.FinalizerDeleteDependents })
		if _, err := s.Update(owner, d, Options{}); apierrors.IsConflict(err) {
			return s.unblockOwners(o) // retry with the current owner
		} else if err != nil && !apierrors.IsNotFound(err) {
			return err
		}
	}
	return nil
}

// hasOnlyMissingOwners reports whether o has owner references and all of them dangle. The caller holds s.mu.
func (s *Store) hasOnlyMissingOwners(o *Object) bool {
	return len(o.Meta.OwnerReferences) > 0 && s.isSoleOwner(o, "")
}

// isSoleOwner reports whether o has no other existing owner. The caller holds s.mu.
func (s *Store) isSoleOwner(o *Object, owner types.UID) bool {
	return !slices.ContainsFunc(o.Meta.OwnerReferences, func(r metav1.OwnerReference) bool {
		return r.UID != owner && s.ownerExists(r, o.Meta.Namespace)
	})
}

// ownerExists assumes that owners of unknown kinds exist.
func (s *Store) ownerExists(r metav1.OwnerReference, namespace string) bool {
	return resource.LookupKind(r.APIVersion, r.Kind) == nil || s.owner(r, namespace) != nil
}

// owner returns the referenced object, or nil. The caller holds s.mu.
func (s *Store) owner(r metav1.OwnerReference, namespace string) *Object {
	t := resource.LookupKind(r.APIVersion, r.Kind)
	if t == nil {
		return nil
	}
	key := Key{namespace, r.Name}
	if t.ClusterScoped {
		key.Namespace = ""
	}
	if o := s.kinds[t].objects[key]; o != nil && o.Meta.UID == r.UID {
		return o
	}
	return nil
}

// orphanDependents removes all references to an owner. The caller holds s.mu.
func (s *Store) orphanDependents(owner types.UID) error {
	return s.removeOwnerRefs(slices.Collect(maps.Keys(s.dependents[owner])), owner)
}

// removeOwnerRefs removes an owner from the given objects. The caller holds s.mu.
func (s *Store) removeOwnerRefs(refs []ref, owner types.UID) error {
	for _, r := range refs {
		base := s.kinds[r.kind].objects[r.key]
		d := base.Draft()
		d.Meta.OwnerReferences = slices.DeleteFunc(d.Meta.OwnerReferences, func(o metav1.OwnerReference) bool { return o.UID == owner })
		if _, err := s.update(base, d, Options{}); err != nil {
			return err
		}
	}
	return nil
}
