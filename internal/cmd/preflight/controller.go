package preflight

import (
	"context"
	"errors"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// checkController returns nothing unless the controller seems to be stopped. One that runs without leader election has
// no Lease, but every controller serves the eviction guard. So the check fails only if that does not answer either.
func (p *Prober) checkController(ctx context.Context) preflight.Report {
	if !maintenance.Leaderless(ctx, p.Client, time.Now()) {
		return nil
	}
	const fix = "run kubevirt-redfish doctor, which says why the controller does not run"
	if errors.Is(guard.Probe(ctx, p.Client), guard.ErrUnreachable) {
		return preflight.Report{preflight.Failed.Because("No controller holds the leader Lease or serves the eviction guard, so no member is created.").WithFix(fix)}
	}
	return preflight.Report{preflight.Warning.Because("No controller holds the leader Lease. Unless one runs with --leader-elect=false, no member is created.").WithFix(fix)}
}
