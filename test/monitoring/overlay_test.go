package monitoring

import (
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	appsv1 "k8s.io/api/apps/v1"
	corev1 "k8s.io/api/core/v1"
	networkingv1 "k8s.io/api/networking/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/intstr"
	"sigs.k8s.io/yaml"
)

// readObject returns the only object of a kind in the matching files under manifests. They are rendered from the chart.
func readObject[T any](t *testing.T, pattern, kind string) (object T) {
	t.Helper()
	paths, err := filepath.Glob("../../manifests/" + pattern)
	require.NoError(t, err)
	var found []string
	for _, path := range paths {
		for document := range strings.SplitSeq(readFile(t, path), "\n---\n") {
			if strings.Contains(document, "\nkind: "+kind+"\n") {
				found = append(found, document)
			}
		}
	}
	require.Len(t, found, 1, "%s in %s", kind, pattern)
	require.NoError(t, yaml.Unmarshal([]byte(found[0]), &object))
	return object
}

type serviceMonitor struct {
	Spec struct {
		Selector  metav1.LabelSelector
		Endpoints []struct{ Port string }
	}
}

func TestPrometheusReachesThePodsUnderTheExpectedJobName(t *testing.T) {
	for _, component := range components {
		overlay, base := "overlays/monitoring/"+component+".yaml", "base/"+component+"/*.yaml"
		monitor, service := readObject[serviceMonitor](t, overlay, "ServiceMonitor").Spec, readObject[corev1.Service](t, overlay, "Service")
		require.Equal(t, service.Labels, monitor.Selector.MatchLabels)
		require.Equal(t, service.Spec.Ports[0].Name, monitor.Endpoints[0].Port)
		for _, other := range readObject[corev1.Service](t, base, "Service").Spec.Ports {
			require.NotEqual(t, monitor.Endpoints[0].Port, other.Name, "the pods would be scraped twice")
		}
		require.Equal(t, []string{service.Name}, findAll(`job="(.*?)"`, readFile(t, filesDir+component+"-rules.yaml")))
		require.Contains(t, readFile(t, filesDir+"dashboard.json"), `job=\"`+service.Name+`\"`)

		pod := readObject[appsv1.Deployment](t, base, "Deployment").Spec.Template
		require.True(t, labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(pod.Labels)), component)
		port := corev1.ContainerPort{Name: service.Spec.Ports[0].TargetPort.StrVal, ContainerPort: service.Spec.Ports[0].Port}
		require.Contains(t, pod.Spec.Containers[0].Ports, port)
		require.True(t, slices.ContainsFunc(readObject[networkingv1.NetworkPolicy](t, base, "NetworkPolicy").Spec.Ingress, admitsAllPods(port)), component)
	}
}

func admitsAllPods(port corev1.ContainerPort) func(networkingv1.NetworkPolicyIngressRule) bool {
	return func(rule networkingv1.NetworkPolicyIngressRule) bool {
		return *rule.Ports[0].Port == intstr.FromInt32(port.ContainerPort) && slices.ContainsFunc(rule.From, func(peer networkingv1.NetworkPolicyPeer) bool {
			return peer.PodSelector == nil && peer.NamespaceSelector != nil && peer.NamespaceSelector.Size() == 0
		})
	}
}

func TestRenderingKeepsRulesAndDashboardIntact(t *testing.T) {
	for _, component := range components {
		var want any
		require.NoError(t, yaml.Unmarshal([]byte(readFile(t, filesDir+component+"-rules.yaml")), &want))
		require.Equal(t, want, readObject[struct{ Spec any }](t, "overlays/monitoring/"+component+".yaml", "PrometheusRule").Spec)
	}
	dashboard := readObject[corev1.ConfigMap](t, "overlays/monitoring/dashboard.yaml", "ConfigMap")
	require.JSONEq(t, readFile(t, filesDir+"dashboard.json"), dashboard.Data["kubevirt-redfish.json"])
}
