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

// Verify runs the queries of one poll with a client that supplies the credentials. It fails if one fails, or if the
// control plane nodes at server are not the group's members. Members may lack a node, as during a scale-up.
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
	return checkNodes(state.nodes.Items, group)
}

// checkNodes fails if a control plane node belongs to no member.
func checkNodes(nodes []item, group *quorum.Group) error {
	isOfMember := func(node item) bool {
		return slices.ContainsFunc(machinesOf(group), func(m machine) bool {
			return m.hasUUIDOf(&node) || m.hasNameOf(&node) && !isOtherMachine(&node, m)
		})
	}
	others := slices.DeleteFunc(slices.Clone(nodes), isOfMember)
	if len(others) == 0 {
		return nil
	}
	err := fmt.Errorf("wrong cluster: its control plane node %.80q is not a member of %s", others[0].Metadata.Name, group)
	// Without any member it is somebody else's cluster, which this advice would harm.
	if len(others) == len(nodes) {
		return err
	}
	return fmt.Errorf("%w; if it is left from a scale-down, remove it from etcd and delete its Node", err)
}

// isOtherMachine tells apart clusters whose nodes have the same names. Without SMBIOS, as on s390x, a node reports its
// machine ID instead, which has no hyphens.
func isOtherMachine(node *item, m machine) bool {
	uuid := node.Status.NodeInfo.SystemUUID
	return m.uuid != "" && strings.Contains(uuid, "-") && !strings.EqualFold(uuid, m.uuid)
}
