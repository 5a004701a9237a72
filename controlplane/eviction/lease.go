package eviction

import (
	"context"
	"encoding/json"
	"fmt"

	coordinationv1 "k8s.io/api/coordination/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const (
	leaseName = "kubevirt-redfish-evictions"
	// admissionsKey is the annotation on the Lease that holds [quorum.Admissions].
	admissionsKey = markers.Prefix + "admissions"
)

// readAdmissions returns the live Lease, which has no resourceVersion if it does not exist, and its current admissions.
func (g Gate) readAdmissions(ctx context.Context) (*coordinationv1.Lease, quorum.Admissions, error) {
	lease := &coordinationv1.Lease{ObjectMeta: metav1.ObjectMeta{
		Namespace: g.Namespace, Name: leaseName, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
	if err := g.Live.Get(ctx, client.ObjectKeyFromObject(lease), lease); client.IgnoreNotFound(err) != nil {
		return nil, nil, fmt.Errorf("failed to read Lease %s: %w", leaseName, err)
	}
	var admissions quorum.Admissions
	_ = json.Unmarshal([]byte(lease.Annotations[admissionsKey]), &admissions) // a malformed value is replaced
	return lease, admissions.Current(g.Now()), nil
}

func (g Gate) writeAdmissions(ctx context.Context, lease *coordinationv1.Lease, admissions quorum.Admissions) error {
	text, err := json.Marshal(admissions)
	if err != nil {
		return fmt.Errorf("failed to encode admissions: %w", err)
	}
	metav1.SetMetaDataAnnotation(&lease.ObjectMeta, admissionsKey, string(text))
	if lease.ResourceVersion == "" {
		return g.Client.Create(ctx, lease)
	}
	return g.Client.Update(ctx, lease)
}
