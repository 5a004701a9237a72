package eviction

import (
	"context"
	"encoding/json"
	"fmt"
	"time"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	leaseName = "kubevirt-redfish-evictions"
	// admissionsKey is the annotation on the Lease that holds [quorum.Admissions]. Up to 0.7.0 it had another name and format.
	admissionsKey = markers.Prefix + "allowed-removals"
)

// ledger is the live Lease, which has no resourceVersion if it does not exist, and its current admissions.
type ledger struct {
	lease      *coordinationv1.Lease
	admissions quorum.Admissions
	// readAt precedes the reads of the members. An admission that ends after it may be missing from those.
	readAt time.Time
}

func (g Gate) readLedger(ctx context.Context) (*ledger, error) {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{
		Namespace: g.Namespace, Name: leaseName, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
	if err := g.Live.Get(ctx, client.ObjectKeyFromObject(lease), lease); client.IgnoreNotFound(err) != nil {
		return nil, fmt.Errorf("failed to read Lease %s: %w", leaseName, err)
	}
	var admissions quorum.Admissions
	_ = json.Unmarshal([]byte(lease.Annotations[admissionsKey]), &admissions) // a malformed value is replaced
	now := g.Now()
	return &ledger{lease: lease, admissions: admissions.Current(now), readAt: now}, nil
}

func (g Gate) writeLedger(ctx context.Context, l *ledger) error {
	text, err := json.Marshal(l.admissions)
	if err != nil {
		return fmt.Errorf("failed to encode admissions: %w", err)
	}
	metav1.SetMetaDataAnnotation(&l.lease.ObjectMeta, admissionsKey, string(text))
	if l.lease.ResourceVersion == "" {
		return g.Client.Create(ctx, l.lease)
	}
	return g.Client.Update(ctx, l.lease)
}

// mark sets Evicting on the members whose removal or reset has been allowed, but does not show yet.
func (l *ledger) mark(d Decision, others []*quorum.Group) {
	// The other control planes only decide whose turn it is, and lose no member by this removal.
	for _, other := range others {
		l.admissions.Mark(other, quorum.Eviction, l.readAt)
	}
	l.admissions.Mark(d.Group, d.Removal, l.readAt)
	l.markReset(d)
}
