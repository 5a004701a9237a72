package target

import (
	"context"
	"net/url"
	"slices"
)

// role is the part of a Node's label after rolePrefix.
type role string

const rolePrefix = "node-role.kubernetes.io/"

const (
	roleControlPlane role = "control-plane"
	// roleMaster is the older name of roleControlPlane.
	roleMaster role = "master"
	// roleEtcd is on the servers of k3s and RKE2 that run etcd. They have roleControlPlane only if they also run an API server.
	roleEtcd role = "etcd"
	// roleArbiter is on an OpenShift node that runs etcd, but no API server.
	roleArbiter role = "arbiter"
)

func (i *item) hasRole(r role) bool {
	_, found := i.Metadata.Labels[rolePrefix+string(r)]
	return found
}

func (i *item) runsOnlyEtcd() bool {
	return (i.hasRole(roleEtcd) || i.hasRole(roleArbiter)) && !i.hasRole(roleControlPlane) && !i.hasRole(roleMaster)
}

// runsEtcd is false only for a server that k3s or RKE2 shows to have no etcd. An etcd pod outranks the role, which an
// administrator of another distribution may have given to any Node.
func (s *snapshot) runsEtcd(node *item) bool {
	hasPod := slices.ContainsFunc(s.pods.Items, func(pod item) bool { return pod.Spec.NodeName == node.Metadata.Name })
	if hasPod || node.hasRole(roleEtcd) || node.hasRole(roleArbiter) || s.isOpenShift() {
		return true
	}
	return !slices.ContainsFunc(s.nodes.Items, func(other item) bool { return other.hasRole(roleEtcd) })
}

// readNodes asks for one role after the other, because a selector has no "or" and a list without one would include all workers.
func (c *cluster) readNodes(ctx context.Context, s *snapshot) error {
	if err := c.addNodes(ctx, s, roleControlPlane); err != nil {
		return err
	}
	if len(s.nodes.Items) == 0 {
		if err := c.addNodes(ctx, s, roleMaster); err != nil {
			return err
		}
	}
	if !s.isOpenShift() { // there, the role can only be that of an administrator's own pool of workers
		if err := c.addNodes(ctx, s, roleEtcd); err != nil {
			return err
		}
	}
	return c.addNodes(ctx, s, roleArbiter)
}

// addNodes adds the Nodes with a role, unless they were found through another.
func (c *cluster) addNodes(ctx context.Context, s *snapshot, r role) error {
	var found struct{ Items []item }
	if err := c.get(ctx, "/api/v1/nodes?labelSelector="+url.QueryEscape(rolePrefix+string(r)), &found); err != nil {
		return err
	}
	isKnown := func(node item) bool {
		return slices.ContainsFunc(s.nodes.Items, func(known item) bool { return known.Metadata.Name == node.Metadata.Name })
	}
	s.nodes.Items = append(s.nodes.Items, slices.DeleteFunc(found.Items, isKnown)...)
	if s.isTooLarge() {
		return errTooManyMembers
	}
	return nil
}
