package vcp

import (
	"context"
	"slices"

	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/predicate"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// requestsChanged drops the many updates of a HostMaintenance that change no control plane's status.
var requestsChanged = predicate.Funcs{UpdateFunc: func(e event.UpdateEvent) bool {
	before := maintenance.Requests(*e.ObjectOld.(*v1alpha1.HostMaintenance))
	after := maintenance.Requests(*e.ObjectNew.(*v1alpha1.HostMaintenance))
	return !slices.Equal(before, after)
}}

// readWaits finds the drains and maintenances that the control plane holds up.
func (s health) readWaits(ctx context.Context) ([]maintenance.Wait, error) {
	var all v1alpha1.HostMaintenanceList
	if err := s.Client.List(ctx, &all, client.UnsafeDisableDeepCopy); err != nil {
		return nil, err
	}
	return maintenance.Waits(s.Group, s.Nodes, maintenance.Requests(all.Items...)), nil
}
