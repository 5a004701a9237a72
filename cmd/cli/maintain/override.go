package maintain

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Override stores o on the node, with the caller's name, in place of any earlier override. Each of its control planes
// must have a member on the node.
func (c runner) Override(ctx context.Context, node string, o quorum.Override) error {
	cluster, err := c.readCluster(ctx, []string{node})
	if err != nil {
		return err
	}
	for _, name := range o.ControlPlanes {
		if !slices.ContainsFunc(cluster.Groups, func(g *quorum.Group) bool { return g.String() == name && len(g.On(node)) > 0 }) {
			return fmt.Errorf("no member of %q runs on %s; %s", name, node, namingAdvice)
		}
	}
	if err := c.sign(ctx, &o); err != nil {
		return err
	}
	if err := hosting.Annotate(ctx, c.Client, cluster.Nodes[node], map[string]string{markers.Override: record.Encode(o)}); err != nil {
		return err
	}
	c.printLines("warning: ", c.describeConsequences(ctx, cluster, &o, node))
	c.printf("%s", describeOverride(node, &o))
	return nil
}

const namingAdvice = "`kubevirt-redfish status` lists control planes as NAMESPACE/NAME"

// sign adds the caller's name to o.
func (c runner) sign(ctx context.Context, o *quorum.Override) error {
	var review authenticationv1.SelfSubjectReview
	if err := c.Client.Create(ctx, &review); err != nil {
		return fmt.Errorf("failed to determine your user name: %w", err)
	}
	o.User, o.Until = review.Status.UserInfo.Username, o.Until.UTC().Truncate(time.Second)
	return nil
}

// OverrideControlPlanes stores o on every node, in place of any earlier one for the same control planes.
func (c runner) OverrideControlPlanes(ctx context.Context, o quorum.Override) error {
	cluster, err := c.readCluster(ctx, nil)
	if err != nil {
		return err
	}
	o.OneAtATime = true
	for _, name := range o.ControlPlanes {
		if !slices.ContainsFunc(cluster.Groups, func(g *quorum.Group) bool { return g.String() == name }) {
			return fmt.Errorf("control plane %q not found; %s", name, namingAdvice)
		}
	}
	if err := c.sign(ctx, &o); err != nil {
		return err
	}
	if err := c.replaceOnAllNodes(ctx, o.ControlPlanes, &o); err != nil {
		return err
	}
	c.printLines("warning: ", c.describeConsequences(ctx, cluster, &o, ""))
	c.printf("%s", describeControlPlaneOverride(&o))
	return nil
}

// RemoveControlPlaneOverrides ends the overrides for all nodes that name these control planes, even if those are gone.
func (c runner) RemoveControlPlaneOverrides(ctx context.Context, planes []string) error {
	hosts, err := hosting.Nodes(ctx, c.Client)
	if err != nil {
		return err
	}
	var overridden []string
	for _, node := range hosts {
		for _, o := range quorum.ControlPlaneOverridesOf(node, c.Now()) {
			overridden = append(overridden, o.ControlPlanes...)
		}
	}
	if err := c.replaceOnAllNodes(ctx, planes, nil); err != nil {
		return err
	}
	for _, name := range planes {
		if slices.Contains(overridden, name) {
			c.printf("removed the override of %s for all nodes", name)
		} else {
			c.printf("%s has no override for all nodes", name)
		}
	}
	return c.warnOfOverrides(ctx)
}

// replaceOnAllNodes takes the control planes out of each node's list, and adds next unless it is nil. Other administrators
// may edit the same lists, so it starts again after a conflict. Nodes that are done cost no call.
func (c runner) replaceOnAllNodes(ctx context.Context, planes []string, next *quorum.Override) error {
	return apiretry.OnError(conflictRetry, apierrors.IsConflict, func() error {
		hosts, err := hosting.Nodes(ctx, c.Client)
		if err != nil {
			return err
		}
		var conflict error
		for _, node := range hosts {
			err := c.writeOverrides(ctx, node, replaceOverrides(quorum.ControlPlaneOverridesOf(node, c.Now()), planes, next))
			if apierrors.IsConflict(err) {
				conflict = err
			} else if client.IgnoreNotFound(err) != nil {
				return fmt.Errorf("failed to annotate node %s; run the command again: %w", node.Name, err)
			}
		}
		return conflict
	})
}

var conflictRetry = wait.Backoff{Steps: 10, Duration: 50 * time.Millisecond, Jitter: 0.5}

func replaceOverrides(all []*quorum.Override, planes []string, next *quorum.Override) (kept []*quorum.Override) {
	for _, o := range all {
		o.ControlPlanes = slices.DeleteFunc(o.ControlPlanes, func(name string) bool { return slices.Contains(planes, name) })
		if len(o.ControlPlanes) > 0 {
			kept = append(kept, o)
		}
	}
	if next != nil {
		kept = append(kept, next)
	}
	return kept
}

func (c runner) writeOverrides(ctx context.Context, node *corev1.Node, all []*quorum.Override) error {
	var value string
	if len(all) > 0 {
		value = record.Encode(all)
	}
	if value == node.Annotations[markers.ControlPlaneOverrides] {
		return nil
	}
	return hosting.Change(ctx, c.Client, node, func(node *corev1.Node) {
		metav1.SetMetaDataAnnotation(&node.ObjectMeta, markers.ControlPlaneOverrides, value)
		if value == "" {
			delete(node.Annotations, markers.ControlPlaneOverrides)
		}
	})
}

// RemoveOverride ends the node's override, if it has one.
func (c runner) RemoveOverride(ctx context.Context, name string) error {
	var node corev1.Node
	if err := c.Client.Get(ctx, client.ObjectKey{Name: name}, &node); err != nil {
		return err
	}
	if err := hosting.Annotate(ctx, c.Client, &node, map[string]string{markers.Override: ""}); err != nil {
		return err
	}
	if quorum.OverrideOf(&node, c.Now()) != nil {
		c.printf("removed the override of %s", name)
	} else {
		c.printf("%s has no override of its own", name)
	}
	return c.warnOfOverrides(ctx)
}

// warnOfOverrides lists those that remain after a removal, which may not have restored the protection that the user expects.
func (c runner) warnOfOverrides(ctx context.Context) error {
	hosts, err := hosting.Nodes(ctx, c.Client)
	if err != nil {
		return err
	}
	c.printLines("warning: ", c.describeOverrides(hosts))
	return nil
}

func (c runner) describeOverrides(hosts quorum.Nodes) (all []string) {
	for _, name := range slices.Sorted(maps.Keys(hosts)) {
		if o := quorum.OverrideOf(hosts[name], c.Now()); o != nil {
			all = append(all, describeOverride(name, o))
		}
		for _, o := range quorum.ControlPlaneOverridesOf(hosts[name], c.Now()) {
			if description := describeControlPlaneOverride(o); !slices.Contains(all, description) {
				all = append(all, description)
			}
		}
	}
	return all
}

func describeControlPlaneOverride(o *quorum.Override) string {
	return "drains evict the members of " + strings.Join(o.ControlPlanes, ", ") + " one at a time, whatever their state: " + o.String()
}

func describeOverride(node string, o *quorum.Override) string {
	return "members of " + strings.Join(o.ControlPlanes, ", ") + " on " + node + " are not protected: " + o.String()
}
