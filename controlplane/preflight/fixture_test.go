package preflight

import (
	"cmp"
	"context"
	"fmt"
	"net"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/runtime/serializer"
	clienttesting "k8s.io/client-go/testing"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// objects maps "Kind namespace/name" to YAML. clusterWith merges them into a valid cluster; gone removes an object.
type objects map[string]string

func (o objects) and(more objects) objects {
	return objects(labels.Merge(labels.Set(o), labels.Set(more)))
}

const (
	gone = "null"

	planeKey      = "VirtualizedControlPlane site/prod"
	kubeVirtKey   = "KubeVirt foreign/foreign"
	classKey      = "StorageClass /fast"
	networkKey    = "NetworkAttachmentDefinition site/machines"
	quotaKey      = "ResourceQuota site/quota"
	limitRangeKey = "LimitRange site/range"
	priorityKey   = "PriorityClass /" + markers.MemberPriorityClass
	poolKey       = "IPAddressPool foreign/foreign"
)

func validObjects() objects {
	all := objects{
		planeKey: `{metadata: {generation: 1}, spec: {replicas: 3, cpu: 8, memory: 16Gi, architecture: amd64, firmware: UEFI, rootDisk: {size: 120Gi},
  networks: [{name: machines, networkAttachmentDefinition: machines, macAddresses: ["02:00:00:00:00:0a"]}], placement: {topologyKey: host},
  cluster: {domain: prod.test, apiVIPs: [192.0.2.1], ingressVIPs: [192.0.2.2], machineNetworks: [192.0.2.0/24]},
  template: {spec: {domain: {resources: {requests: {cpu: 8}}}}}}}`,
		priorityKey:            "{value: 1000, preemptionPolicy: Never}",
		kubeVirtKey:            "status: {observedKubeVirtVersion: v1.9.0}",
		classKey:               `metadata: {annotations: {storageclass.kubernetes.io/is-default-class: "true"}}`,
		networkKey:             cni(`"type": "bridge"`),
		"CDI /cdi":             "status: {observedVersion: v1.66.0}",
		"StorageProfile /fast": "status: {claimPropertySets: [{accessModes: [ReadWriteMany, ReadWriteOnce], volumeMode: Block}]}",
	}
	for _, name := range []string{"a", "b", "c", "d"} {
		all["Node /"+name] = `{metadata: {labels: {kubevirt.io/schedulable: "true", kubernetes.io/arch: amd64, zone: one, host: ` + name + `,
    machine-type.node.kubevirt.io/q35: "true"}},
  status: {conditions: [{type: Ready, status: "True"}], allocatable: {cpu: 16, memory: 32Gi, pods: 110, ephemeral-storage: 100Gi,
    devices.kubevirt.io/kvm: 1k, devices.kubevirt.io/tun: 1k, devices.kubevirt.io/vhost-net: 1k}}}`
	}
	return all
}

func cni(fields string) string { return "spec: {config: '{" + fields + "}'}" }

func pod(labels, phase string) string {
	const owner = "{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: prod-0, uid: a, controller: true}"
	return "{metadata: {labels: {" + labels + "}, ownerReferences: [" + owner + "]}, " +
		"spec: {nodeName: a, containers: [{resources: {requests: {memory: 16Gi}}}]}, status: {phase: " + phase + "}}"
}

var (
	scheme = hosting.Scheme()
	groups = map[string]string{
		"VirtualizedControlPlane": v1alpha1.GroupVersion.String(), "StorageClass": "storage.k8s.io/v1", "NetworkAttachmentDefinition": "k8s.cni.cncf.io/v1",
		"KubeVirt": "kubevirt.io/v1", "VirtualMachine": "kubevirt.io/v1", "VirtualMachineInstance": "kubevirt.io/v1",
		"CDI": "cdi.kubevirt.io/v1beta1", "StorageProfile": "cdi.kubevirt.io/v1beta1",
		"PodDisruptionBudget": "policy/v1",
		"CSIDriver":           "storage.k8s.io/v1", "PriorityClass": "scheduling.k8s.io/v1", "IPAddressPool": "metallb.io/v1beta1",
	}
	prod = client.ObjectKey{Namespace: "site", Name: "prod"}
)

func clusterWith(t *testing.T, changes objects) client.WithWatch {
	t.Helper()
	b := fake.NewClientBuilder().WithScheme(scheme).WithStatusSubresource(&v1alpha1.VirtualizedControlPlane{}).
		WithObjectTracker(clienttesting.NewObjectTracker(scheme, serializer.NewCodecFactory(scheme).UniversalDecoder()))
	base := validObjects()
	for key := range labels.Merge(labels.Set(base), labels.Set(changes)) {
		if changes[key] == gone {
			continue
		}
		kind, name, _ := strings.Cut(key, " ")
		namespace, name, _ := strings.Cut(name, "/")
		text := fmt.Appendf(nil, `{"apiVersion": %q, "kind": %q, "metadata": {"namespace": %q, "name": %q}}`, cmp.Or(groups[kind], "v1"), kind, namespace, name)
		for _, layer := range []string{base[key], changes[key]} {
			patch, err := yaml.YAMLToJSON([]byte(cmp.Or(layer, "{}")))
			require.NoError(t, err)
			text, err = jsonpatch.MergePatch(text, patch)
			require.NoError(t, err)
		}
		o := &unstructured.Unstructured{}
		require.NoError(t, o.UnmarshalJSON(text))
		b.WithObjects(o)
	}
	return b.Build()
}

func resolve(_ context.Context, name string) ([]string, error) {
	if strings.HasSuffix(name, ".wild.test.") {
		return []string{"192.0.2.1"}, nil
	}
	switch name {
	case "api.prod.test.", "api-int.prod.test.", "api.outer.test.":
		return []string{"192.0.2.1"}, nil
	case "preflight.apps.prod.test.", "preflight.apps.outer.test.":
		return []string{"192.0.2.2"}, nil
	}
	return nil, &net.DNSError{IsNotFound: !strings.Contains(name, "silent")}
}

func planeOf(t *testing.T, c client.Reader) *v1alpha1.VirtualizedControlPlane {
	t.Helper()
	plane := &v1alpha1.VirtualizedControlPlane{}
	require.NoError(t, c.Get(t.Context(), prod, plane))
	return plane
}

func reportOf(t *testing.T, c client.Reader) Report {
	t.Helper()
	facts, err := Read(t.Context(), Source{Reader: c, Resolve: resolve}, planeOf(t, c))
	require.NoError(t, err)
	return facts[0].Check()
}

// afterList calls hook after each successful list. The hook may edit the result or fail the call.
func afterList(c client.WithWatch, hook func(client.ObjectList, *client.ListOptions) error) client.WithWatch {
	return interceptor.NewClient(c, interceptor.Funcs{List: func(ctx context.Context, c client.WithWatch, l client.ObjectList, o ...client.ListOption) error {
		if err := c.List(ctx, l, o...); err != nil {
			return err
		}
		return hook(l, new(client.ListOptions).ApplyOptions(o))
	}})
}
