package maintain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

const noStatusMessage = "waiting for the controller"

// abortTimeout is how long the controller may take to respond to an abort. It allows for a change of leader.
const abortTimeout = 30 * time.Second

// Maintain creates m if it selects nodes. With follow, it waits for m and fails unless m succeeds.
func (c Console) Maintain(ctx context.Context, m *v1alpha1.HostMaintenance, follow bool) error {
	if len(m.Spec.Hosts) > 0 || m.Spec.HostSelector != nil {
		if err := c.create(ctx, m); err != nil {
			return err
		}
		c.printf("HostMaintenance %s created", m.Name)
	}
	if !follow {
		c.printf("to see its progress: kubevirt-redfish maintain --follow --name %s", m.Name)
		return nil
	}
	status, err := c.follow(ctx, m.Name, func(m *v1alpha1.HostMaintenance) bool { return m.Status.Phase.Ended() })
	if ctx.Err() != nil {
		return fmt.Errorf("HostMaintenance %s continues; to stop it: kubevirt-redfish abort %[1]s", m.Name)
	}
	if err == nil && status.Phase != v1alpha1.MaintenanceSucceeded {
		return fmt.Errorf("HostMaintenance %s: %s", m.Name, status.Message)
	}
	return err
}

func (c Console) create(ctx context.Context, m *v1alpha1.HostMaintenance) error {
	nodes, err := hosting.Hosts(ctx, c.Client)
	if err != nil {
		return err
	}
	if _, err := (&maintenance.Cluster{Hosts: nodes}).Selected(&m.Spec); err != nil {
		return err
	}
	if m.Name == "" {
		m.GenerateName = "maintenance-"
	}
	return c.Client.Create(ctx, m)
}

// follow prints new messages and warnings until isDone. It polls instead of watching, to survive API servers that go
// down with their nodes.
func (c Console) follow(ctx context.Context, name string, isDone func(*v1alpha1.HostMaintenance) bool) (status v1alpha1.HostMaintenanceStatus, err error) {
	var last string
	warned := map[string]bool{}
	err = wait.PollUntilContextCancel(ctx, 500*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		var m v1alpha1.HostMaintenance
		err := c.Client.Get(ctx, client.ObjectKey{Name: name}, &m)
		status = m.Status
		line := strings.TrimSpace(status.Progress + " " + cmp.Or(status.Message, noStatusMessage))
		if err != nil {
			if last == "" || ctx.Err() != nil || apierrors.IsNotFound(err) || apierrors.IsUnauthorized(err) {
				return false, err
			}
			line = "API server unavailable; retrying"
		}
		for _, text := range status.Warnings {
			if !warned[text] && !m.Spec.Abort {
				warned[text] = true
				c.printf("warning: %s", text)
			}
		}
		if line != last {
			last = line
			c.printf("%s %s", c.Now().Format(time.TimeOnly), line)
		}
		return isDone(&m), nil
	})
	return status, err
}

// Release releases the held node. If host is set, it must name that node.
func (c Console) Release(ctx context.Context, host string) error {
	active, err := c.listActive(ctx, nil)
	if err != nil {
		return err
	}
	for i := range active {
		h := maintenance.Current(&active[i])
		if h == nil || h.Step != v1alpha1.HostHolding {
			continue
		}
		if host != "" && host != h.Name {
			return fmt.Errorf("the held node is %s, not %s", h.Name, host)
		}
		if err := hosting.Annotate(ctx, c.Client, &active[i], map[string]string{markers.Release: h.Name}); err != nil {
			return err
		}
		c.printf("node %s released", h.Name)
		return nil
	}
	return errors.New("no node is held (see kubevirt-redfish status)")
}

// Abort aborts the named HostMaintenance, by default the only active one, and waits until its node is uncordoned.
func (c Console) Abort(ctx context.Context, name string) (err error) {
	m := &v1alpha1.HostMaintenance{}
	if m.Name = name; name == "" {
		if m.Name, err = c.findOnlyActive(ctx); err != nil {
			return err
		}
	}
	if err := c.Client.Patch(ctx, m, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"abort":true}}`))); err != nil {
		return err
	}
	c.printf("HostMaintenance %s: abort requested", m.Name)
	deadline := c.Now().Add(abortTimeout)
	status, err := c.follow(ctx, m.Name, func(current *v1alpha1.HostMaintenance) bool {
		return isAbortDone(current.Status) || current.Status.ObservedGeneration < m.Generation && c.Now().After(deadline)
	})
	switch {
	case ctx.Err() != nil:
		return fmt.Errorf("the abort of HostMaintenance %s is recorded, and the controller will complete it", m.Name)
	case err == nil && !isAbortDone(status):
		return c.unansweredAbort(ctx, m.Name)
	default:
		return err
	}
}

func isAbortDone(status v1alpha1.HostMaintenanceStatus) bool {
	return status.Phase == v1alpha1.MaintenanceAborted || status.Phase == v1alpha1.MaintenanceSucceeded
}

// unansweredAbort returns an error that says how to undo the maintenance without a controller.
func (c Console) unansweredAbort(ctx context.Context, name string) error {
	lines := []string{fmt.Sprintf("the abort of HostMaintenance %s is recorded, but no controller responded within %s; it completes when one runs", name, abortTimeout)}
	nodes, err := hosting.Hosts(ctx, c.Client)
	for _, node := range nodes {
		if node.Annotations[markers.CordonedBy] == name {
			lines = append(lines, "to uncordon the node now: kubectl uncordon "+node.Name)
		}
		if node.Annotations[maintenance.ExcludedBy] == name {
			lines = append(lines, "to allow its remediation now: kubectl label node "+node.Name+" "+maintenance.RemediationLabel+"-")
		}
	}
	return errors.Join(errors.New(strings.Join(lines, "\n")), err)
}

func (c Console) findOnlyActive(ctx context.Context) (string, error) {
	nodes, err := hosting.Hosts(ctx, c.Client)
	if err != nil {
		return "", err
	}
	active, err := c.listActive(ctx, nodes)
	var names []string
	for _, m := range active {
		names = append(names, m.Name)
	}
	switch {
	case err != nil:
		return "", err
	case len(names) == 0:
		return "", errors.New("no active HostMaintenance")
	case len(names) > 1:
		return "", fmt.Errorf("several HostMaintenances are active; name one of %s", strings.Join(names, ", "))
	default:
		return names[0], nil
	}
}

// listActive returns the HostMaintenances that are unfinished or have left one of nodes cordoned.
func (c Console) listActive(ctx context.Context, nodes quorum.Hosts) ([]v1alpha1.HostMaintenance, error) {
	var all v1alpha1.HostMaintenanceList
	err := c.Client.List(ctx, &all)
	cordoning := map[string]bool{}
	for _, node := range nodes {
		cordoning[node.Annotations[markers.CordonedBy]] = true
	}
	return slices.DeleteFunc(all.Items, func(m v1alpha1.HostMaintenance) bool { return m.Status.Phase.Ended() && !cordoning[m.Name] }), err
}
