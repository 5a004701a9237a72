package preflight

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/guard"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// CheckController is for commands. It returns nothing unless the controller seems to be stopped, or that is hidden.
// One that runs without leader election has no Lease, but every controller serves the eviction guard. So the check fails
// only if that does not answer either.
func CheckController(ctx context.Context, c client.Client) (report Report) {
	report.Add("controller", checkLeader(ctx, c)...)
	return report
}

func checkLeader(ctx context.Context, c client.Client) Report {
	if _, err := hosting.ReadHealthLeases(ctx, c); apierrors.IsForbidden(err) {
		return Report{denied("It is unknown whether the controller runs: permission to list Leases is denied.").
			WithFix("after you apply the control plane, check that it gets the condition " + v1alpha1.Provisioned)}
	}
	if !maintenance.Leaderless(ctx, c, time.Now()) {
		return nil
	}
	const fix = "run kubevirt-redfish doctor, which says why the controller does not run"
	if errors.Is(guard.Probe(ctx, c), guard.ErrUnreachable) {
		return Report{Failed.Because("No controller holds the leader Lease or serves the eviction guard, so no member is created.").WithFix(fix)}
	}
	return Report{doubtful("No controller holds the leader Lease. Unless one runs with --leader-elect=false, no member is created.").WithFix(fix)}
}
