package upload

import (
	"context"
	"crypto/x509"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	authorizationv1 "k8s.io/api/authorization/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	authorizationclient "k8s.io/client-go/kubernetes/typed/authorization/v1"
	"k8s.io/client-go/rest"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/permission"
)

const (
	cdiPath        = "/apis/cdi.kubevirt.io/v1beta1"
	requestTimeout = 30 * time.Second
)

// required is what Send needs in the volume's namespace.
var required = []permission.Permission{
	{Verb: "get", Group: "cdi.kubevirt.io", Resource: "datavolumes"},
	{Verb: "create", Group: "upload.cdi.kubevirt.io", Resource: "uploadtokenrequests"},
}

// Options say how to reach CDI's upload proxy. Its certificate is always verified.
type Options struct {
	// ProxyURL is the only address to try. By default, the URL in CDIConfig is tried, and then a forwarded port.
	ProxyURL string
	// ProxyCA holds PEM certificates to trust for a URL, beside the system's and the one in CDIConfig.
	ProxyCA []byte
}

// Client uploads to the DataVolumes of one namespace. It is safe for concurrent use.
type Client struct {
	api       rest.Interface
	namespace string
	proxy     *proxy
	// pause is the time between two reads of a volume, and before the first retry of an upload.
	pause time.Duration
}

// NewClient checks that the user may upload in the namespace and that the proxy answers. It changes nothing.
func NewClient(ctx context.Context, config *rest.Config, namespace string, options Options) (*Client, error) {
	if options.ProxyCA != nil && !x509.NewCertPool().AppendCertsFromPEM(options.ProxyCA) {
		return nil, errors.New("the upload proxy's CA file holds no PEM certificate")
	}
	config = rest.CopyConfig(config)
	config.ContentType = "application/json"
	config.AcceptContentTypes = "application/json"
	config.QPS = -1 // each upload paces itself
	authorization, err := authorizationclient.NewForConfig(config)
	if err != nil {
		return nil, err
	}
	if err := checkPermissions(ctx, authorization.SelfSubjectAccessReviews(), namespace); err != nil {
		return nil, err
	}
	c := &Client{api: authorization.RESTClient(), namespace: namespace, pause: 250 * time.Millisecond}
	c.proxy, err = c.findProxy(ctx, config, options)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrNoProxy, err)
	}
	return c, nil
}

func checkPermissions(ctx context.Context, reviews authorizationclient.SelfSubjectAccessReviewInterface, namespace string) error {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	var missing []permission.Permission
	for _, p := range required {
		spec := authorizationv1.SelfSubjectAccessReviewSpec{ResourceAttributes: p.In(namespace)}
		review, err := reviews.Create(ctx, &authorizationv1.SelfSubjectAccessReview{Spec: spec}, metav1.CreateOptions{})
		if err != nil {
			return fmt.Errorf("cannot check the permission to upload: %w", err)
		}
		if !review.Status.Allowed {
			missing = append(missing, p)
		}
	}
	if len(missing) > 0 {
		return fmt.Errorf("to upload a file, you need these permissions in the namespace %s: %s", namespace, permission.Describe(missing))
	}
	return nil
}

func (c *Client) get(ctx context.Context, path string, into any) error {
	return call(ctx, c.api.Get().AbsPath(path), into)
}

// call decodes plain JSON, because the objects come from four API groups, and only a few fields of each are needed.
func call(ctx context.Context, request *rest.Request, into any) error {
	result := request.Timeout(requestTimeout).Do(ctx)
	body, err := result.Raw()
	if err != nil {
		return result.Error() // has the API server's message
	}
	return json.Unmarshal(body, into)
}
