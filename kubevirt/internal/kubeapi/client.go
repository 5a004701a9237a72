package kubeapi

import (
	"context"
	"encoding/json"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
)

// NewClients returns clients that share one connection pool.
func NewClients(config *rest.Config) (*Clients, error) {
	client, err := rest.HTTPClientFor(config)
	if err != nil {
		return nil, fmt.Errorf("failed to configure the connection to the API server: %w", err)
	}
	virt, err := kubevirtclient.NewForConfigAndClient(config, client)
	if err != nil {
		return nil, fmt.Errorf("failed to create the KubeVirt client: %w", err)
	}
	kube, err := kubernetes.NewForConfigAndClient(config, client)
	if err != nil {
		return nil, fmt.Errorf("failed to create the Kubernetes client: %w", err)
	}
	return &Clients{Virt: virt, Kube: kube, Raw: virt.KubevirtV1().RESTClient(), config: config}, nil
}

// Clients holds the clients for one API server.
type Clients struct {
	Virt kubevirtclient.Interface
	Kube kubernetes.Interface
	// Raw sends JSON requests to absolute paths.
	Raw rest.Interface
	// config is for WebSockets, which cannot use the pool.
	config *rest.Config
}

// Send makes a request with a JSON body and decodes the response into result. Either may be nil.
func Send(ctx context.Context, request *rest.Request, body, result any) error {
	if body != nil {
		data, err := json.Marshal(body)
		if err != nil {
			return fmt.Errorf("failed to encode a request to %s: %w", request.URL().Path, err)
		}
		request.Body(data)
	}
	response := request.Do(ctx)
	data, err := response.Raw()
	if err != nil || result == nil {
		return response.Error() // unlike err, it has the API server's message
	}
	if err := json.Unmarshal(data, result); err != nil {
		return fmt.Errorf("failed to decode the response from %s: %w", request.URL().Path, err)
	}
	return nil
}

// CreateCore creates an object of the core API group and decodes the response into result.
func (c *Clients) CreateCore(ctx context.Context, path string, object, result any, dryRun ...string) error {
	request := c.Kube.CoreV1().RESTClient().Post().AbsPath(path)
	for _, value := range dryRun {
		request.Param("dryRun", value)
	}
	return Send(ctx, request.SetHeader("Content-Type", "application/json").SetHeader("Accept", "application/json"), object, result)
}

// GetOptional reads an object or a list. It leaves into unchanged if that does not exist or permission is denied.
func (c *Clients) GetOptional(ctx context.Context, path string, into any) error {
	err := Send(ctx, c.Raw.Get().AbsPath(path), nil, into)
	if err == nil || apierrors.IsNotFound(err) || apierrors.IsForbidden(err) {
		return nil
	}
	return fmt.Errorf("failed to get %s: %w", path, err)
}
