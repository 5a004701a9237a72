package kubeadm

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

const (
	etcdContainer = "etcd"
	// clientURLsAnnotation tells kubeadm's etcd pods from those of other distributions, such as RKE2.
	clientURLsAnnotation = "kubeadm.kubernetes.io/etcd.advertise-client-urls"
)

// EtcdPods returns none unless kubeadm runs etcd on the control plane nodes.
func (c *Cluster) EtcdPods(ctx context.Context) ([]corev1.Pod, error) {
	var list corev1.PodList
	if err := c.Client.List(ctx, &list, client.InNamespace(metav1.NamespaceSystem), client.MatchingLabels{"component": "etcd"}); err != nil {
		return nil, fmt.Errorf("failed to list the target cluster's etcd pods: %w", err)
	}
	return slices.DeleteFunc(list.Items, func(pod corev1.Pod) bool { return pod.Annotations[clientURLsAnnotation] == "" }), nil
}

// EtcdMember is an entry of etcd's own list of members.
type EtcdMember struct {
	// ID is hexadecimal, as etcdctl prints and takes it.
	ID string
	// Name is that of its Node. It is empty until the member has started.
	Name       string
	ClientURLs []string
	IsLearner  bool
	// Problem is why it is no healthy voter, or "".
	Problem string
}

// IsHealthyVoter reports whether the member has started, votes, and has just served a read that needs quorum.
func (m *EtcdMember) IsHealthyVoter() bool { return m != nil && m.Problem == "" }

// EtcdMembers asks the etcd of one pod for the list, which needs quorum, and then each voter for its health.
func (c *Cluster) EtcdMembers(ctx context.Context, pod *corev1.Pod) ([]EtcdMember, error) {
	members, err := c.listMembers(ctx, pod)
	if err != nil {
		return nil, err
	}
	var voters []string
	for _, m := range members {
		if !m.IsLearner && len(m.ClientURLs) > 0 {
			voters = append(voters, m.ClientURLs[0])
		}
	}
	problems, err := c.checkHealth(ctx, pod, voters)
	if err != nil {
		return nil, err
	}
	for i := range members {
		switch m := &members[i]; {
		case m.Name == "" || len(m.ClientURLs) == 0:
			m.Problem = "has not started"
		case m.IsLearner:
			m.Problem = "is a learner, which does not vote yet"
		default:
			m.Problem = problems[m.ClientURLs[0]]
		}
	}
	return members, nil
}

func (c *Cluster) listMembers(ctx context.Context, pod *corev1.Pod) (members []EtcdMember, err error) {
	out, err := c.etcdctl(ctx, pod, pod.Annotations[clientURLsAnnotation], "member", "list")
	if err != nil {
		return nil, err
	}
	var list struct {
		Members []struct {
			ID         uint64
			Name       string
			ClientURLs []string
			IsLearner  bool
		}
	}
	// An output that was lost must not pass for a list without the member.
	if json.Unmarshal(out, &list) != nil || len(list.Members) == 0 {
		return nil, etcdctlError(pod, "member list", errNoResult)
	}
	for _, m := range list.Members {
		members = append(members, EtcdMember{ID: strconv.FormatUint(m.ID, 16), Name: m.Name, ClientURLs: m.ClientURLs, IsLearner: m.IsLearner})
	}
	return members, nil
}

// checkHealth returns the problem of each endpoint, which is empty only if etcdctl has reported it as healthy.
func (c *Cluster) checkHealth(ctx context.Context, pod *corev1.Pod, endpoints []string) (map[string]string, error) {
	out, err := c.etcdctl(ctx, pod, strings.Join(endpoints, ","), "endpoint", "health")
	var results []struct {
		Endpoint, Error string
		Health          bool
	}
	// The command also fails if it has found an unhealthy endpoint.
	if json.Unmarshal(out, &results) != nil {
		return nil, cmp.Or(err, etcdctlError(pod, "endpoint health", errNoResult))
	}
	problems := map[string]string{}
	for _, endpoint := range endpoints {
		problems[endpoint] = "was not checked"
	}
	for _, result := range results {
		problems[result.Endpoint] = ""
		if !result.Health {
			problems[result.Endpoint] = "is unhealthy (" + strings.TrimSpace(result.Error) + ")"
		}
	}
	return problems, nil
}

// RemoveEtcdMember asks the etcd of another member's pod. Only [Cluster.EtcdMembers] shows that the member is gone.
func (c *Cluster) RemoveEtcdMember(ctx context.Context, pod *corev1.Pod, id string) error {
	_, err := c.etcdctl(ctx, pod, pod.Annotations[clientURLsAnnotation], "member", "remove", id)
	return err
}

// etcdctl authenticates with the pod's peer certificate, wherever kubeadm was told to keep it. The image has no shell.
func (c *Cluster) etcdctl(ctx context.Context, pod *corev1.Pod, endpoints string, args ...string) ([]byte, error) {
	command := []string{
		"etcdctl", "--endpoints=" + endpoints, "--cacert=" + etcdFlag(pod, "--trusted-ca-file"),
		"--cert=" + etcdFlag(pod, "--peer-cert-file"), "--key=" + etcdFlag(pod, "--peer-key-file"),
		"--command-timeout=10s", "--write-out=json",
	}
	out, err := c.Exec(ctx, pod, append(command, args...))
	if err != nil {
		return out, etcdctlError(pod, strings.Join(args, " "), err)
	}
	return out, nil
}

// etcdFlag returns the value that etcd gets for a flag, or "".
func etcdFlag(pod *corev1.Pod, name string) (value string) {
	for _, container := range pod.Spec.Containers {
		if container.Name != etcdContainer {
			continue
		}
		for _, word := range slices.Concat(container.Command, container.Args) {
			if found, isFlag := strings.CutPrefix(word, name+"="); isFlag {
				value = found
			}
		}
	}
	return value
}

var errNoResult = errors.New("it has printed no result")

func etcdctlError(pod *corev1.Pod, command string, err error) error {
	return fmt.Errorf("`etcdctl %s` failed in the target cluster's pod %s: %w", command, pod.Name, err)
}
