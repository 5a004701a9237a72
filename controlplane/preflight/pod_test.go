package preflight

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// tightNodes have just enough room for a member with 8 CPUs and 16Gi, and nothing else.
func tightNodes() objects {
	nodes := objects{}
	for _, name := range []string{"a", "b", "c", "d"} {
		nodes["Node /"+name] = `{metadata: {labels: {kubevirt.io/cpumanager: "true"}},
  status: {allocatable: {cpu: 8500m, memory: 16900Mi, example.com/gpu: 1, hugepages-1Gi: 16Gi}}}`
	}
	return nodes
}

func withDomain(spec, domain string) objects {
	return objects{planeKey: "spec: {" + spec + "template: {spec: {domain: {" + domain + "}}}}"}
}

func TestHostsAreJudgedByThePodThatKubeVirtCreates(t *testing.T) {
	const (
		launcher = "{metadata: {labels: {" + vmpolicy.ClusterLabel + ": prod, kubevirt.io: virt-launcher}, " +
			"ownerReferences: [{apiVersion: kubevirt.io/v1, kind: VirtualMachineInstance, name: prod-0, uid: a, controller: true}]}, " +
			"spec: {nodeName: a, containers: [{resources: {requests: {memory: 16Gi}}}, {resources: {requests: {memory: 1Gi}}}]}}"
		vmi = "{metadata: {labels: {" + vmpolicy.ClusterLabel + ": prod}}, spec: {domain: {cpu: {cores: 8}, memory: {guest: 16Gi}}}}"

		refusedResize = `{spec: {nodeName: a, containers: [{name: a, resources: {requests: {memory: 64Gi}}}]}, status: {
  conditions: [{type: PodResizePending, status: "True", reason: Infeasible}],
  containerStatuses: [{name: a, resources: {requests: {memory: 100Mi}}, allocatedResources: {memory: 100Mi}}]}}`
	)
	overcommit := func(version string) objects {
		return objects{kubeVirtKey: "{spec: {configuration: {developerConfiguration: {memoryOvercommit: 150}}}, " +
			"status: {observedKubeVirtVersion: " + version + "}}", planeKey: "spec: {dedicatedCPUs: true, memory: 18Gi}"}
	}
	for name, c := range map[string]struct {
		changes    objects
		wantStatus Status
		wantReason string
	}{
		"plain":              {nil, Passed, ""},
		"dedicated":          {withDomain("dedicatedCPUs: true, ", ""), Passed, ""},
		"emulator thread":    {withDomain("dedicatedCPUs: true, ", "cpu: {isolateEmulatorThread: true}"), Failed, "9015m needed"},
		"GPU":                {withDomain("", "devices: {gpus: [{name: a, deviceName: example.com/gpu}]}"), Failed, "17.35Gi needed"},
		"CPU model":          {withDomain("", "cpu: {model: Icelake-Server}"), Failed, "a lacks the CPU model Icelake-Server"},
		"machine type":       {withDomain("", "machine: {type: pc-q35-new}"), Failed, "a lacks the machine type pc-q35-new"},
		"TPM":                {withDomain("dedicatedCPUs: true, memory: 16400Mi, ", "devices: {tpm: {}}"), Failed, "lacks memory"},
		"overcommit in 1.9":  {overcommit("v1.9.0"), Passed, "12.47Gi"},
		"overcommit in 1.10": {overcommit("v1.10.0"), Failed, "18.47Gi"},
		"overcommitted hugepages": {
			overcommit("v1.9.0").and(objects{planeKey: "spec: {hugepages: 1Gi}"}), Warning, "hugepages with KubeVirt's memoryOvercommit",
		},
		"refused resize": {objects{"Pod foreign/foreign": refusedResize}, Passed, ""},
		"obsolete host model": {
			objects{"Node /a": "metadata: {labels: {node-labeller.kubevirt.io/obsolete-host-model: 'true'}}"}, Warning, "a is not selected",
		},
		"older label of the CPU manager": {
			objects{kubeVirtKey: "status: {observedKubeVirtVersion: v1.7.0}", planeKey: "spec: {dedicatedCPUs: true}"}, Failed, "no CPU manager",
		},
		"sidecar of a real pod":  {objects{"Pod site/p": launcher, "VirtualMachineInstance site/prod-0": vmi}, Failed, "17Gi needed"},
		"unknown field":          {withDomain("", "cpu: {features: [{name: avx2}]}"), Warning, "unknown what a member's pod needs for spec.domain.cpu.features"},
		"unknown configuration":  {objects{kubeVirtKey: "spec: {configuration: {defaultRuntimeClass: kata}}"}, Warning, "defaultRuntimeClass"},
		"unknown, and too large": {withDomain("memory: 20Gi, ", "cpu: {features: [{name: avx2}]}"), Failed, "lacks memory"},
	} {
		t.Run(name, func(t *testing.T) {
			results := resultsOf(reportOf(t, clusterWith(t, tightNodes().and(c.changes))), CheckHosts)
			worst := results.With(Failed, Warning, NotChecked, Passed)[0]
			require.Equal(t, c.wantStatus, worst.Status, worst)
			require.Contains(t, worst.Reason, c.wantReason)
			require.Equal(t, c.wantStatus == Passed, len(results.With(Passed)) > 0)
		})
	}
}

func TestNetworkDeviceIsRequestedOnlyByKubeVirtOrAnInjector(t *testing.T) {
	const injector = "Pod foreign/virt-network-resources-injector-abc"
	device := objects{networkKey: "metadata: {annotations: {k8s.v1.cni.cncf.io/resourceName: example.com/br1}}"}
	kubeVirt := func(version, disabled string) objects {
		return objects{kubeVirtKey: "{spec: {configuration: {developerConfiguration: {disabledFeatureGates: [" + disabled + "]}}}, " +
			"status: {observedKubeVirtVersion: " + version + "}}"}
	}
	for name, c := range map[string]struct {
		changes     objects
		isRequested bool
	}{
		"1.8":                   {kubeVirt("v1.8.4", ""), true},
		"1.9":                   {nil, false},
		"1.9 without the gate":  {kubeVirt("v1.9.1", "ExternalNetResourceInjection"), true},
		"1.10 without the gate": {kubeVirt("v1.10.0", "ExternalNetResourceInjection"), false},
		"an injector":           {objects{injector: "{spec: {nodeName: a}, status: {phase: Running}}"}, true},
		"an injector that ends": {objects{injector: "{spec: {nodeName: a}, status: {phase: Failed}}"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			report := reportOf(t, clusterWith(t, device.and(c.changes)))
			require.Equal(t, c.isRequested, resultsOf(report, CheckHosts)[0].Status == Failed, "no node has the device")
			require.Equal(t, !c.isRequested, resultsOf(report, "network")[0].DoubtsStart())
		})
	}
}

func TestPodOfEveryExampleCanBePredictedAndGetsNoWarningAboutItsCPUs(t *testing.T) {
	files, err := filepath.Glob("../../manifests/examples/*.yaml")
	require.NoError(t, err)
	examples := 0
	for _, file := range files {
		text, err := os.ReadFile(file)
		require.NoError(t, err)
		for document := range strings.SplitSeq(string(text), "\n---\n") {
			if !strings.Contains(document, "\nkind: VirtualizedControlPlane") {
				continue
			}
			examples++
			c := clusterWith(t, nil)
			plane := planeOf(t, c)
			plane.Spec.Template, plane.Spec.Networks[0].MACAddresses = nil, nil
			require.NoError(t, yaml.Unmarshal([]byte(document), plane), file)
			facts, err := Read(t.Context(), Source{Reader: c, Resolve: resolve}, plane)
			require.NoError(t, err, file)
			require.NoError(t, facts[0].invalid, file)
			require.Empty(t, facts[0].checkUnknownSettings(), file)
			require.Empty(t, facts[0].checkCPURequest().With(Warning), file)
		}
	}
	require.NotZero(t, examples)
}

func TestNewerKubeVirtIsReportedAsUntested(t *testing.T) {
	for version, want := range map[string]Status{"v1.9.1": Passed, "v1.10.3": Passed, "v1.11.0-rc.0": Warning, "v4.22.0": Passed} {
		platform, err := ReadPlatform(t.Context(), clusterWith(t, objects{kubeVirtKey: "status: {observedKubeVirtVersion: " + version + "}"}))
		require.NoError(t, err)
		require.Equal(t, want, platform.CheckKubeVirt()[0].Status, version)
	}
}
