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

// unseen is said of a HostMaintenance without a status.
const unseen = "waits for the controller"

// Maintain makes the HostMaintenance, unless it has a name and no hosts. Following it fails unless it ends with all hosts done.
func (c Console) Maintain(ctx context.Context, m *v1alpha1.HostMaintenance, follow bool) error {
	if len(m.Spec.Hosts) > 0 || m.Spec.HostSelector != nil {
		if err := c.create(ctx, m); err != nil {
			return err
		}
		c.say("HostMaintenance %s is made", m.Name)
	}
	if !follow {
		c.say("to see its progress: kubevirt-redfish maintain --follow --name %s", m.Name)
		return nil
	}
	end, err := c.follow(ctx, m.Name, func(m *v1alpha1.HostMaintenance) bool { return m.Status.Phase.Ended() })
	if err == nil && end.Phase != v1alpha1.MaintenanceSucceeded {
		return fmt.Errorf("HostMaintenance %s: %s", m.Name, end.Message)
	}
	return err
}

func (c Console) create(ctx context.Context, m *v1alpha1.HostMaintenance) error {
	hosts, err := hosting.Hosts(ctx, c.Client)
	if err != nil {
		return err
	}
	if _, err := (&maintenance.Cluster{Hosts: hosts}).Selected(&m.Spec); err != nil {
		return err
	}
	if m.Name == "" {
		m.GenerateName = "maintenance-"
	}
	return c.Client.Create(ctx, m)
}

// follow writes each new message and warning until it is over. It asks again and again rather than watch, and so outlasts
// API servers that go down with their hosts.
func (c Console) follow(ctx context.Context, name string, over func(*v1alpha1.HostMaintenance) bool) (status v1alpha1.HostMaintenanceStatus, err error) {
	var last string
	warned := map[string]bool{}
	err = wait.PollUntilContextCancel(ctx, 500*time.Millisecond, true, func(ctx context.Context) (bool, error) {
		var m v1alpha1.HostMaintenance
		err := c.Client.Get(ctx, client.ObjectKey{Name: name}, &m)
		status = m.Status
		line := strings.TrimSpace(status.Progress + " " + cmp.Or(status.Message, unseen))
		if err != nil {
			if last == "" || ctx.Err() != nil || apierrors.IsNotFound(err) || apierrors.IsUnauthorized(err) {
				return false, err
			}
			line = "the cluster does not answer"
		}
		for _, text := range status.Warnings {
			if !warned[text] && !m.Spec.Abort {
				warned[text] = true
				c.say("warning: %s", text)
			}
		}
		if line != last {
			last = line
			c.say("%s %s", c.Now().Format(time.TimeOnly), line)
		}
		return over(&m), nil
	})
	if ctx.Err() != nil {
		err = fmt.Errorf("HostMaintenance %s goes on; to end it: kubevirt-redfish abort %[1]s", name)
	}
	return status, err
}

// Release ends the hold of the host; with an empty name that of the one that is held.
func (c Console) Release(ctx context.Context, host string) error {
	open, err := c.open(ctx, nil)
	if err != nil {
		return err
	}
	for i := range open {
		h := maintenance.Current(&open[i])
		if h == nil || h.Step != v1alpha1.HostHolding {
			continue
		}
		if host != "" && host != h.Name {
			return fmt.Errorf("the host that is held is %s, not %s", h.Name, host)
		}
		if err := hosting.Annotate(ctx, c.Client, &open[i], map[string]string{markers.Release: h.Name}); err != nil {
			return err
		}
		c.say("%s is released", h.Name)
		return nil
	}
	return errors.New("no host is held now (see kubevirt-redfish status)")
}

// Abort ends the HostMaintenance, with an empty name the only one that is not over, and waits until its cordon is gone.
func (c Console) Abort(ctx context.Context, name string) (err error) {
	m := &v1alpha1.HostMaintenance{}
	if m.Name = name; name == "" {
		if m.Name, err = c.only(ctx); err != nil {
			return err
		}
	}
	if err := c.Client.Patch(ctx, m, client.RawPatch(types.MergePatchType, []byte(`{"spec":{"abort":true}}`))); err != nil {
		return err
	}
	c.say("HostMaintenance %s is told to abort", m.Name)
	_, err = c.follow(ctx, m.Name, func(m *v1alpha1.HostMaintenance) bool {
		return m.Status.Phase == v1alpha1.MaintenanceAborted || m.Status.Phase == v1alpha1.MaintenanceSucceeded
	})
	return err
}

func (c Console) only(ctx context.Context) (string, error) {
	hosts, err := hosting.Hosts(ctx, c.Client)
	if err != nil {
		return "", err
	}
	open, err := c.open(ctx, hosts)
	var names []string
	for _, m := range open {
		names = append(names, m.Name)
	}
	switch {
	case err != nil:
		return "", err
	case len(names) == 0:
		return "", errors.New("no maintenance runs")
	case len(names) > 1:
		return "", fmt.Errorf("name one of %s", strings.Join(names, ", "))
	default:
		return names[0], nil
	}
}

// open are those that have not ended, or have left one of the hosts cordoned.
func (c Console) open(ctx context.Context, hosts quorum.Hosts) ([]v1alpha1.HostMaintenance, error) {
	var all v1alpha1.HostMaintenanceList
	err := c.Client.List(ctx, &all)
	cordoning := map[string]bool{}
	for _, node := range hosts {
		cordoning[node.Annotations[markers.CordonedBy]] = true
	}
	return slices.DeleteFunc(all.Items, func(m v1alpha1.HostMaintenance) bool { return m.Status.Phase.Ended() && !cordoning[m.Name] }), err
}
