package connect

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/target"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

// Admin is an administrator's access to the target cluster.
type Admin struct{ config *rest.Config }

const (
	readerManifest    = "examples/target-reader.yaml"
	openShiftManifest = "examples/openshift/target-reader.yaml"
)

// readerKey names the ServiceAccount in readerManifest, and its token Secret.
var readerKey = client.ObjectKey{Namespace: "kube-system", Name: "quorum-reader"}

// propagationTimeout is how long a new token or binding may take to reach every API server.
const propagationTimeout = 15 * time.Second

// verify checks that config leads to the group's cluster and can run the checks. It changes nothing.
func verify(ctx context.Context, config *rest.Config, group *quorum.Group) error {
	c, err := rest.HTTPClientFor(config)
	if err != nil {
		return err
	}
	// A credential plugin may wait for a login, which would use up the few seconds that the checks get.
	if request, err := http.NewRequestWithContext(ctx, http.MethodGet, config.Host+"/version", nil); err == nil && config.ExecProvider != nil {
		response, err := c.Do(request)
		if err != nil {
			return err
		}
		_ = response.Body.Close()
	}
	return target.Verify(ctx, config.Host, c, group)
}

// createReader applies the manifests and returns their ServiceAccount's access, once that passes the checks.
func (a *Admin) createReader(ctx context.Context, group *quorum.Group) (*rest.Config, error) {
	config := rest.CopyConfig(a.config)
	config.Timeout = time.Minute // discovery ignores ctx
	c, err := client.New(config, client.Options{})
	if err != nil {
		return nil, err
	}
	if err := apply(ctx, c, readerManifest); err != nil {
		return nil, err
	}
	if err := apply(ctx, c, openShiftManifest); client.IgnoreNotFound(err) != nil { // other clusters lack its namespaces
		return nil, err
	}
	var reader *rest.Config
	waiting, cancel := context.WithTimeoutCause(ctx, propagationTimeout, fmt.Errorf("gave up after %s", propagationTimeout))
	defer cancel()
	// Until the token and the binding are in effect, any error may pass. The attempts get ctx, so that a slow one finishes.
	err = cmdutil.Wait{Interval: pollInterval}.Retry(waiting, func(context.Context) (err error) {
		if reader, err = a.readerConfig(ctx, c); err != nil {
			return cmdutil.Transient(err)
		}
		return cmdutil.Transient(verify(ctx, reader, group))
	})
	if err != nil {
		return nil, fmt.Errorf("the ServiceAccount %s cannot run the checks: %w%s", readerKey, err, proxyAdvice(a.config.Host))
	}
	return reader, nil
}

// proxyAdvice recognizes Rancher's proxy, which by default refuses the tokens of service accounts.
func proxyAdvice(server string) string {
	if !strings.Contains(server, "/k8s/clusters/") {
		return ""
	}
	return "; this kubeconfig leads through Rancher, so use the cluster's own, which names its API server"
}

func apply(ctx context.Context, c client.Client, path string) error {
	manifest, err := manifests.Files.ReadFile(path)
	if err != nil {
		return err
	}
	objects, err := inputfile.Objects(bytes.NewReader(manifest), inputfile.Limits{Bytes: 64 << 10, Nodes: 10_000})
	if err != nil {
		return err
	}
	for _, text := range objects {
		var o unstructured.Unstructured
		if err = o.UnmarshalJSON(text); err == nil {
			err = c.Apply(ctx, client.ApplyConfigurationFromUnstructured(&o), client.FieldOwner(markers.Product), client.ForceOwnership)
		}
		if err != nil {
			return fmt.Errorf("failed to apply %s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return nil
}

// readerConfig copies none of the administrator's credentials. The controller always verifies the server's certificate,
// so if the administrator does not, the CA comes from the token Secret.
func (a *Admin) readerConfig(ctx context.Context, c client.Reader) (*rest.Config, error) {
	var secret corev1.Secret
	if err := c.Get(ctx, readerKey, &secret); err != nil {
		return nil, err
	}
	if len(secret.Data[corev1.ServiceAccountTokenKey]) == 0 {
		return nil, errors.New("its Secret has no token")
	}
	reader := &rest.Config{
		Host: a.config.Host, Proxy: a.config.Proxy, BearerToken: string(secret.Data[corev1.ServiceAccountTokenKey]),
		TLSClientConfig: rest.TLSClientConfig{ServerName: a.config.ServerName, CAData: a.config.CAData},
	}
	if a.config.Insecure {
		reader.CAData = secret.Data[corev1.ServiceAccountRootCAKey]
	}
	return reader, nil
}
