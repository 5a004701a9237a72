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

// item is what is read of a Node, a Pod, a ConfigMap or OpenShift's Etcd.
type item struct {
	Metadata struct{ Name string }
	Data     map[string]string
	Spec     struct{ NodeName string }
	Status   struct {
		Conditions []condition
		Addresses  []struct{ Address string }
		NodeInfo   struct{ SystemUUID string }
	}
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

func (i *item) has(address string) bool {
	return slices.Contains(i.Status.Addresses, struct{ Address string }{address})
}

// answer is what a target has said whose API server is ready.
type answer struct {
	nodes struct{ Items []item }
	// etcd and voters are OpenShift's: the operator's status, and the addresses of the members that vote.
	etcd, voters item
	// pods are etcd's where kubeadm or its like has made them.
	pods struct{ Items []item }
}

// failure is an error whose text may be shown to the tenant, and stays the same from one try to the next.
type failure struct {
	text   string
	status int
	cause  error
}

func (f *failure) Error() string { return f.text }
func (f *failure) Unwrap() error { return f.cause }

// These bound the memory and the time that a target can make us spend.
const (
	mostValues  = 30_000
	mostMembers = 16
)

const membersAvailable = "EtcdMembersAvailable"

// ask makes four requests, five where the nodes have the older label alone.
func (c *cluster) ask(ctx context.Context) (*answer, error) {
	ctx, cancel := context.WithTimeout(ctx, askTimeout)
	defer cancel()
	defer c.client.CloseIdleConnections()
	var a answer
	if err := c.get(ctx, "/readyz", nil); err != nil {
		return nil, err
	}
	for _, role := range []string{"control-plane", "master"} {
		if len(a.nodes.Items) > 0 {
			break
		}
		if err := c.get(ctx, "/api/v1/nodes?labelSelector=node-role.kubernetes.io%2F"+role, &a.nodes); err != nil {
			return nil, err
		}
	}
	err := c.get(ctx, "/apis/operator.openshift.io/v1/etcds/cluster", &a.etcd)
	if f, failed := errors.AsType[*failure](err); failed && f.status == http.StatusNotFound {
		err = c.get(ctx, "/api/v1/namespaces/kube-system/pods?labelSelector=component%3Detcd", &a.pods)
	} else if err == nil {
		err = c.get(ctx, "/api/v1/namespaces/openshift-etcd/configmaps/etcd-endpoints", &a.voters)
	}
	if max(len(a.nodes.Items), len(a.pods.Items), len(a.voters.Data)) > mostMembers || len(a.etcd.condition(membersAvailable).Message) > 100*mostMembers {
		return nil, &failure{text: "the target tells of more members than a control plane has"}
	}
	return &a, err
}

func (c *cluster) get(ctx context.Context, path string, into any) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, c.url+path, nil)
	if err != nil {
		return &failure{text: "the address of the target's API server is no URL"}
	}
	status, body, err := c.do(request)
	path, _, _ = strings.Cut(path, "?")
	switch {
	case err != nil:
		return &failure{text: "the target's API server does not answer, or not with its certificate", cause: errors.Unwrap(err)}
	case status != http.StatusOK:
		return &failure{text: fmt.Sprintf("the target answers %d for %s", status, path), status: status}
	case len(body) == longestAnswer || bytes.Count(body, []byte(",")) > mostValues:
		return &failure{text: "the target's answer for " + path + " is too large"}
	case into != nil && json.Unmarshal(body, into) != nil:
		return &failure{text: "the target's answer for " + path + " cannot be read"}
	default:
		return nil
	}
}

// machine is how a member is known in its target.
type machine struct{ name, uuid string }

// node is the machine's, by the UUID of its firmware or else by name; nil without.
func (a *answer) node(m machine) (named *item) {
	for i := range a.nodes.Items {
		n := &a.nodes.Items[i]
		if m.uuid != "" && strings.EqualFold(n.Status.NodeInfo.SystemUUID, m.uuid) {
			return n
		}
		if host, _, _ := strings.Cut(n.Metadata.Name, "."); host == m.name {
			named = n
		}
	}
	return named
}

// verdict is what is wrong with the machine's etcd; empty when nothing is. Where etcd runs in no pod, as in k3s, a ready
// node and a ready API server are all that can be known.
func (a *answer) verdict(m machine) string {
	node := a.node(m)
	switch {
	case node == nil:
		return "it is no control-plane node of the target"
	case node.condition("Ready").Status != "True":
		return "its node in the target is not ready"
	case a.etcd.Metadata.Name != "":
		return a.openShiftVerdict(node)
	case len(a.pods.Items) > 0 && !slices.ContainsFunc(a.pods.Items, func(pod item) bool {
		return pod.Spec.NodeName == node.Metadata.Name && pod.condition("Ready").Status == "True"
	}):
		return "its etcd pod in the target is not ready"
	default:
		return ""
	}
}

// EtcdMembersAvailable is True as long as there is a quorum. Who is missing stands in its message alone: "3 members are
// available", or "2 of 3 members are available, NAME is unhealthy" (cluster-etcd-operator, pkg/etcdcli/health.go).
var (
	allAvailable = regexp.MustCompile(`^\d+ members are available$`)
	unavailable  = regexp.MustCompile(`(\S+) (?:is unhealthy|has not started)`)
)

// openShiftVerdict holds against every member what it cannot hold against one.
func (a *answer) openShiftVerdict(node *item) string {
	const unwell = "the target's etcd has members that are not available"
	available := a.etcd.condition(membersAvailable)
	sick := unavailable.FindAllStringSubmatch(available.Message, -1)
	if available.Status != "True" || len(sick) == 0 && !allAvailable.MatchString(available.Message) {
		return unwell
	}
	for _, match := range sick {
		if match[1] == node.Metadata.Name {
			return "the target says that its etcd member is not available"
		}
		if !slices.ContainsFunc(a.nodes.Items, func(n item) bool { return n.Metadata.Name == match[1] }) {
			return unwell
		}
	}
	for _, address := range a.voters.Data {
		if node.has(address) {
			return ""
		}
	}
	return "it is no voting member of the target's etcd"
}

// left reports whether each voting member of etcd is proven to be another machine. That a node or a pod is gone proves
// nothing: etcd may still count it.
func (a *answer) left(m machine, all []machine) bool {
	own := a.node(m)
	for _, address := range a.voters.Data {
		if own != nil && own.has(address) || !slices.ContainsFunc(all, func(other machine) bool {
			node := a.node(other)
			return other != m && node != nil && node.has(address)
		}) {
			return false
		}
	}
	return len(a.voters.Data) > 0
}
