package preflight

import (
	"context"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
)

// checkController returns nothing unless the controller seems to be stopped. It only warns, because one that runs without
// leader election has no Lease.
func (p *Prober) checkController(ctx context.Context) preflight.Report {
	if !maintenance.Leaderless(ctx, p.Client, time.Now()) {
		return nil
	}
	return preflight.Report{preflight.Warning.Because("No controller holds the leader Lease. Unless one runs with --leader-elect=false, no member is created.").
		WithFix("run kubevirt-redfish doctor, which says why the controller does not run")}
}
