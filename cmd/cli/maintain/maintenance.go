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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

const noStatusMessage = "waiting for the controller"

// Maintain creates m if it selects nodes. With follow, it waits for m, keeps it current and fails unless it succeeds.
func (c runner) Maintain(ctx context.Context, m *v1alpha1.HostMaintenance, follow bool) error {
	if len(m.Spec.Hosts) > 0 || m.Spec.HostSelector != nil {
		nodes, err := hosting.Nodes(ctx, c.Client)
		if err != nil {
			return err
		}
		cluster := &maintenance.Cluster{Nodes: nodes}
		selected, err := c.create(ctx, m, cluster)
		if err != nil {
			return err
		}
		c.printf("HostMaintenance %s created", m.Name)
		c.printLines("warning: ", slices.Concat(cluster.Others.Warnings, describeWaits(cluster.BarePods, selected)))
	}
	if !follow {
		c.printf("to see its progress: kubevirt-redfish maintain --follow --name %s", m.Name)
		return nil
	}
	err := c.follow(ctx, m, func() bool { return m.Status.Phase.Ended() })
	switch {
	case err != nil && m.ResourceVersion != "" && !apierrors.IsNotFound(err):
		return fmt.Errorf("%w; HostMaintenance %s continues (%s); to stop it: kubevirt-redfish abort %[2]s", stoppedWaiting(ctx, err), m.Name, describeProgress(m.Status))
	case err == nil && m.Status.Phase != v1alpha1.MaintenanceSucceeded:
		return fmt.Errorf("HostMaintenance %s: %s", m.Name, m.Status.Message)
	default:
		return err
	}
}

// create returns the nodes that m selects, in the order that applies to cluster. It adds their bare pods to cluster.
func (c runner) create(ctx context.Context, m *v1alpha1.HostMaintenance, cluster *maintenance.Cluster, options ...client.CreateOption) ([]string, error) {
	selected, err := cluster.Order(&m.Spec)
	if err != nil {
		return nil, err
	}
	c.addBarePods(ctx, cluster, selected, m.Spec.DeleteBarePods)
	if selected, err = cluster.Order(&m.Spec); err != nil { // those pods may block further nodes
		return nil, err
	}
	if m.Name == "" {
		m.GenerateName = "maintenance-"
	}
	return selected, c.Client.Create(ctx, m, options...)
}

func describeProgress(status v1alpha1.HostMaintenanceStatus) string {
	return strings.TrimSpace(status.Progress + " " + cmp.Or(status.Message, noStatusMessage))
}

// stoppedWaiting says why a wait has ended with err.
func stoppedWaiting(ctx context.Context, err error) error {
	if errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return errors.New("timed out")
	}
	if ctx.Err() != nil {
		return errors.New("interrupted")
	}
	return err
}

// follow refreshes m and prints new messages and warnings until isDone.
func (c runner) follow(ctx context.Context, m *v1alpha1.HostMaintenance, isDone func() bool) error {
	report := c.newProgress()
	warned := map[string]bool{}
	firstContact := m.ResourceVersion == ""
	return cmdutil.Wait{Interval: 500 * time.Millisecond, FailFast: firstContact, Report: report}.Until(ctx, func(ctx context.Context) (bool, error) {
		if err := c.refresh(ctx, m); err != nil {
			return false, err
		}
		for _, warning := range m.Status.Warnings {
			if !warned[warning] && !m.Spec.Abort {
				warned[warning] = true
				c.printLines("warning: ", []string{warning})
			}
		}
		report(describeProgress(m.Status))
		return isDone(), nil
	})
}

// refresh leaves m unchanged if it fails.
func (c runner) refresh(ctx context.Context, m *v1alpha1.HostMaintenance) error {
	ctx, cancel := context.WithTimeout(ctx, readTimeout)
	defer cancel()
	var current v1alpha1.HostMaintenance
	err := c.Client.Get(ctx, client.ObjectKeyFromObject(m), &current)
	if err == nil {
		*m = current
	}
	return err
}

// listActive returns the HostMaintenances that are unfinished or have left one of nodes cordoned.
func (c runner) listActive(ctx context.Context, nodes quorum.Nodes) ([]v1alpha1.HostMaintenance, error) {
	var all v1alpha1.HostMaintenanceList
	err := c.Client.List(ctx, &all)
	cordoning := map[string]bool{}
	for _, node := range nodes {
		cordoning[node.Annotations[markers.CordonedBy]] = true
	}
	return slices.DeleteFunc(all.Items, func(m v1alpha1.HostMaintenance) bool { return m.Status.Phase.Ended() && !cordoning[m.Name] }), err
}
