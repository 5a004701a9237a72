package preflight

import (
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

const bundle = `
{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, metadata: {name: cp, namespace: written}}
---
{apiVersion: v1, kind: Secret, metadata: {name: moved, namespace: written}, stringData: {userdata: text}}
---
{apiVersion: v1, kind: Secret, metadata: {name: defaulted}}
---
{apiVersion: v1, kind: Secret, metadata: {name: foreign, namespace: other}}
---
{apiVersion: v1, kind: Secret, metadata: {name: encrypted}, data: {userdata: "ENC[hunter]"}}
---
{apiVersion: v1, kind: ResourceQuota, metadata: {name: raised}, spec: {hard: {pods: 9}}}
---
{apiVersion: cdi.kubevirt.io/v1beta1, kind: DataVolume, metadata: {name: golden}}
---
{apiVersion: snapshot.storage.k8s.io/v1, kind: VolumeSnapshot, metadata: {name: golden}}
`

func TestObjectsInTheFileCountAsApplied(t *testing.T) {
	manifest, err := parse(bundle)
	require.NoError(t, err)
	manifest.move(manifest.Planes[0].GetNamespace(), "site")
	stored := &corev1.ResourceQuota{ObjectMeta: metav1.ObjectMeta{Namespace: "site", Name: "raised"}}
	stored.Status.Used = corev1.ResourceList{corev1.ResourcePods: resource.MustParse("2")}
	c, warnings := withPending(fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(stored).Build(), manifest.Others, "site")
	require.Equal(t, []string{`Secret "encrypted" in the file is malformed or encrypted, so it does not count as present`}, warnings)

	var secret corev1.Secret
	get := func(name string, into client.Object) error {
		return c.Get(t.Context(), client.ObjectKey{Namespace: "site", Name: name}, into)
	}
	require.NoError(t, get("moved", &secret))
	require.Equal(t, "text", string(secret.Data["userdata"]))
	require.NoError(t, get("defaulted", &corev1.Secret{}))
	require.NoError(t, get("golden", &corev1.PersistentVolumeClaim{}))
	require.True(t, apierrors.IsNotFound(get("foreign", &corev1.Secret{})))
	require.True(t, apierrors.IsNotFound(get("moved", &corev1.ConfigMap{})))

	var snapshot unstructured.Unstructured
	snapshot.SetAPIVersion("snapshot.storage.k8s.io/v1")
	snapshot.SetKind("VolumeSnapshot")
	require.NoError(t, get("golden", &snapshot))
	require.Equal(t, map[string]any{"readyToUse": true}, snapshot.Object["status"])

	var quotas corev1.ResourceQuotaList
	require.NoError(t, c.List(t.Context(), &quotas, client.InNamespace("site")))
	require.Len(t, quotas.Items, 1)
	require.EqualValues(t, 9, quotas.Items[0].Spec.Hard.Pods().Value())
	require.EqualValues(t, 2, quotas.Items[0].Status.Used.Pods().Value())
}

func TestNamespaceInTheFileAddsItsLabels(t *testing.T) {
	manifest, err := parse(bundle + "---\n{apiVersion: v1, kind: Namespace, metadata: {name: site, labels: {added: a}}}")
	require.NoError(t, err)
	stored := &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: "site", Labels: map[string]string{"kept": "b"}}}
	c, _ := withPending(fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(stored).Build(), manifest.Others, "site")
	var applied corev1.Namespace
	require.NoError(t, c.Get(t.Context(), client.ObjectKeyFromObject(stored), &applied))
	require.Equal(t, map[string]string{"added": "a", "kept": "b"}, applied.Labels)
}
