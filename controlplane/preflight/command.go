package preflight

import (
	"encoding/json"
	"fmt"
	"slices"
	"strings"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

type object = map[string]any

// patchCommand returns a shell command that merges spec into an object's.
func patchCommand(resource string, key client.ObjectKey, spec object) string {
	patch, _ := json.Marshal(object{"spec": spec}) // holds only API types
	// A quote in a user's text would end the shell's string.
	quoted := strings.ReplaceAll(string(patch), "'", `\u0027`)
	return fmt.Sprintf("kubectl patch %s %s -n %s --type merge -p '%s'", resource, key.Name, key.Namespace, quoted)
}

// configureCommand returns a command that changes KubeVirt's configuration or, where HCO would revert that, the spec of the
// HyperConverged resource. It names v1beta1, because kubectl prefers v1, whose fields differ.
func configureCommand(k *kubevirtv1.KubeVirt, configuration, hyperConverged object) string {
	if k.Labels[markers.ManagedBy] == "hco-operator" {
		return patchCommand("hyperconvergeds.v1beta1.hco.kubevirt.io", client.ObjectKey{Namespace: k.Namespace, Name: "kubevirt-hyperconverged"}, hyperConverged)
	}
	return patchCommand("kubevirt", client.ObjectKeyFromObject(k), object{"configuration": configuration})
}

func serialLogCommand(k *kubevirtv1.KubeVirt) string {
	return configureCommand(k,
		object{"virtualMachineOptions": object{"disableSerialConsoleLog": nil}},
		object{"virtualMachineOptions": object{"disableSerialConsoleLog": false}})
}

// hotplugCommand repeats the other gates, because a merge patch replaces a list.
func hotplugCommand(k *kubevirtv1.KubeVirt) string {
	const gate, olderGate = "DeclarativeHotplugVolumes", "HotplugVolumes"
	current := ptr.Deref(k.Spec.Configuration.DeveloperConfiguration.DeepCopy(), kubevirtv1.DeveloperConfiguration{})
	others := slices.DeleteFunc(current.FeatureGates, func(g string) bool { return g == gate || g == olderGate })
	gates := object{"featureGates": append(others, gate)}
	if slices.Contains(current.DisabledFeatureGates, gate) {
		gates["disabledFeatureGates"] = slices.DeleteFunc(current.DisabledFeatureGates, func(g string) bool { return g == gate })
	}
	return configureCommand(k, object{"developerConfiguration": gates}, object{"featureGates": object{"declarativeHotplugVolumes": true}})
}
