package target

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// Verify runs the queries of one poll with a client that supplies the credentials. It fails if one fails, if the control
// plane nodes at server are not the group's members, or if a member runs no etcd. Members may lack a node,
// as during a scale-up.
func Verify(ctx context.Context, server string, client *http.Client, group *quorum.Group) error {
	state, err := (&cluster{url: strings.TrimSuffix(server, "/"), client: client}).readState(ctx)
	if cause := errors.Unwrap(err); cause != nil {
		return fmt.Errorf("%w: %w", err, cause)
	}
	if err != nil {
		return err
	}
	if len(state.nodes.Items) == 0 {
		return errors.New("it has no control plane nodes, so it is the wrong cluster or cannot be connected: " + withoutNodes)
	}
	return state.checkNodes(group)
}

// checkNodes lets a Node that belongs to no member pass only if it lacks either etcd or an API server.
func (s *snapshot) checkNodes(group *quorum.Group) error {
	members := machinesOf(group)
	isOfMember := func(node item) bool {
		return slices.ContainsFunc(members, func(m machine) bool {
			return m.hasUUIDOf(&node) || m.hasNameOf(&node) && !isOtherMachine(&node, m)
		})
	}
	wrongCluster := func(node *item) error {
		return fmt.Errorf("wrong cluster: its control plane node %.80q is not a member of %s", node.Metadata.Name, group)
	}
	// Without any member it is somebody else's cluster, which the advice below would harm.
	if !slices.ContainsFunc(s.nodes.Items, isOfMember) {
		return wrongCluster(&s.nodes.Items[0])
	}
	for _, m := range members {
		if node := s.findNode(m); node != nil && !s.runsEtcd(node) {
			return fmt.Errorf("member %s %s, and only a control plane whose members all run etcd can be connected", m.name, withoutEtcd)
		}
	}
	for i := range s.nodes.Items {
		node := &s.nodes.Items[i]
		if !isOfMember(*node) && s.runsEtcd(node) && !node.runsOnlyEtcd() {
			return fmt.Errorf("%w; if it is left from a scale-down, remove it from etcd and delete its Node", wrongCluster(node))
		}
	}
	return nil
}

// isOtherMachine tells apart clusters whose nodes have the same names. Without SMBIOS, as on s390x, a node reports its
// machine ID instead, which has no hyphens.
func isOtherMachine(node *item, m machine) bool {
	uuid := node.Status.NodeInfo.SystemUUID
	return m.uuid != "" && strings.Contains(uuid, "-") && !strings.EqualFold(uuid, m.uuid)
}
