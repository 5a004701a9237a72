package maintain

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	authenticationv1 "k8s.io/api/authentication/v1"
	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// Override stores o on the node, with the caller's name, in place of any earlier override. Each of its control planes
// must have a member on the node.
func (c runner) Override(ctx context.Context, node string, o quorum.Override) error {
	cluster, err := c.readCluster(ctx, []string{node})
	if err != nil {
		return err
	}
	var consequences []string
	for _, name := range o.ControlPlanes {
		i := slices.IndexFunc(cluster.Groups, func(g *quorum.Group) bool { return g.String() == name && len(g.On(node)) > 0 })
		if i < 0 {
			return fmt.Errorf("no member of %q runs on %s; `kubevirt-redfish status` lists control planes as NAMESPACE/NAME", name, node)
		}
		for _, m := range cluster.Groups[i].On(node) {
			if reason := cluster.Groups[i].Blocker(m); reason != "" {
				consequences = append(consequences, m.Name+" can now be evicted although "+reason)
			}
		}
		if cluster.Groups[i].OutOfScope {
			consequences = append(consequences, "the controller may not delete the pods of "+name+"; if its PodDisruptionBudget denies the eviction, delete the member's pod yourself")
		}
	}
	var review authenticationv1.SelfSubjectReview
	if err := c.Client.Create(ctx, &review); err != nil {
		return fmt.Errorf("failed to determine your user name: %w", err)
	}
	o.User, o.Until = review.Status.UserInfo.Username, o.Until.UTC().Truncate(time.Second)
	text, err := json.Marshal(o)
	if err != nil {
		return fmt.Errorf("failed to encode override: %w", err)
	}
	if err := hosting.Annotate(ctx, c.Client, cluster.Hosts[node], map[string]string{markers.Override: string(text)}); err != nil {
		return err
	}
	c.printLines("warning: ", consequences)
	c.printf("%s", describeOverride(node, &o))
	return nil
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
	c.printf("%s has no override", name)
	return nil
}

func (c runner) describeOverrides(hosts quorum.Hosts) (all []string) {
	for _, name := range slices.Sorted(maps.Keys(hosts)) {
		if o := quorum.OverrideOf(hosts[name], c.Now()); o != nil {
			all = append(all, describeOverride(name, o))
		}
	}
	return all
}

func describeOverride(node string, o *quorum.Override) string {
	return "members of " + strings.Join(o.ControlPlanes, ", ") + " on " + node + " are not protected: " + o.String()
}
