package capacity

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// InjectorName is the project whose webhook adds the resource of a NetworkAttachmentDefinition to the pods that use it.
// Its own manifests, the SR-IOV operator and HCO 1.19 all have this in the names of its pods.
const InjectorName = "network-resources-injector"

func isInjector(p *corev1.Pod) bool {
	return p.Status.Phase == corev1.PodRunning && strings.Contains(p.Name, InjectorName)
}

// RequestsNetworkDevices reports whether a member's pod will request the node resources that its networks name. KubeVirt
// added them itself until the gate ExternalNetResourceInjection, which is on by default in 1.9 and always in 1.10.
func (c *Cluster) RequestsNetworkDevices(kubeVirt *kubevirtv1.KubeVirt) bool {
	isLeftToInjector := vmpolicy.IsKubeVirtAtLeast(kubeVirt, 10) || vmpolicy.HasGate(kubeVirt, "ExternalNetResourceInjection")
	return !isLeftToInjector || c.hasInjector
}
