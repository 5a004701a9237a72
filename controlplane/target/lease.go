package target

import (
	"context"
	"fmt"
	"sync"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	// leaseDuration outlasts a leader election and the new leader's first polls.
	leaseDuration = 2 * time.Minute
	renewInterval = 20 * time.Second
	// syncInterval is how soon a change of the stale control planes is written.
	syncInterval = time.Second
	// maxPollDelay is how late a poll may be, as when many targets of its namespace time out.
	maxPollDelay = time.Minute
)

// deadlines holds, for each control plane with a target, when its stored verdicts become stale.
type deadlines struct {
	mu  sync.Mutex
	all map[client.ObjectKey]deadline
	// renewIfEmpty keeps the Lease in existence without any target, for the limit to namespaces that it publishes.
	renewIfEmpty bool
}

type deadline struct {
	time time.Time
	// inherited is true until this leader has polled the control plane.
	inherited bool
}

func (d *deadlines) set(plane client.ObjectKey, t time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.all[plane] = deadline{time: t}
}

func (d *deadlines) forget(plane client.ObjectKey) {
	d.mu.Lock()
	defer d.mu.Unlock()
	delete(d.all, plane)
}

// inherit gives the control planes that were not polled yet what is left of the previous leader's Lease. It reads the
// cache under the lock, so that it cannot bring back a forgotten one.
func (d *deadlines) inherit(ctx context.Context, cache client.Reader, previous hosting.Freshness) error {
	d.mu.Lock()
	defer d.mu.Unlock()
	groups, _, err := hosting.Groups(ctx, cache, previous.Renewed)
	for _, g := range groups {
		plane := client.ObjectKey{Namespace: g.Namespace, Name: g.Name}
		if _, polled := d.all[plane]; g.Target != nil && !polled {
			d.all[plane] = deadline{time: previous.Expiry(plane).Add(-renewInterval), inherited: true}
		}
	}
	return err
}

// check returns the stale control planes, and whether the Lease should be renewed. It must not be while it covers an
// inherited verdict, or leaders that keep crashing would keep that verdict current for ever.
func (d *deadlines) check(now time.Time) (stale []client.ObjectKey, renew bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	renew = len(d.all) > 0 || d.renewIfEmpty
	for plane, deadline := range d.all {
		if !now.Before(deadline.time) {
			stale = append(stale, plane)
		} else if deadline.inherited {
			renew = false
		}
	}
	return stale, renew
}

// leaseWriter publishes the deadlines in [markers.TargetHealthLease]. It writes nothing while no target is configured,
// unless the controller is limited to some namespaces.
type leaseWriter struct {
	*reconciler
	namespace string
	// lease is nil until it has been read, and after a failed write.
	lease     *coordinationv1.Lease
	inherited bool
}

// Start implements [manager.Runnable]. It runs on the leader only.
func (w *leaseWriter) Start(ctx context.Context) error {
	ticker := time.NewTicker(syncInterval)
	defer ticker.Stop()
	for failing := false; ; {
		err := w.sync(ctx)
		if err != nil && !failing && ctx.Err() == nil {
			w.logger.Warn("failed to renew the target health Lease", "err", err)
		}
		failing = err != nil
		select {
		case <-ticker.C:
		case <-ctx.Done():
			return nil
		}
	}
}

// sync writes the Lease if it is due for renewal or the stale control planes have changed.
func (w *leaseWriter) sync(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, renewInterval)
	defer cancel()
	if err := w.load(ctx); err != nil {
		return err
	}
	now, have := w.now(), hosting.FreshnessOf(w.lease)
	stale, renew := w.deadlines.check(now)
	want := have
	want.Stale = hosting.StaleList(stale)
	want.Namespaces = w.namespaces
	if renew && now.Sub(have.Renewed).Abs() >= renewInterval {
		want.Renewed, want.Duration = now, leaseDuration
	}
	if want == have {
		return nil
	}
	return w.store(ctx, want)
}

// load reads the Lease if necessary. Without one, verdicts have not expired so far and get a full duration.
func (w *leaseWriter) load(ctx context.Context) error {
	if w.lease != nil {
		return nil
	}
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{Namespace: w.namespace, Name: markers.TargetHealthLease}}
	if err := w.live.Get(ctx, client.ObjectKeyFromObject(lease), lease); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to read Lease: %w", err)
	}
	if !w.inherited {
		previous := hosting.FreshnessOf(lease)
		if lease.ResourceVersion == "" {
			previous = hosting.Freshness{Renewed: w.now(), Duration: leaseDuration}
		}
		if err := w.deadlines.inherit(ctx, w.client, previous); err != nil {
			return err
		}
	}
	w.lease, w.inherited = lease, true
	return nil
}

func (w *leaseWriter) store(ctx context.Context, f hosting.Freshness) (err error) {
	if w.lease.ResourceVersion == "" {
		f.Renewed, f.Duration = w.now(), leaseDuration
		f.StoreIn(w.lease)
		err = w.client.Create(ctx, w.lease)
	} else {
		f.StoreIn(w.lease)
		err = w.client.Update(ctx, w.lease)
	}
	if err != nil {
		w.lease = nil
		return fmt.Errorf("failed to write Lease: %w", err)
	}
	return nil
}
