package list

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// connections is the number of VMs that are read at once.
const connections = 8

// query is one VM's row, or the reason why it has none.
type query struct {
	row
	access *bmcaccess.Access
	err    error
}

func (q *query) failure() error { return fmt.Errorf("VM %s/%s: %w", q.Namespace, q.Name, q.err) }

// ask fails if the server cannot be found. Other errors are in the queries.
func ask(ctx context.Context, finder *bmcaccess.Finder, targets []bmcaccess.Target) ([]*query, error) {
	var queries []*query
	pending := make(chan *query, len(targets))
	for _, t := range targets {
		q := &query{row: row{Namespace: t.VM.Namespace, Name: t.VM.Name}}
		queries = append(queries, q)
		if q.access, q.err = finder.Find(ctx, t); q.err == nil {
			pending <- q
		} else if !errors.Is(q.err, bmcaccess.ErrNoLogin) {
			return nil, q.err
		}
	}
	close(pending)

	// The first VM goes alone, so that a wrong password is not repeated until the account is locked.
	if first, ok := <-pending; ok {
		var r reader
		defer r.close()
		if first.err = r.read(ctx, first); first.access.Login.IsSharedAndRejected(first.err) {
			return nil, first.err
		}
	}
	var running sync.WaitGroup
	for range connections {
		running.Go(func() {
			var r reader
			defer r.close()
			for q := range pending {
				q.err = r.read(ctx, q)
			}
		})
	}
	running.Wait()
	return queries, nil
}

// reader keeps its connection from one VM to the next, because a forwarded one is slow to open.
type reader struct {
	access *bmcaccess.Access
	client *bmc.Client
}

func (r *reader) close() {
	if r.client != nil {
		r.client.CloseIdleConnections()
	}
}

func (r *reader) read(ctx context.Context, q *query) error {
	if r.access == nil || r.access.Login != q.access.Login || r.access.Address.Service != q.access.Address.Service {
		r.close()
		r.access = q.access
		r.client = q.access.NewClient()
	}
	var system struct {
		PowerState string
		Status     struct {
			Health     string
			Conditions []condition
		}
		Boot struct{ BootSourceOverrideEnabled, BootSourceOverrideTarget string }
		Oem  oem.Object[oem.System]
	}
	if err := q.access.ReadSystem(ctx, r.client, &system); err != nil {
		return err
	}
	q.PowerState = cmp.Or(system.PowerState, "Unknown")
	q.BootPending = system.Oem.KubeVirt.Has(risk.BootPending)
	q.Conditions = system.Status.Conditions
	if boot := system.Boot; boot.BootSourceOverrideEnabled == "Once" || boot.BootSourceOverrideEnabled == "Continuous" {
		q.BootOverride = &bootOverride{Target: boot.BootSourceOverrideTarget, Enabled: boot.BootSourceOverrideEnabled}
	}
	q.Health = system.Status.Health
	q.Node = string(system.Oem.KubeVirt.Node)
	q.ControlPlane = string(system.Oem.KubeVirt.ControlPlane)
	q.BMCAddress = q.access.Published
	return r.readMedia(ctx, q)
}

func (r *reader) readMedia(ctx context.Context, q *query) error {
	var drives struct {
		Members []struct {
			ID, Image string
			Inserted  bool
		}
	}
	if err := r.client.GetExpanded(ctx, q.access.Address.Path()+"/VirtualMedia", nil, &drives); err != nil {
		return err
	}
	for _, drive := range drives.Members {
		if drive.Inserted {
			q.Media = append(q.Media, medium{Drive: drive.ID, Image: drive.Image})
		}
	}
	return nil
}
