package platform

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/wait"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// cluster is the lab, as its administrator sees it.
type cluster struct {
	client.Client
	t         testing.TB
	namespace string
}

// controller makes one pass over the test's namespace.
type controller func(context.Context, *cluster) error

const interval = 500 * time.Millisecond

// Apply changes the lab until the test ends. The rules apply only in namespace, but the settings and the default storage
// class are cluster-wide, so no other test may use the lab meanwhile.
func (p Profile) Apply(t testing.TB, admin client.Client, namespace string) {
	t.Helper()
	c := &cluster{Client: admin, t: t, namespace: namespace}
	for _, patch := range p.kubeVirt {
		c.patch("{apiVersion: kubevirt.io/v1, kind: KubeVirt, metadata: {namespace: kubevirt, name: kubevirt}}", patch)
	}
	c.patch("{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: lab-rwo}}", "metadata: {annotations: null}")
	for i, class := range p.classes {
		c.createClass(class, i == 0)
	}
	c.serveUploads()
	c.serveRules(append(slices.Clone(p.rules), issueUploadToken))
	harness.Eventually(t, c.issuesUploadTokens, "the API server calls the webhooks")
	for _, pass := range append(slices.Clone(p.controllers), runImporters) {
		c.start(pass)
	}
}

func (c *cluster) createClass(class storageClass, isDefault bool) {
	binding := "Immediate"
	if class.local {
		binding = "WaitForFirstConsumer"
	}
	c.create(c.parse(fmt.Sprintf(`{apiVersion: storage.k8s.io/v1, kind: StorageClass, provisioner: lab.kubevirt-redfish.io/storage,
  metadata: {name: %s, annotations: {storageclass.kubernetes.io/is-default-class: "%t"}}, volumeBindingMode: %s, parameters: {local: "%t"}}`,
		class.name, isDefault, binding, class.local)))
	c.create(c.parse(fmt.Sprintf(`{apiVersion: cdi.kubevirt.io/v1beta1, kind: StorageProfile, metadata: {name: %[1]s}, spec: {},
  status: {storageClass: %[1]s, claimPropertySets: [%[2]s]}}`, class.name, strings.Join(class.modes, ", "))))
}

func (c *cluster) start(pass controller) {
	var running sync.WaitGroup
	c.t.Cleanup(running.Wait)
	running.Go(func() {
		wait.UntilWithContext(c.t.Context(), func(ctx context.Context) {
			if err := pass(ctx, c); err != nil && ctx.Err() == nil {
				c.t.Log("a controller of the platform will retry:", err)
			}
		}, interval)
	})
}

func (c *cluster) parse(text string) *unstructured.Unstructured {
	o := &unstructured.Unstructured{}
	require.NoError(c.t, yaml.Unmarshal([]byte(text), o))
	return o
}

// create deletes the object when the test ends.
func (c *cluster) create(o client.Object) {
	ctx := context.WithoutCancel(c.t.Context())
	require.NoError(c.t, c.Create(ctx, o))
	c.t.Cleanup(func() { require.NoError(c.t, c.Delete(ctx, o)) })
}

// patch merges YAML into an object, and restores the object when the test ends.
func (c *cluster) patch(reference, patch string) {
	ctx := context.WithoutCancel(c.t.Context())
	original := c.parse(reference)
	require.NoError(c.t, c.Get(ctx, client.ObjectKeyFromObject(original), original))
	raw, err := yaml.YAMLToJSON([]byte(patch))
	require.NoError(c.t, err)
	current := original.DeepCopy()
	require.NoError(c.t, c.Patch(ctx, current, client.RawPatch(types.MergePatchType, raw)))
	c.t.Cleanup(func() {
		require.NoError(c.t, c.Get(ctx, client.ObjectKeyFromObject(current), current))
		original.SetResourceVersion(current.GetResourceVersion()) // keeps it out of the patch
		require.NoError(c.t, c.Patch(ctx, original, client.MergeFrom(current)))
	})
}
