package target

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// snapshot is the state of a target whose API server is ready.
type snapshot struct {
	// nodes are those that run an API server, etcd or both.
	nodes struct{ Items []item }
	// pods are those of etcd, if it runs in pods.
	pods struct{ Items []item }
	// guardPods probe the etcd of their node on OpenShift.
	guardPods struct{ Items []item }
	// nodeLeases has an entry for each node that runs etcd, which is empty if its Lease is missing. It is nil without permission.
	nodeLeases map[string]*item
	// apiServerLeases are not read on OpenShift.
	apiServerLeases struct{ Items []item }
	// etcd (the operator's status), voters (their addresses) and operatorLease exist only on OpenShift.
	etcd, voters, operatorLease item
	// limited is true if a permission is missing that 0.4.0 and earlier did not ask for.
	limited bool
	// certificate is that of the API server which has answered.
	certificate quorum.Certificate
}

// maxMembers limits the requests and the time that a hostile target can cause.
const maxMembers = 16

var errTooManyMembers = &queryError{text: "target cluster reports too many members"}

const leasesIn = "/apis/coordination.k8s.io/v1/namespaces/"

// readState makes seven to nine requests, and one for each node that runs etcd.
func (c *cluster) readState(ctx context.Context) (*snapshot, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	defer c.client.CloseIdleConnections()
	if err := c.get(ctx, "/readyz", nil); err != nil {
		return nil, err
	}
	s := snapshot{certificate: c.certificate}
	for _, read := range []func(context.Context, *snapshot) error{c.readEtcd, c.readNodes, c.readNodeLeases} {
		if err := read(ctx, &s); err != nil {
			return nil, err
		}
		if s.isTooLarge() {
			return nil, errTooManyMembers
		}
	}
	return &s, nil
}

func (s *snapshot) isTooLarge() bool {
	members := max(len(s.nodes.Items), len(s.pods.Items), len(s.guardPods.Items), len(s.voters.Data))
	hasLongMessage := len(s.etcd.condition(membersAvailable).Message) > 100*maxMembers
	hasManyLeases := len(s.apiServerLeases.Items) > 10*maxMembers // a Lease outlives its API server by an hour
	return members > maxMembers || hasLongMessage || hasManyLeases
}

// readNodeLeases asks for each Lease by name, because a list would include those of all workers. The name is in the query,
// which errors do not quote.
func (c *cluster) readNodeLeases(ctx context.Context, s *snapshot) error {
	leases := map[string]*item{}
	for i := range s.nodes.Items {
		if !s.runsEtcd(&s.nodes.Items[i]) {
			continue
		}
		name := s.nodes.Items[i].Metadata.Name
		var found struct{ Items [1]item }
		err := c.get(ctx, leasesIn+"kube-node-lease/leases?fieldSelector="+url.QueryEscape("metadata.name="+name), &found)
		if err != nil {
			return s.tolerateDenial(err)
		}
		leases[name] = &found.Items[0]
	}
	s.nodeLeases = leases
	return nil
}

func (c *cluster) readEtcd(ctx context.Context, s *snapshot) error {
	err := c.get(ctx, "/apis/operator.openshift.io/v1/etcds/cluster", &s.etcd)
	if err == nil {
		return c.readOpenShift(ctx, s)
	}
	if statusOf(err) != http.StatusNotFound {
		return err
	}
	if err := c.get(ctx, "/api/v1/namespaces/kube-system/pods?labelSelector=component%3Detcd", &s.pods); err != nil {
		return err
	}
	const identityLeases = leasesIn + "kube-system/leases?labelSelector=apiserver.kubernetes.io%2Fidentity%3Dkube-apiserver"
	return s.tolerateDenial(c.get(ctx, identityLeases, &s.apiServerLeases))
}

// tolerateDenial keeps a connection working that 0.4.0 or earlier has made without the permission for a request.
func (s *snapshot) tolerateDenial(err error) error {
	if statusOf(err) != http.StatusForbidden {
		return err
	}
	s.limited = true
	return nil
}

// machine identifies a member in the target cluster.
type machine struct{ name, uuid string }

func (m machine) hasUUIDOf(node *item) bool {
	return m.uuid != "" && strings.EqualFold(node.Status.NodeInfo.SystemUUID, m.uuid)
}

func (m machine) hasNameOf(node *item) bool { return shortName(node.Metadata.Name) == m.name }

// findNode matches by firmware UUID, then by name. It returns nil if neither matches.
func (s *snapshot) findNode(m machine) *item {
	return cmp.Or(s.currentNode(m.hasUUIDOf), s.currentNode(m.hasNameOf))
}

// currentNode chooses among the matching Nodes. A replaced member can register under a new name, and its old Node remains.
func (s *snapshot) currentNode(match func(*item) bool) (current *item) {
	for i := range s.nodes.Items {
		node := &s.nodes.Items[i]
		if match(node) && (current == nil || supersedes(node, current)) {
			current = node
		}
	}
	return current
}

func supersedes(node, other *item) bool {
	if node.isReady() != other.isReady() {
		return node.isReady()
	}
	return node.Metadata.CreationTimestamp > other.Metadata.CreationTimestamp
}

// bootID returns the boot ID of the member's node, or "". It is truncated because it is stored.
func (s *snapshot) bootID(m machine) string {
	if node := s.findNode(m); node != nil {
		return fmt.Sprintf("%.64s", node.Status.NodeInfo.BootID)
	}
	return ""
}
