package preflight

import (
	"context"
	"sync"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

const (
	// snapshotTTL is how long control planes share one snapshot.
	snapshotTTL = 30 * time.Second
	// pauseFactor makes the pause after a snapshot so many times as long as reading it took. Specs that change one after the
	// other thus share the next one in a large cluster, and need not wait in a small one.
	pauseFactor = 4
)

// snapshot holds the facts that the controller's checks share. It serves only the specs that were stored before it was begun.
type snapshot struct {
	// done is closed once the fields below are set.
	done chan struct{}
	// generations has the control planes that could be checked when it was begun.
	generations map[planeID]int64
	cluster     *cluster
	err         error
	// pausesUntil is when the next snapshot may be begun.
	expires, pausesUntil time.Time

	// namespaces maps a name to a func() (*namespace, error) that reads it once.
	namespaces sync.Map
}

type planeID struct {
	key client.ObjectKey
	uid types.UID
}

func idOf(plane *v1alpha1.VirtualizedControlPlane) planeID {
	return planeID{client.ObjectKeyFromObject(plane), plane.UID}
}

// snapshotFor returns a snapshot that is newer than the spec, or else how long to wait for one. Its error is shared too.
func (r *reconciler) snapshotFor(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) (*snapshot, time.Duration, error) {
	for {
		last := r.snapshot.Load()
		if last != nil {
			select {
			case <-last.done:
			case <-ctx.Done():
				return nil, 0, ctx.Err()
			}
			now := r.now()
			if generation, found := last.generations[idOf(plane)]; found && generation >= plane.Generation && now.Before(last.expires) {
				return last, 0, last.err
			}
			if now.Before(last.pausesUntil) {
				return nil, last.pausesUntil.Sub(now), nil
			}
		}
		if next := (&snapshot{done: make(chan struct{})}); r.snapshot.CompareAndSwap(last, next) {
			r.fill(ctx, next)
			time.AfterFunc(snapshotTTL, func() { r.snapshot.CompareAndSwap(next, nil) }) // it is large, and checks are rare
			return next, 0, next.err
		}
	}
}

func (r *reconciler) fill(ctx context.Context, s *snapshot) {
	defer close(s.done)
	begun := r.now()
	var planes v1alpha1.VirtualizedControlPlaneList
	if s.err = r.cached.List(ctx, &planes, client.UnsafeDisableDeepCopy); s.err != nil {
		return
	}
	generations := map[planeID]int64{}
	for i := range planes.Items {
		if plane := &planes.Items[i]; !isBeingAdopted(plane) {
			generations[idOf(plane)] = plane.Generation
		}
	}
	if s.cluster, s.err = readCluster(ctx, r.live); s.err == nil {
		s.cluster.addPlanes(planes.Items)
	}
	now := r.now()
	s.generations, s.expires = generations, now.Add(snapshotTTL)
	s.pausesUntil = now.Add(min(pauseFactor*now.Sub(begun), snapshotTTL))
}

// namespace reads it when the first of its control planes is checked, and again after a failure.
func (s *snapshot) namespace(ctx context.Context, live client.Reader, name string) (*namespace, error) {
	read, _ := s.namespaces.LoadOrStore(name, sync.OnceValues(func() (*namespace, error) { return readNamespace(ctx, live, name) }))
	n, err := read.(func() (*namespace, error))()
	if err != nil {
		s.namespaces.Delete(name)
	}
	return n, err
}
