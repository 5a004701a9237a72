package members

import (
	"context"
	"fmt"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// ClaimNames returns the claims that [Member.ReadDisks] reads.
func (m *Member) ClaimNames(plane *v1alpha1.VirtualizedControlPlane) []string {
	return (&member.Objects{Name: m.Name, Plane: plane, VM: m.VM}).ClaimNames()
}

// ReadDisks sets Data from the VM and its claims, because the status is out of date while the controller is down. plane
// is nil for a VM that is no member.
func (m *Member) ReadDisks(ctx context.Context, c client.Reader, plane *v1alpha1.VirtualizedControlPlane) error {
	o := &member.Objects{Name: m.Name, Plane: plane, VM: m.VM, Claims: map[string]*corev1.PersistentVolumeClaim{}}
	for _, name := range m.ClaimNames(plane) {
		var claim corev1.PersistentVolumeClaim
		err := c.Get(ctx, client.ObjectKey{Namespace: m.VM.Namespace, Name: name}, &claim)
		if apierrors.IsForbidden(err) {
			o.Claims = nil
			break
		}
		if client.IgnoreNotFound(err) != nil {
			return fmt.Errorf("failed to read PersistentVolumeClaim %s: %w", name, err)
		}
		if err == nil {
			o.Claims[name] = &claim
		}
	}
	m.Claims = o.Claims
	evidence := member.Assess(o, time.Now())
	m.Data = evidence.Data
	m.DataReason = evidence.DataReason
	return nil
}
