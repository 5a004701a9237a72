package hosting

import (
	"context"
	"slices"
	"strings"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// Freshness is the content of [markers.TargetHealthLease]: which verdicts of target clusters can be relied on.
type Freshness struct {
	// Renewed is when the leader last confirmed that all verdicts but the stale ones were current.
	Renewed time.Time
	// Duration is how long that holds.
	Duration time.Duration
	// Stale lists control planes as [StaleList] does.
	Stale string
	// Namespaces is where the leader checks targets and updates the status of control planes. The guard, drains and
	// commands all learn the limit from here.
	Namespaces Namespaces
}

const (
	// staleAnnotation holds [Freshness.Stale].
	staleAnnotation = markers.Prefix + "stale"
	// namespacesAnnotation holds [Freshness.Namespaces].
	namespacesAnnotation = NamespacesAnnotation
)

// FreshnessOf decodes a Lease. One that was never renewed has expired.
func FreshnessOf(lease *coordinationv1.Lease) Freshness {
	f := Freshness{Renewed: time.Unix(0, 0), Stale: lease.Annotations[staleAnnotation], Namespaces: Namespaces(lease.Annotations[namespacesAnnotation])}
	if spec := &lease.Spec; spec.RenewTime != nil && spec.LeaseDurationSeconds != nil {
		f.Renewed, f.Duration = spec.RenewTime.Time, time.Duration(*spec.LeaseDurationSeconds)*time.Second
	}
	return f
}

// StoreIn encodes f into a Lease.
func (f Freshness) StoreIn(lease *coordinationv1.Lease) {
	lease.Spec.RenewTime, lease.Spec.LeaseDurationSeconds = new(metav1.NewMicroTime(f.Renewed)), new(int32(f.Duration.Seconds()))
	metav1.SetMetaDataAnnotation(&lease.ObjectMeta, staleAnnotation, f.Stale)
	delete(lease.Annotations, namespacesAnnotation)
	if f.Namespaces != "" {
		lease.Annotations[namespacesAnnotation] = string(f.Namespaces)
	}
}

// Expiry returns when a control plane's verdicts expire. For a stale one that is in the past, even with clock skew.
func (f Freshness) Expiry(plane client.ObjectKey) time.Time {
	if f.Stale != "" {
		for _, entry := range staleEntries {
			if strings.Contains(f.Stale, " "+entry(plane)+" ") {
				return f.Renewed.Add(-f.Duration)
			}
		}
	}
	return f.Renewed.Add(f.Duration)
}

// staleEntries are the ways to list a control plane, most precise first.
var staleEntries = []func(client.ObjectKey) string{
	func(key client.ObjectKey) string { return key.Namespace + "/" + key.Name },
	func(key client.ObjectKey) string { return key.Namespace + "/*" },
	func(client.ObjectKey) string { return "*" },
}

// maxStaleBytes holds 1,000 of the longest names, in half the space that annotations may take.
const maxStaleBytes = 128 << 10

// StaleList returns the sorted NAMESPACE/NAME of the control planes, each between spaces. If that is too long it lists
// whole namespaces, or else all control planes.
func StaleList(planes []client.ObjectKey) (list string) {
	if len(planes) == 0 {
		return ""
	}
	for _, entry := range staleEntries {
		entries := make([]string, len(planes))
		for i, plane := range planes {
			entries[i] = entry(plane)
		}
		slices.Sort(entries)
		if list = " " + strings.Join(slices.Compact(entries), " ") + " "; len(list) <= maxStaleBytes {
			break
		}
	}
	return list
}

// FreshnessChanged passes the Lease updates that make verdicts stale or current, and drops plain renewals.
var FreshnessChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	old := FreshnessOf(e.ObjectOld.(*coordinationv1.Lease))
	current := FreshnessOf(e.ObjectNew.(*coordinationv1.Lease))
	return old.Stale != current.Stale || old.Namespaces != current.Namespaces || time.Since(old.Renewed) >= old.Duration
}}

// readFreshness finds no Lease if it may not list them.
func readFreshness(ctx context.Context, r client.Reader) (HealthLeases, error) {
	leases, err := ReadHealthLeases(ctx, r)
	if apierrors.IsForbidden(err) {
		return nil, nil
	}
	return leases, err
}

// expiryOf returns the zero time if there is no Lease. Of several, the earliest expiry counts.
func expiryOf(leases HealthLeases, plane client.ObjectKey) (earliest time.Time) {
	for i := range leases {
		if t := FreshnessOf(&leases[i]).Expiry(plane); earliest.IsZero() || t.Before(earliest) {
			earliest = t
		}
	}
	return earliest
}
