package preflight

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/healthlease"
)

// checkController returns nothing unless the controller seems to be stopped, or that is hidden. One that runs without leader
// election has no Lease, but every controller serves the eviction guard. So the check fails only if that does not answer either.
func (p *Prober) checkController(ctx context.Context) preflight.Report {
	if _, err := healthlease.Read(ctx, p.Client); apierrors.IsForbidden(err) {
		return preflight.Report{preflight.NotChecked.Because("It is unknown whether the controller runs: permission to list Leases is denied.").
			WithFix("after you apply the control plane, check that it gets the condition " + v1alpha1.Provisioned)}
	}
	if !maintenance.Leaderless(ctx, p.Client, time.Now()) {
		return nil
	}
	const fix = "run kubevirt-redfish doctor, which says why the controller does not run"
	if errors.Is(guard.Probe(ctx, p.Client), guard.ErrUnreachable) {
		return preflight.Report{preflight.Failed.Because("No controller holds the leader Lease or serves the eviction guard, so no member is created.").WithFix(fix)}
	}
	return preflight.Report{preflight.Warning.Because("No controller holds the leader Lease. Unless one runs with --leader-elect=false, no member is created.").WithFix(fix)}
}
