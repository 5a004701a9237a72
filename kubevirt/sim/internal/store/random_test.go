package store_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	testingclock "k8s.io/utils/clock/testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

const (
	rounds  = 10
	writers = 4
	// operations per writer. It is low enough that no watcher can fall behind the history.
	operations = 400
	names      = 20
)

// Concurrent writers create, update and delete ConfigMaps and dependent Secrets while both kinds are watched. For a
// longer run: go test -race -run RandomWrites -count 100.
func TestRandomWritesKeepAPIInvariants(t *testing.T) {
	tier.Soak(t)
	seeds := rand.New(rand.NewPCG(tier.Seed(t), 0))
	for range rounds {
		seed := seeds.Uint64()
		s := store.New(testingclock.NewFakePassiveClock(time.Unix(1_800_000_000, 0)))
		stop := make(chan struct{})
		var owners, dependents []store.Event
		var watching, writing sync.WaitGroup
		watching.Go(func() { owners = collectEvents(t, s, resource.ConfigMaps, stop) })
		watching.Go(func() { dependents = collectEvents(t, s, resource.Secrets, stop) })
		for n := range writers {
			writing.Go(func() { writer{s, rand.New(rand.NewPCG(seed, uint64(n))), n}.run(t) })
		}
		writing.Wait()
		close(stop)
		watching.Wait()
		checkReplay(t, owners, s.List(resource.ConfigMaps).Objects)
		checkReplay(t, dependents, s.List(resource.Secrets).Objects)
		checkFinalizers(t, owners)
		checkFinalizers(t, dependents)
		checkOwners(t, owners, dependents)
	}
}

// collectEvents returns all events of a kind up to the moment stop is closed.
func collectEvents(t *testing.T, s *store.Store, kind *resource.Type, stop <-chan struct{}) (all []store.Event) {
	t.Helper()
	for seen, stopped := uint64(0), false; ; {
		events, upTo, changed, err := s.Changes(kind, seen)
		if err != nil {
			t.Errorf("fell behind: %v", err)
			return all
		}
		all, seen = append(all, events...), upTo
		if stopped {
			return all
		}
		select {
		case <-changed:
		case <-stop:
			stopped = true
		}
	}
}

// checkReplay checks that revisions increase and that replaying the events yields the final list.
func checkReplay(t *testing.T, events []store.Event, list []*store.Object) {
	t.Helper()
	got, want, last := map[store.Key]string{}, map[store.Key]string{}, uint64(0)
	for _, e := range events {
		require.Greater(t, e.Revision, last)
		last = e.Revision
		require.Equal(t, got[e.Object.Key()] == "", e.Type == watch.Added, "%s of %v", e.Type, e.Object.Key())
		got[e.Object.Key()] = string(e.Object.JSON)
		if e.Type == watch.Deleted {
			delete(got, e.Object.Key())
		}
	}
	for _, o := range list {
		want[o.Key()] = string(o.JSON)
	}
	require.Equal(t, want, got)
}

// checkFinalizers checks that finalizers, and only finalizers, block removal, and that no deletion is undone.
func checkFinalizers(t *testing.T, events []store.Event) {
	t.Helper()
	terminating := 0
	for _, e := range events {
		if e.Type == watch.Deleted {
			require.NotNil(t, e.Object.Meta.DeletionTimestamp)
			require.Empty(t, e.Object.Meta.Finalizers)
		}
		if e.Previous != nil && e.Previous.Meta.DeletionTimestamp != nil {
			terminating++
			require.NotEmpty(t, e.Previous.Meta.Finalizers)
			require.Equal(t, e.Previous.Meta.DeletionTimestamp, e.Object.Meta.DeletionTimestamp)
		}
	}
	require.Positive(t, terminating)
}

// checkOwners checks that a dependent is deleted exactly when its last owner is, or on creation if all owners are
// missing. The simulator has no background collector, so a dependent that is orphaned by one owner after the others
// were deleted is exempt.
func checkOwners(t *testing.T, owners, dependents []store.Event) {
	t.Helper()
	deletedAt := map[types.UID]uint64{}
	for _, e := range owners {
		if e.Type == watch.Deleted {
			deletedAt[e.Object.Meta.UID] = e.Revision
		}
	}
	lastOwnerDeletion := func(m *metav1.ObjectMeta) (last uint64, all bool) {
		for _, owner := range m.OwnerReferences {
			if deletedAt[owner.UID] == 0 {
				return 0, false
			}
			last = max(last, deletedAt[owner.UID])
		}
		return last, len(m.OwnerReferences) > 0
	}
	remaining, ownerRemovedAt := map[types.UID]*metav1.ObjectMeta{}, map[types.UID]uint64{}
	for _, e := range dependents {
		m := e.Object.Meta
		switch {
		case e.Type == watch.Added:
			ownerRemovedAt[m.UID] = 0
		case len(m.OwnerReferences) < len(e.Previous.Meta.OwnerReferences):
			ownerRemovedAt[m.UID] = e.Revision
		}
		remaining[m.UID] = m
		if m.DeletionTimestamp != nil {
			last, all := lastOwnerDeletion(m)
			require.True(t, all && last < e.Revision, "%s was deleted before its owners", m.Name)
			delete(remaining, m.UID)
		}
	}
	require.Less(t, len(remaining), len(ownerRemovedAt), "nothing was deleted with its owners")
	for uid, m := range remaining {
		last, all := lastOwnerDeletion(m)
		require.False(t, all && ownerRemovedAt[uid] < last, "%s was not deleted with its owners", m.Name)
	}
}

// writer performs random operations. Conflicts with other writers are expected.
type writer struct {
	store  *store.Store
	random *rand.Rand
	number int
}

func (w writer) run(t *testing.T) {
	t.Helper()
	for i := range operations {
		if err := w.operate(i); err != nil && !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) && !apierrors.IsAlreadyExists(err) {
			t.Errorf("unexpected: %v", err)
		}
	}
}

func (w writer) operate(i int) error {
	o, err := w.store.Get(resource.ConfigMaps, store.Key{Namespace: "n", Name: fmt.Sprint("c", w.random.IntN(names))})
	if err != nil {
		return w.create(resource.ConfigMaps, fmt.Sprint("c", w.random.IntN(names)))
	}
	switch w.random.IntN(6) {
	case 0:
		policy := metav1.DeletePropagationBackground
		if w.random.IntN(4) == 0 {
			policy = metav1.DeletePropagationOrphan
		}
		_, _, err = w.store.Delete(o.Type, o.Key(), metav1.DeleteOptions{PropagationPolicy: &policy})
		return err
	case 1, 2:
		owners := []*store.Object{o}
		if all := w.store.List(o.Type).Objects; w.random.IntN(3) == 0 && len(all) > 0 && all[0] != o {
			owners = append(owners, all[0])
		}
		return w.create(resource.Secrets, fmt.Sprintf("s%d-%d", w.number, i), owners...)
	case 3:
		if all := w.store.List(resource.Secrets).Objects; len(all) > 0 {
			return w.update(all[w.random.IntN(len(all))], i)
		}
	}
	return w.update(o, i)
}

func (w writer) create(t *resource.Type, name string, owners ...*store.Object) error {
	d := &store.Draft{Meta: metav1.ObjectMeta{Namespace: "n", Name: name}, Fields: map[string]json.RawMessage{}}
	if w.random.IntN(4) == 0 {
		d.Meta.Finalizers = []string{"x.io/hold"}
	}
	for _, o := range owners {
		d.Meta.OwnerReferences = append(d.Meta.OwnerReferences,
			metav1.OwnerReference{APIVersion: o.Type.APIVersion(), Kind: o.Type.Kind, Name: o.Meta.Name, UID: o.Meta.UID})
	}
	_, err := w.store.Create(t, d, store.Options{})
	return err
}

// update changes an object's data and, if it is terminating, removes its finalizers.
func (w writer) update(o *store.Object, i int) error {
	d := o.Draft()
	d.Fields["data"] = fmt.Appendf(nil, `{"i":"%d"}`, i)
	if o.Meta.DeletionTimestamp != nil {
		d.Meta.Finalizers = nil
	}
	_, err := w.store.Update(o, d, store.Options{})
	return err
}
