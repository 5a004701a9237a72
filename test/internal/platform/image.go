package platform

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	registrationv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/importer"
)

// dropInsecureSkipVerify prunes the field, as the CRD of CDI before 1.66 does. The server then runs its own importer.
var dropInsecureSkipVerify = newRule("datavolumes", func(_ context.Context, _ *cluster, r *review[cdiv1.DataVolume]) error {
	if source := r.object.Spec.Source; source != nil && source.HTTP != nil {
		source.HTTP.InsecureSkipVerify = nil
	}
	return nil
}, registrationv1.Create)

// runImporters runs the built-in importer for its pods, because the lab runs no containers.
func runImporters(ctx context.Context, c *cluster) error {
	var pods corev1.PodList
	err := c.List(ctx, &pods, client.InNamespace(c.namespace), client.HasLabels{markers.ImportFor}, client.MatchingFields{"status.phase": "Running"})
	for i := range pods.Items {
		err = errors.Join(err, c.runImporter(ctx, &pods.Items[i]))
	}
	return err
}

type memoryFile struct{ bytes.Buffer }

func (*memoryFile) Close() error { return nil }

func (c *cluster) runImporter(ctx context.Context, pod *corev1.Pod) error {
	env := map[string]string{}
	for _, variable := range pod.Spec.Containers[0].Env {
		env[variable.Name] = variable.Value
	}
	job, err := importer.FromEnvironment(func(name string) (string, bool) { return env[name], env[name] != "" })
	if err != nil {
		return err
	}
	image := &memoryFile{}
	options := importer.Options{Target: func() (io.WriteCloser, error) { return image, nil }, Logger: slog.New(slog.DiscardHandler)}
	if err := importer.Run(ctx, job, options); err != nil {
		return err
	}
	target := slices.IndexFunc(pod.Spec.Volumes, func(v corev1.Volume) bool { return v.PersistentVolumeClaim != nil })
	if err := c.store(ctx, pod.Spec.Volumes[target].PersistentVolumeClaim.ClaimName, image); err != nil {
		return err
	}
	return c.Status().Patch(ctx, pod, client.RawPatch(types.MergePatchType, []byte(`{"status": {"phase": "Succeeded"}}`)))
}

// store tells the lab's guests what a claim holds.
func (c *cluster) store(ctx context.Context, claimName string, image io.Reader) error {
	data, err := io.ReadAll(image)
	if err != nil {
		return err
	}
	content, _, err := guest.ImageContent(data)
	if err != nil {
		return err
	}
	patch := fmt.Appendf(nil, `{"metadata": {"annotations": {%q: %q, %q: "%d"}}}`, guest.KeyContent, content, guest.KeyContentSize, len(data))
	claim := &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Namespace: c.namespace, Name: claimName}}
	return c.Patch(ctx, claim, client.RawPatch(types.MergePatchType, patch))
}

// uploadTokenCRD stands in for CDI's aggregated API.
const uploadTokenCRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: uploadtokenrequests.upload.cdi.kubevirt.io}
spec:
  group: upload.cdi.kubevirt.io
  scope: Namespaced
  names: {plural: uploadtokenrequests, kind: UploadTokenRequest}
  versions: [{name: v1beta1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]`

// issueUploadToken makes the request's name, which is that of its claim, the token.
var issueUploadToken = newRule("uploadtokenrequests", func(_ context.Context, _ *cluster, r *review[map[string]any]) error {
	r.object["status"] = map[string]string{"token": r.Name}
	return nil
}, registrationv1.Create)

func (c *cluster) issuesUploadTokens() bool {
	request := c.parse("{apiVersion: upload.cdi.kubevirt.io/v1beta1, kind: UploadTokenRequest, metadata: {name: probe}}")
	request.SetNamespace(c.namespace)
	return c.Create(c.t.Context(), request, client.DryRunAll) == nil && request.Object["status"] != nil
}

// serveUploads publishes an upload proxy. The CRD stays, because the garbage collector pauses when a kind disappears.
func (c *cluster) serveUploads() {
	require.NoError(c.t, client.IgnoreAlreadyExists(c.Create(c.t.Context(), c.parse(uploadTokenCRD))))
	url, ca := c.serveTLS(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		claim, found := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		if !found {
			w.WriteHeader(http.StatusBadRequest)
		} else if err := c.store(r.Context(), claim, r.Body); err != nil {
			http.Error(w, err.Error(), http.StatusInternalServerError)
		}
	}))
	c.patch("{apiVersion: cdi.kubevirt.io/v1beta1, kind: CDIConfig, metadata: {name: config}}", fmt.Sprintf("status: {uploadProxyURL: %q, uploadProxyCA: %q}", url, ca))
}
