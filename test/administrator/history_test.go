package administrator

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/tools/cache"
	watchtools "k8s.io/client-go/tools/watch"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var watchedKinds = []string{kindNode, kindVCP, kindVM, kindVMI, kindPod, kindDataVolume, kindClaim, kindPDB}

// entry is a change of an object, or a note of the administrator that takes effect after the write of that revision.
type entry struct {
	revision revision
	change   *snapshot
	note     func(*observer)
}

// request is a write to a pod, VM or VMI by the product or a drain.
type request struct {
	plane, name string
	// began is a revision that was written before the request. So was known, but early enough for caches to show it.
	began, known revision
	removal      removal
	// timing is for the reader of a violation.
	timing string
	// ended is true once there is a response, and effective if that was a success or announced one.
	ended, effective bool
	// startsDeletion is true for an eviction that got 429 because the controller deletes the pod instead.
	startsDeletion bool
	// unguarded is true if the API server may have given up on the guard.
	unguarded bool
	// isLate is true for an eviction that was carried out after the guard may have stopped counting it.
	isLate bool
	// The observer sets these. landed is when it took a member down. racesOthers is true if it is late, and its PDB was upset meanwhile.
	landed      revision
	racesOthers bool
}

// removal is how a request asks for a pod to go. It is empty for the product's own deletions, and for other objects.
type removal string

const (
	byEviction removal = "evict"
	byDeletion removal = "delete"
)

// cacheLag is how long the product may be unaware of a fault. It counts from when the test's own watch delivered the
// fault, so it grows with the load. It does not apply to the product's own disruptions.
const cacheLag = 500 * time.Millisecond

// arrival is when the watches reached a revision.
type arrival struct {
	at       time.Time
	revision revision
}

// history records a run. Watches lag independently, so the observer gets the entries in the order of their revisions.
type history struct {
	a *administrator
	// planes maps namespaces to control planes.
	planes map[string]string

	mu sync.Mutex
	// deleted holds the objects that the administrator deleted.
	deleted  map[types.UID]bool
	entries  []entry
	requests []request
	arrivals []arrival
	current  objects
	// reached is the last revision from the watch of each kind.
	reached map[string]revision
}

func recordHistory(a *administrator) *history {
	h := &history{a: a, planes: map[string]string{}, deleted: map[types.UID]bool{}, current: objects{}, reached: map[string]revision{}}
	for plane, namespace := range a.namespaces {
		h.planes[namespace] = plane
	}
	for _, kind := range watchedKinds {
		h.watch(kind)
	}
	return h
}

func (h *history) watch(kind string) {
	api := h.a.api(kind, "")
	list, err := api.List(h.a.ctx(), metav1.ListOptions{})
	require.NoError(h.a, err)
	for i := range list.Items {
		h.record(kind, watch.Event{Type: watch.Added, Object: &list.Items[i]})
	}
	watcher, err := watchtools.NewRetryWatcherWithContext(h.a.Context(), list.GetResourceVersion(), &cache.ListWatch{
		WatchFuncWithContext: func(ctx context.Context, o metav1.ListOptions) (watch.Interface, error) { return api.Watch(ctx, o) },
	})
	require.NoError(h.a, err)
	var reader sync.WaitGroup
	h.a.Cleanup(reader.Wait)
	reader.Go(func() {
		for event := range watcher.ResultChan() {
			h.record(kind, event)
		}
	})
}

// refOf returns false for an object in another test's namespace.
func (h *history) refOf(kind string, o *manifest) (ref, bool) {
	plane := h.planes[o.GetNamespace()]
	return ref{kind, plane, o.GetName()}, plane != "" || kind == kindNode
}

func (h *history) record(kind string, event watch.Event) {
	o, ok := event.Object.(*manifest)
	if !ok || event.Type == watch.Error {
		return // catchUp fails if the watch has ended
	}
	r, ok := h.refOf(kind, o)
	if !ok {
		return
	}
	s := newSnapshot(r, o)
	s.gone = event.Type == watch.Deleted
	h.mu.Lock()
	defer h.mu.Unlock()
	h.entries = append(h.entries, entry{revision: s.revision, change: s})
	h.arrivals = append(h.arrivals, arrival{time.Now(), max(s.revision, h.reachedAt(time.Now()))})
	h.reached[kind] = max(h.reached[kind], s.revision)
	h.current.update(s)
}

// reachedAt requires the lock.
func (h *history) reachedAt(t time.Time) revision {
	for _, a := range slices.Backward(h.arrivals) {
		if !a.at.After(t) {
			return a.revision
		}
	}
	return 0
}

// note places a change of the observer's assumptions after all writes so far.
func (h *history) note(apply func(*observer)) {
	now := h.now()
	h.mu.Lock()
	defer h.mu.Unlock()
	h.entries = append(h.entries, entry{revision: now, note: apply})
}

// noteAsWatched is like note, but goes by the watches instead of asking the API server. Any goroutine may call it.
func (h *history) noteAsWatched(apply func(*observer)) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.entries = append(h.entries, entry{revision: h.reachedAt(time.Now()), note: apply})
}

func (h *history) noteDeletion(uid types.UID) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.deleted[uid] = true
}

// settled returns a revision that all watches have had time to reach.
func (h *history) settled() revision { return h.reachedBefore(cacheLag) }

func (h *history) reachedBefore(age time.Duration) revision {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.reachedAt(time.Now().Add(-age))
}

func (h *history) now() revision {
	list, err := h.a.api(kindNamespace, "").List(h.a.ctx(), metav1.ListOptions{Limit: 1})
	require.NoError(h.a, err)
	return revisionOf(list)
}

// webhookTimeout is when the API server stops waiting for the guard and allows the eviction.
const webhookTimeout = 10 * time.Second

// evictionTime is how long an allowed eviction holds back those of other members. After that, only the PDB does.
const evictionTime = 3 * time.Second

// outcome is what the response says about a request.
type outcome int

const (
	failed outcome = iota
	succeeded
	deletionStarted
)

// beginRequest returns the function that records the outcome. decided is when the product began to decide on the request.
func (h *history) beginRequest(namespace, name string, how removal, decided time.Time) func(outcome) {
	h.mu.Lock()
	defer h.mu.Unlock()
	i, now := len(h.requests), time.Now()
	h.requests = append(h.requests, request{
		plane: h.planes[namespace], name: name, removal: how, began: h.reachedAt(now), known: h.reachedAt(decided.Add(-cacheLag)),
	})
	return func(result outcome) {
		h.mu.Lock()
		defer h.mu.Unlock()
		r := &h.requests[i]
		r.ended, r.effective, r.startsDeletion = true, result != failed, result == deletionStarted
		at := func(t time.Time) float64 { return t.Sub(h.a.began).Seconds() }
		r.timing = fmt.Sprintf("decided from %.1fs, sent at %.1fs, answered at %.1fs", at(decided), at(now), at(time.Now()))
		r.unguarded = !r.startsDeletion && time.Since(now) >= webhookTimeout
		r.isLate = how == byEviction && result == succeeded && time.Since(now) >= evictionTime
	}
}

// latest returns nil if the object does not exist. Like all, it may lag.
func (h *history) latest(r ref) *snapshot {
	h.mu.Lock()
	defer h.mu.Unlock()
	return h.current[r]
}

func (h *history) all(kind, plane string) []*snapshot {
	h.mu.Lock()
	defer h.mu.Unlock()
	all := slices.DeleteFunc(slices.Collect(maps.Values(h.current)), func(s *snapshot) bool { return s.kind != kind || s.plane != plane })
	slices.SortFunc(all, func(a, b *snapshot) int { return cmp.Compare(a.name, b.name) })
	return all
}

func (h *history) quietFor() time.Duration {
	h.mu.Lock()
	defer h.mu.Unlock()
	return time.Since(h.arrivals[len(h.arrivals)-1].at)
}

// observe has a new observer read the history up to a revision.
func (h *history) observe(until revision) *observer {
	h.mu.Lock()
	entries := slices.Clone(h.entries)
	o := newObserver(slices.Clone(h.requests), h.deleted)
	h.mu.Unlock()
	if h.a.unmanaged != nil {
		o.planes[west].unmanaged = true
	}
	o.read(slices.DeleteFunc(entries, func(e entry) bool { return e.revision > until }))
	return o
}

func (h *history) installations() (n int) {
	for _, p := range h.observe(never).planes {
		for _, m := range p.members {
			if m.installation != nil {
				n++
			}
		}
	}
	return n
}

// violation returns the first one, or nil. A lagging watch can suggest one, so it looks again at a complete history.
func (h *history) violation() *violation {
	if h.observe(never).violation == nil {
		return nil
	}
	return h.observe(h.catchUp()).violation
}

// catchUp waits until the history is complete up to the present, and returns that revision.
func (h *history) catchUp() revision {
	now := h.now()
	h.mu.Lock()
	requests := len(h.requests)
	h.mu.Unlock()
	for _, kind := range watchedKinds {
		list, err := h.a.api(kind, "").List(h.a.ctx(), metav1.ListOptions{})
		require.NoError(h.a, err)
		harness.Eventually(h.a, func() bool { return h.hasSeen(kind, list.Items, revisionOf(list)) }, "the watch of %s catches up", kind)
	}
	harness.Eventually(h.a, func() bool {
		h.mu.Lock()
		defer h.mu.Unlock()
		return !slices.ContainsFunc(h.requests[:requests], func(r request) bool { return !r.ended })
	}, "the requests end")
	return now
}

// hasSeen reports whether a watch has delivered the changes and deletions that a list shows.
func (h *history) hasSeen(kind string, list []manifest, listed revision) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	exists := map[types.UID]bool{}
	for i := range list {
		exists[list[i].GetUID()] = true
		if _, ours := h.refOf(kind, &list[i]); ours && revisionOf(&list[i]) > h.reached[kind] {
			return false
		}
	}
	for _, s := range h.current {
		if s.kind == kind && s.revision <= listed && !exists[s.uid] {
			return false
		}
	}
	return true
}
