package list

import (
	"context"
	"errors"
	"fmt"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// query is one VM's row, or the reason why it has none.
type query struct {
	row
	err error
}

func (q *query) failure() error { return fmt.Errorf("VM %s/%s: %w", q.Namespace, q.Name, q.err) }

// ask fails if the server cannot be found, or rejects the login for all VMs. Other errors are in the queries.
func ask(ctx context.Context, finder *bmcaccess.Finder, targets []bmcaccess.Target) ([]*query, error) {
	var queries, reachable []*query
	var accesses []*bmcaccess.Access
	finder.Prepare(ctx, targets)
	for _, t := range targets {
		access, err := finder.Find(ctx, t)
		if err != nil && !errors.Is(err, bmcaccess.ErrNoLogin) {
			return nil, err
		}
		q := &query{row: row{Namespace: t.VM.Namespace, Name: t.VM.Name}, err: err}
		queries = append(queries, q)
		if err == nil {
			q.BMCAddress = access.Published
			reachable, accesses = append(reachable, q), append(accesses, access)
		}
	}
	summaries, err := bmcaccess.ListSummaries(ctx, accesses)
	if err != nil {
		return nil, err
	}
	for i, q := range reachable {
		q.fill(&summaries[i])
	}
	return queries, nil
}

func (q *query) fill(system *bmcaccess.Summary) {
	q.err = system.Err
	q.PowerState = system.Power()
	q.BootPending = system.Oem.KubeVirt.Has(risk.BootPending)
	q.Conditions = system.Status.Conditions
	if boot := system.Boot; boot.BootSourceOverrideEnabled == "Once" || boot.BootSourceOverrideEnabled == "Continuous" {
		q.BootOverride = &bootOverride{Target: boot.BootSourceOverrideTarget, Enabled: boot.BootSourceOverrideEnabled}
	}
	q.Health = system.Status.Health
	q.Node = string(system.Oem.KubeVirt.Node)
	q.ControlPlane = string(system.Oem.KubeVirt.ControlPlane)
	for _, drive := range system.VirtualMedia.Members {
		if drive.Inserted {
			q.Media = append(q.Media, medium{Drive: drive.ID, Image: drive.Image})
		}
	}
}
