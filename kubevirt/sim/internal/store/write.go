package store

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/rand"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
)

const conflictText = "the object has been modified; please apply your changes to the latest version and try again"

// Options configures a write.
type Options struct {
	// DryRun returns the result without storing it.
	DryRun bool
	// AllowMissingOwner skips garbage collection of a new object whose owner will be created next.
	AllowMissingOwner bool
	// CreatedAt backdates a new object, unless it is zero.
	CreatedAt time.Time
}

// Create stores a new object and honours generateName. It keeps a preset UID, so objects that refer to each other need
// only one write each. An object whose owners are all missing is garbage collected immediately.
func (s *Store) Create(t *resource.Type, d *Draft, opts Options) (*Object, error) {
	if d.Meta.Name == "" && d.Meta.GenerateName != "" {
		d.Meta.Name = d.Meta.GenerateName + rand.String(5)
	}
	if d.Meta.UID == "" {
		d.Meta.UID = uuid.NewUUID()
	}
	d.Meta.CreationTimestamp = s.now()
	if !opts.CreatedAt.IsZero() {
		d.Meta.CreationTimestamp = metav1.NewTime(opts.CreatedAt).Rfc3339Copy()
	}
	d.Meta.DeletionTimestamp, d.Meta.DeletionGracePeriodSeconds = nil, nil
	d.Meta.Generation = 1
	s.mu.Lock()
	o, err := s.create(t, d, opts)
	if err != nil || opts.DryRun || opts.AllowMissingOwner || !s.hasOnlyMissingOwners(o) {
		s.mu.Unlock()
		return o, err
	}
	last, err := s.delete(t, o.Key(), metav1.DeleteOptions{})
	s.mu.Unlock()
	if err == nil && isGone(last) {
		err = s.collectGarbage(last)
	}
	return o, err
}

func (s *Store) create(t *resource.Type, d *Draft, opts Options) (*Object, error) {
	key := Key{d.Meta.Namespace, d.Meta.Name}
	if s.kinds[t].objects[key] != nil {
		return nil, apierrors.NewAlreadyExists(t.GroupResource(), key.Name)
	}
	o, err := d.object(t, s.revision+1)
	if err != nil || opts.DryRun {
		return o, err
	}
	s.put(watch.Added, o, nil)
	return o, nil
}

// Update replaces base, or returns a conflict if base is outdated. An unchanged draft is a no-op. Removing the last
// finalizer of a terminating object removes the object.
func (s *Store) Update(base *Object, d *Draft, opts Options) (*Object, error) {
	s.mu.Lock()
	o, err := s.update(base, d, opts)
	if err != nil || opts.DryRun {
		s.mu.Unlock()
		return o, err
	}
	last := o
	if !isGone(o) && s.hasOnlyMissingOwners(o) && !s.hasOnlyMissingOwners(base) {
		last, err = s.delete(o.Type, o.Key(), metav1.DeleteOptions{})
	}
	s.mu.Unlock()
	if err == nil && isGone(last) {
		err = s.collectGarbage(last)
	}
	return o, err
}

func (s *Store) update(base *Object, d *Draft, opts Options) (*Object, error) {
	t, key := base.Type, base.Key()
	if err := s.checkUnchanged(base); err != nil {
		return nil, err
	}
	keepSystemFields(&d.Meta, base.Meta)
	same, err := d.sameSpec(base)
	if err != nil {
		return nil, err
	}
	if !same {
		d.Meta.Generation++
	}
	d.Meta.ResourceVersion = base.Meta.ResourceVersion
	if b, err := d.encode(t); err != nil || sameObject(b, base.JSON) {
		return base, err
	}
	o, err := d.object(t, s.revision+1)
	if err != nil || opts.DryRun {
		return o, err
	}
	if isGone(o) {
		s.drop(key, o)
		return o, nil
	}
	s.put(watch.Modified, o, base)
	return o, nil
}

func (s *Store) checkUnchanged(base *Object) error {
	t, key := base.Type, base.Key()
	switch cur := s.kinds[t].objects[key]; {
	case cur == nil:
		return apierrors.NewNotFound(t.GroupResource(), key.Name)
	case cur != base:
		return apierrors.NewConflict(t.GroupResource(), key.Name, errors.New(conflictText))
	}
	return nil
}

// CheckVersion returns a conflict if resourceVersion is set and outdated.
func CheckVersion(o *Object, resourceVersion string) error {
	if resourceVersion == "" || resourceVersion == o.Meta.ResourceVersion {
		return nil
	}
	return apierrors.NewConflict(o.Type.GroupResource(), o.Meta.Name, errors.New(conflictText))
}

func isGone(o *Object) bool {
	return o.Meta.DeletionTimestamp != nil && len(o.Meta.Finalizers) == 0 &&
		(o.Meta.DeletionGracePeriodSeconds == nil || *o.Meta.DeletionGracePeriodSeconds == 0)
}

func keepSystemFields(m, old *metav1.ObjectMeta) {
	m.Name, m.Namespace, m.UID = old.Name, old.Namespace, old.UID
	m.CreationTimestamp, m.Generation = old.CreationTimestamp, old.Generation
	if m.DeletionTimestamp == nil || old.DeletionTimestamp != nil {
		m.DeletionTimestamp, m.DeletionGracePeriodSeconds = old.DeletionTimestamp, old.DeletionGracePeriodSeconds
	}
}

// sameSpec compares everything but metadata and, where it is a subresource, status.
func (d *Draft) sameSpec(base *Object) (bool, error) {
	old := splitFields(base.JSON)
	for _, fields := range []map[string]json.RawMessage{d.Fields, old} {
		for name := range fields {
			if name == "status" && base.Type.Status {
				continue
			}
			if same, err := sameJSON(d.Fields[name], old[name]); err != nil || !same {
				return false, err
			}
		}
	}
	return true, nil
}

// sameObject reports whether two compact objects are equal, in any order of their fields. The lengths spare
// most writes the decoding.
func sameObject(a, b []byte) bool {
	if len(a) != len(b) {
		return false
	}
	same, err := sameJSON(a, b)
	return err == nil && same
}

func sameJSON(a, b json.RawMessage) (bool, error) {
	if bytes.Equal(a, b) {
		return true, nil
	}
	if len(a) == 0 || len(b) == 0 {
		return false, nil
	}
	var va, vb any
	if err := json.Unmarshal(a, &va); err != nil {
		return false, fmt.Errorf("failed to decode field: %w", err)
	}
	if err := json.Unmarshal(b, &vb); err != nil {
		return false, fmt.Errorf("failed to decode field: %w", err)
	}
	return reflect.DeepEqual(va, vb), nil
}

// put stores an object at the next revision. The caller holds s.mu.
func (s *Store) put(eventType watch.EventType, o, previous *Object) {
	k := s.kinds[o.Type]
	s.revision = o.revision
	k.objects[o.Key()] = o
	if previous != nil {
		s.unindexOwners(previous)
	}
	for _, owner := range o.Meta.OwnerReferences {
		if s.dependents[owner.UID] == nil {
			s.dependents[owner.UID] = map[ref]struct{}{}
		}
		s.dependents[owner.UID][ref{o.Type, o.Key()}] = struct{}{}
	}
	k.history.add(Event{Type: eventType, Object: o, Previous: previous, Revision: o.revision})
}

// drop removes an object whose final version is last. The caller holds s.mu.
func (s *Store) drop(key Key, last *Object) {
	k := s.kinds[last.Type]
	previous := k.objects[key]
	s.revision = last.revision
	delete(k.objects, key)
	s.unindexOwners(previous)
	k.history.add(Event{Type: watch.Deleted, Object: last, Previous: previous, Revision: last.revision})
}

func (s *Store) unindexOwners(o *Object) {
	for _, owner := range o.Meta.OwnerReferences {
		delete(s.dependents[owner.UID], ref{o.Type, o.Key()})
		if len(s.dependents[owner.UID]) == 0 {
			delete(s.dependents, owner.UID)
		}
	}
}

func (s *Store) now() metav1.Time { return metav1.NewTime(s.Now()).Rfc3339Copy() }

// FormatRevision formats a revision as a resourceVersion.
func FormatRevision(r uint64) string { return strconv.FormatUint(r, 10) }

func uidOf(p *metav1.Preconditions) types.UID {
	if p == nil || p.UID == nil {
		return ""
	}
	return *p.UID
}
