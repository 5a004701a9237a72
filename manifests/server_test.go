package manifests_test

import (
	"io/fs"
	"testing"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	policyv1 "k8s.io/api/policy/v1"
	schedulingv1 "k8s.io/api/scheduling/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

func read[T any](t *testing.T, name string) T {
	t.Helper()
	text, err := manifests.Files.ReadFile("base/" + name)
	require.NoError(t, err)
	var v T
	require.NoError(t, yaml.UnmarshalStrict(text, &v), name)
	return v
}

func TestSelectorsAndAccountsMatchPods(t *testing.T) {
	requireMatchingPods(t, "server/")
	requireMatchingPods(t, "controller/")
}

func requireMatchingPods(t *testing.T, dir string) {
	t.Helper()
	d := read[appsv1.Deployment](t, dir+"deployment.yaml")
	pod := d.Spec.Template
	account := read[corev1.ServiceAccount](t, dir+"serviceaccount.yaml")
	require.Equal(t, account.Name, pod.Spec.ServiceAccountName)
	require.Equal(t, account.Namespace, d.Namespace)
	require.Equal(t, account.Namespace, read[corev1.Namespace](t, "server/namespace.yaml").Name)

	service := read[corev1.Service](t, dir+"service.yaml")
	pdb := read[policyv1.PodDisruptionBudget](t, dir+"poddisruptionbudget.yaml")
	policy := read[networkingv1.NetworkPolicy](t, dir+"networkpolicy.yaml")
	for i, port := range pod.Spec.Containers[0].Ports {
		require.Equal(t, port.ContainerPort, policy.Spec.Ingress[i].Ports[0].Port.IntVal)
	}
	require.Equal(t, pod.Spec.Containers[0].Ports[0].Name, service.Spec.Ports[0].TargetPort.StrVal)
	for _, s := range []*metav1.LabelSelector{
		&policy.Spec.PodSelector, d.Spec.Selector, pdb.Spec.Selector, pod.Spec.TopologySpreadConstraints[0].LabelSelector, {MatchLabels: service.Spec.Selector},
	} {
		selector, err := metav1.LabelSelectorAsSelector(s)
		require.NoError(t, err)
		require.True(t, selector.Matches(labels.Set(pod.Labels)), "%s does not match", selector)
		require.False(t, selector.Empty())
	}
	for _, namespace := range []string{service.Namespace, pdb.Namespace} {
		require.Equal(t, d.Namespace, namespace)
	}
	require.Less(t, pdb.Spec.MinAvailable.IntVal, *d.Spec.Replicas, "a node could never be drained")
}

// Replicas see each other's writes with a delay, but a client must read its own writes.
func TestServiceHasSessionAffinity(t *testing.T) {
	require.Greater(t, *read[appsv1.Deployment](t, "server/deployment.yaml").Spec.Replicas, int32(1))
	require.Equal(t, corev1.ServiceAffinityClientIP, read[corev1.Service](t, "server/service.yaml").Spec.SessionAffinity)
}

func TestKustomizationsListEveryManifest(t *testing.T) {
	type kustomization struct {
		metav1.TypeMeta `json:",inline"`
		Resources       []string            `json:"resources"`
		Images          []map[string]string `json:"images"`
		Patches         []map[string]any    `json:"patches"`
		Configurations  []string            `json:"configurations"`
	}
	root := read[kustomization](t, "kustomization.yaml")
	require.Equal(t, "server", root.Resources[0])
	listed := []string{"base/server/kustomization.yaml"}
	for _, name := range root.Resources[1:] {
		listed = append(listed, "base/"+name)
	}
	for _, name := range read[kustomization](t, "server/kustomization.yaml").Resources {
		listed = append(listed, "base/server/"+name)
	}
	all, err := fs.Glob(manifests.Files, "base/*/*.yaml")
	require.NoError(t, err)
	require.ElementsMatch(t, all, listed)
	for _, name := range []string{"server/deployment.yaml", "controller/deployment.yaml"} {
		require.Equal(t, read[appsv1.Deployment](t, name).Spec.Template.Spec.Containers[0].Image, root.Images[0]["name"]+":"+version.Number())
	}
	require.Equal(t, root.Images[0]["name"], root.Images[0]["newName"], "an overlay could not match the name")
}

// The lab has no Service networking, so no lab test covers this.
func TestWebhookTargetsGuardService(t *testing.T) {
	service := read[corev1.Service](t, "controller/service.yaml")
	webhook := read[admissionv1.ValidatingWebhookConfiguration](t, "controller/webhook.yaml").Webhooks[0]
	require.Equal(t, &admissionv1.ServiceReference{Namespace: service.Namespace, Name: service.Name}, webhook.ClientConfig.Service)
	require.EqualValues(t, 443, service.Spec.Ports[0].Port)
}

func TestServerPortsMatchDefaults(t *testing.T) {
	c := read[appsv1.Deployment](t, "server/deployment.yaml").Spec.Template.Spec.Containers[0]
	ports := map[string]int32{}
	for _, p := range c.Ports {
		ports[p.Name] = p.ContainerPort
	}
	require.Equal(t, map[string]int32{"redfish": 8443, "metrics": 8080}, ports)
	require.Equal(t, intstr.FromString("metrics"), c.ReadinessProbe.HTTPGet.Port)
	require.Equal(t, intstr.FromString("metrics"), c.LivenessProbe.HTTPGet.Port)
	require.Equal(t, intstr.FromString("redfish"), read[corev1.Service](t, "server/service.yaml").Spec.Ports[0].TargetPort)
}

func TestServerGetsProxyAndTrustedCA(t *testing.T) {
	pod := read[appsv1.Deployment](t, "server/deployment.yaml").Spec.Template.Spec
	c := pod.Containers[0]
	require.Len(t, c.EnvFrom, 1)
	require.True(t, *c.EnvFrom[0].ConfigMapRef.Optional)
	require.Contains(t, c.Env, corev1.EnvVar{Name: "SSL_CERT_DIR", Value: c.VolumeMounts[1].MountPath})
	require.Equal(t, c.VolumeMounts[1].Name, pod.Volumes[1].Name)
	require.Equal(t, read[corev1.ConfigMap](t, "server/trusted-ca.yaml").Name, pod.Volumes[1].ConfigMap.Name)
}

func TestCrashLoopingReplicasDoNotBlockDrains(t *testing.T) {
	for _, dir := range []string{"server/", "controller/"} {
		pdb := read[policyv1.PodDisruptionBudget](t, dir+"poddisruptionbudget.yaml")
		require.Equal(t, new(policyv1.AlwaysAllow), pdb.Spec.UnhealthyPodEvictionPolicy, dir)
	}
}

func TestControllerHasAPriority(t *testing.T) {
	class := read[schedulingv1.PriorityClass](t, "controller/priorityclass.yaml")
	require.Positive(t, class.Value)
	require.Equal(t, class.Name, read[appsv1.Deployment](t, "controller/deployment.yaml").Spec.Template.Spec.PriorityClassName)
}
