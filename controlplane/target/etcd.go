package target

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
)

// item holds the fields read from a Node, Pod, ConfigMap or OpenShift Etcd.
type item struct {
	Metadata struct {
		Name        string
		Annotations machineConfig
	}
	Data map[string]string
	Spec struct {
		NodeName      string
		Unschedulable bool
	}
	Status struct {
		Conditions []condition
		Addresses  []struct{ Address string }
		NodeInfo   struct{ SystemUUID, BootID string }
	}
}

// machineConfig holds the node annotations of OpenShift's machine-config operator.
type machineConfig struct {
	State   string `json:"machineconfiguration.openshift.io/state"`
	Current string `json:"machineconfiguration.openshift.io/currentConfig"`
	Desired string `json:"machineconfiguration.openshift.io/desiredConfig"`
}

type condition struct{ Type, Status, Message string }

func (i *item) condition(kind string) condition {
	for _, c := range i.Status.Conditions {
		if c.Type == kind {
			return c
		}
	}
	return condition{}
}

func (i *item) hasAddress(address string) bool {
	return slices.Contains(i.Status.Addresses, struct{ Address string }{address})
}

// snapshot is the state of a target whose API server is ready.
type snapshot struct {
	nodes struct{ Items []item }
	// etcd (the operator's status) and voters (their addresses) exist only on OpenShift.
	etcd, voters item
	// pods are the etcd pods of a kubeadm-style cluster.
	pods struct{ Items []item }
}

// queryError has a text that is safe to show to the tenant and stable across retries.
type queryError struct {
	text   string
	status int
	cause  error
}

func (f *queryError) Error() string { return f.text }
func (f *queryError) Unwrap() error { return f.cause }

// Limits on the memory and time that a hostile target can consume.
const (
	maxValues  = 30_000
	maxMembers = 16
)

const membersAvailable = "EtcdMembersAvailable"

// readState makes four requests, or five if nodes have only the legacy role label.
func (c *cluster) readState(ctx context.Context) (*snapshot, error) {
	ctx, cancel := context.WithTimeout(ctx, queryTimeout)
	defer cancel()
	defer c.client.CloseIdleConnections()
	var s snapshot
	if err := c.get(ctx, "/readyz", nil); err != nil {
		return nil, err
	}
	for _, role := range []string{"control-plane", "master"} {
		if len(s.nodes.Items) > 0 {
			break
		}
		if err := c.get(ctx, "/api/v1/nodes?labelSelector=node-role.kubernetes.io%2F"+role, &s.nodes); err != nil {
			return nil, err
		}
	}
	err := c.get(ctx, "/apis/operator.openshift.io/v1/etcds/cluster", &s.etcd)
	if f, failed := errors.AsType[*queryError](err); failed && f.status == http.StatusNotFound {
		err = c.get(ctx, "/api/v1/namespaces/kube-system/pods?labelSelector=component%3Detcd", &s.pods)
	} else if err == nil {
		err = c.get(ctx, "/api/v1/namespaces/openshift-etcd/configmaps/etcd-endpoints", &s.voters)
	}
	if max(len(s.nodes.Items), len(s.pods.Items), len(s.voters.Data)) > maxMembers || len(s.etcd.condition(membersAvailable).Message) > 100*maxMembers {
		return nil, &queryError{text: "target cluster reports too many members"}
	}
	return &s, err
}

func (c *cluster) get(ctx context.Context, path string, into any) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url+path, nil)
	if err != nil {
		return &queryError{text: "target API server URL is invalid"}
	}
	status, body, err := c.do(request)
	path, _, _ = strings.Cut(path, "?")
	switch {
	case err != nil:
		return &queryError{text: "target API server is unreachable or its certificate is not trusted", cause: errors.Unwrap(err)}
	case status != http.StatusOK:
		return &queryError{text: fmt.Sprintf("target API server returned %d for %s", status, path), status: status}
	case len(body) == maxResponseBytes || bytes.Count(body, []byte(",")) > maxValues:
		return &queryError{text: "target response for " + path + " is too large"}
	case into != nil && json.Unmarshal(body, into) != nil:
		return &queryError{text: "target response for " + path + " is malformed"}
	default:
		return nil
	}
}

// machine identifies a member in the target cluster.
type machine struct{ name, uuid string }

// findNode matches by firmware UUID, then by name. It returns nil if neither matches.
func (s *snapshot) findNode(m machine) (named *item) {
	for i := range s.nodes.Items {
		n := &s.nodes.Items[i]
		if m.uuid != "" && strings.EqualFold(n.Status.NodeInfo.SystemUUID, m.uuid) {
			return n
		}
		if host, _, _ := strings.Cut(n.Metadata.Name, "."); host == m.name {
			named = n
		}
	}
	return named
}

// verdict returns the problem with the member's etcd, or "". If etcd does not run in pods, as in k3s, a ready node and
// API server are the only evidence.
func (s *snapshot) verdict(m machine) string {
	node := s.findNode(m)
	switch {
	case node == nil:
		return "not a control plane node of the target cluster"
	case node.condition("Ready").Status != "True":
		return "its node in the target cluster is not ready"
	case s.etcd.Metadata.Name != "":
		return s.openShiftVerdict(node)
	case len(s.pods.Items) > 0 && !slices.ContainsFunc(s.pods.Items, func(pod item) bool {
		return pod.Spec.NodeName == node.Metadata.Name && pod.condition("Ready").Status == "True"
	}):
		return "its etcd pod in the target cluster is not ready"
	default:
		return ""
	}
}

// showsEtcd reports whether the verdicts rest on etcd's operator or pods.
func (s *snapshot) showsEtcd() bool { return s.etcd.Metadata.Name != "" || len(s.pods.Items) > 0 }

// updating returns why the target cluster may be about to take the member down, or "". An etcd revision restarts one
// member after another, so it applies to all.
func (s *snapshot) updating(m machine) string {
	switch node := s.findNode(m); {
	case node == nil:
		return ""
	case node.Metadata.Annotations.State == "Working" || node.Metadata.Annotations.Desired != node.Metadata.Annotations.Current:
		return "the machine-config operator is updating its node in the target cluster"
	case node.Spec.Unschedulable:
		return "its node in the target cluster is cordoned"
	case s.etcd.condition("NodeInstallerProgressing").Status == "True":
		return "the target cluster is rolling out an etcd revision"
	default:
		return ""
	}
}

// bootID returns the boot ID of the member's node, or "". It is truncated because it is stored.
func (s *snapshot) bootID(m machine) string {
	if node := s.findNode(m); node != nil {
		return fmt.Sprintf("%.64s", node.Status.NodeInfo.BootID)
	}
	return ""
}

// EtcdMembersAvailable is True as long as there is a quorum. Only its message names the missing members: "3 members are
// available", or "2 of 3 members are available, NAME is unhealthy" (cluster-etcd-operator, pkg/etcdcli/health.go).
var (
	allAvailable = regexp.MustCompile(`^\d+ members are available$`)
	unavailable  = regexp.MustCompile(`(\S+) (?:is unhealthy|has not started)`)
)

// openShiftVerdict blames every member for a problem that it cannot attribute to one.
func (s *snapshot) openShiftVerdict(node *item) string {
	const degraded = "target cluster has unavailable etcd members"
	available := s.etcd.condition(membersAvailable)
	unhealthy := unavailable.FindAllStringSubmatch(available.Message, -1)
	if available.Status != "True" || len(unhealthy) == 0 && !allAvailable.MatchString(available.Message) {
		return degraded
	}
	for _, match := range unhealthy {
		if match[1] == node.Metadata.Name {
			return "target cluster reports its etcd member as unavailable"
		}
		if !slices.ContainsFunc(s.nodes.Items, func(n item) bool { return n.Metadata.Name == match[1] }) {
			return degraded
		}
	}
	for _, address := range s.voters.Data {
		if node.hasAddress(address) {
			return ""
		}
	}
	return "not a voting etcd member in the target cluster"
}

// hasLeftEtcd reports whether every etcd voter is provably another member. A missing node or pod proves nothing: etcd
// may still count it.
func (s *snapshot) hasLeftEtcd(m machine, all []machine) bool {
	own := s.findNode(m)
	for _, address := range s.voters.Data {
		if own != nil && own.hasAddress(address) || !slices.ContainsFunc(all, func(other machine) bool {
			node := s.findNode(other)
			return other != m && node != nil && node.hasAddress(address)
		}) {
			return false
		}
	}
	return len(s.voters.Data) > 0
}
