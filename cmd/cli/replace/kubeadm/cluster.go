package kubeadm

import (
	"context"
	"fmt"
	"net/url"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Cluster is an administrator's access to a target cluster. All fields are required.
type Cluster struct {
	// Host is the name or IP address of its API server.
	Host   string
	Client client.Client
	// Exec runs a command in the etcd container of a pod. It returns the standard output even if the command fails.
	Exec func(ctx context.Context, pod *corev1.Pod, command []string) ([]byte, error)
}

// requestTimeout ends a request that a load balancer has sent to a member that no longer answers.
const requestTimeout = 15 * time.Second

// New makes no request.
func New(config *rest.Config) (*Cluster, error) {
	server, err := url.Parse(config.Host)
	if err != nil {
		return nil, err
	}
	config = rest.CopyConfig(config)
	config.Timeout = requestTimeout
	// With HTTP/2, the connection to a stopped member would outlast the timeout, and get the next request too.
	config.NextProtos = []string{"http/1.1"}

	// These kinds need no discovery, which fails as a whole while one API server is away.
	kinds := meta.NewDefaultRESTMapper(nil)
	kinds.Add(corev1.SchemeGroupVersion.WithKind("Node"), meta.RESTScopeRoot)
	kinds.Add(corev1.SchemeGroupVersion.WithKind("Pod"), meta.RESTScopeNamespace)
	kinds.Add(corev1.SchemeGroupVersion.WithKind("Secret"), meta.RESTScopeNamespace)
	c, err := client.New(config, client.Options{Mapper: kinds})
	if err != nil {
		return nil, err
	}
	return &Cluster{Host: server.Hostname(), Client: c, Exec: executor{config}.run}, nil
}

const controlPlaneLabel = "node-role.kubernetes.io/control-plane"

// Nodes returns the control plane Nodes, and any with one of the names. kubeadm labels a Node last, so the Node
// of a failed join has no role.
func (c *Cluster) Nodes(ctx context.Context, names []string) ([]corev1.Node, error) {
	var list corev1.NodeList
	if err := c.Client.List(ctx, &list, client.HasLabels{controlPlaneLabel}); err != nil {
		return nil, fmt.Errorf("failed to list the target cluster's Nodes: %w", err)
	}
	for _, name := range names {
		if slices.ContainsFunc(list.Items, func(n corev1.Node) bool { return n.Name == name }) {
			continue
		}
		var node corev1.Node
		err := c.Client.Get(ctx, client.ObjectKey{Name: name}, &node)
		if apierrors.IsNotFound(err) {
			continue
		}
		if err != nil {
			return nil, fmt.Errorf("failed to get the target cluster's Node %s: %w", name, err)
		}
		list.Items = append(list.Items, node)
	}
	return list.Items, nil
}

// DeleteNode never deletes a later Node of the same name.
func (c *Cluster) DeleteNode(ctx context.Context, node *corev1.Node, options ...client.DeleteOption) error {
	options = append(options, client.Preconditions{UID: &node.UID})
	if err := c.Client.Delete(ctx, node, options...); client.IgnoreNotFound(err) != nil {
		return fmt.Errorf("failed to delete the target cluster's Node %s: %w", node.Name, err)
	}
	return nil
}
