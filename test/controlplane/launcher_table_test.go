package controlplane

// A sample is a part of a control plane's spec, in YAML. The samples of one group set the same fields, so a spec has at most one.

func inTemplate(fields string) string { return "template: {spec: {" + fields + "}}" }
func inDomain(fields string) string   { return inTemplate("domain: {" + fields + "}") }
func inDevices(fields string) string  { return inDomain("devices: {" + fields + "}") }

func withVolume(source string) string {
	return inTemplate("volumes: [{name: extra, " + source + "}], domain: {devices: {disks: [{name: extra, disk: {bus: virtio}}]}}")
}

func withInterface(fields string) string {
	return "{networks: [{name: pod}], " + inDevices("interfaces: [{name: pod, "+fields+"}]") + "}"
}

// predictableSamples must get a prediction.
var predictableSamples = [][]string{
	// The fields of the spec.
	{"cpu: 1", "cpu: 3", "cpu: 8", "cpu: 17", "cpu: 64"},
	{"memory: 2Gi", "memory: 6146Mi", "memory: 16Gi", "memory: 200Gi"},
	{
		"dedicatedCPUs: true",
		"{dedicatedCPUs: true, " + inDomain("cpu: {isolateEmulatorThread: true}") + "}",
		"{dedicatedCPUs: true, template: {metadata: {annotations: {alpha.kubevirt.io/EmulatorThreadCompleteToEvenParity: ''}}, " +
			"spec: {domain: {cpu: {isolateEmulatorThread: true}}}}}",
		"{dedicatedCPUs: true, hugepages: 2Mi, " + inDomain("cpu: {numa: {guestMappingPassthrough: {}}}") + "}",
	},
	{"hugepages: 2Mi", "hugepages: 1Gi"},
	{"architecture: amd64", "architecture: arm64", "{architecture: s390x, firmware: BIOS}"},
	{"firmware: BIOS", "firmware: UEFISecureBoot"},
	{"dataDisks: [{name: etcd, size: 1Gi}]"},
	{"userData: {secretNames: [data]}", "userData: {secretNames: [data], dataSource: ConfigDrive}"},
	{"readiness: {exec: [ls]}", "readiness: {disabled: true}"},
	{"priorityClassName: kubevirt-cluster-critical", "terminationGracePeriodSeconds: 5"},
	{
		"placement: {nodeSelector: {rack: a, site: own}}", "placement: {tolerations: [{key: a, operator: Exists}], antiAffinity: Preferred}",
		"placement: {topologySpreadConstraints: [{maxSkew: 1, topologyKey: zone, whenUnsatisfiable: DoNotSchedule}]}",
	},
	{
		onMachineNetwork, "networks: [{name: pod, binding: plain}]",
		"networks: [{name: a, networkAttachmentDefinition: device}, {name: b, networkAttachmentDefinition: device}]",
		"networks: [{name: pod}, {name: vf, networkAttachmentDefinition: device, binding: sriov}]",
		withInterface("model: e1000e"), withInterface("bootOrder: 3, acpiIndex: 1, pciAddress: '0000:81:00.0', tag: a, state: up"),
		withInterface("ports: [{port: 22}], dhcpOptions: {bootFileName: a}"),
	},
	// The fields of the template.
	{inDomain("cpu: {model: Icelake-Server}"), inDomain("cpu: {model: host-passthrough}"), inDomain("cpu: {model: host-model}")},
	{inDomain("cpu: {sockets: 2, maxSockets: 4}"), inDomain("cpu: {threads: 2}")},
	{inDomain("machine: {type: pc-q35-rhel9.6.0}"), inDomain("memory: {maxGuest: 512Gi}")},
	{
		inDomain("resources: {requests: {cpu: 1500m}}"), inDomain("resources: {limits: {cpu: 8}}"),
		inDomain("resources: {requests: {memory: 1234567890}}"), inDomain("resources: {limits: {memory: 256Gi}}"),
		"{memory: 4Gi, " + inDomain("resources: {requests: {cpu: 2, memory: 4Gi}, limits: {cpu: 2, memory: 4Gi}}") + "}",
		"{memory: 4Gi, " + inDomain("resources: {requests: {memory: 6Gi}, limits: {memory: 8Gi}}") + "}",
		inDomain("resources: {overcommitGuestOverhead: true}"), inDomain("resources: {requests: {ephemeral-storage: 1Gi}}"),
		inDomain("resources: {limits: {ephemeral-storage: 2Gi, example.com/licence: 2}}"),
	},
	{inDevices("tpm: {}"), inDevices("tpm: {enabled: false}"), inDevices("tpm: {persistent: true}")},
	{inDevices("gpus: [{name: a, deviceName: example.com/gpu, tag: a}, {name: b, deviceName: example.com/gpu}]")},
	{inDevices("hostDevices: [{name: c, deviceName: example.com/nvme, tag: a}]")},
	{inDevices("autoattachGraphicsDevice: false"), inDevices("autoattachGraphicsDevice: true")},
	{inDevices("autoattachSerialConsole: false"), inDevices("logSerialConsole: false"), inDevices("logSerialConsole: true")},
	{
		inDevices("autoattachInputDevice: true, autoattachMemBalloon: false, autoattachPodInterface: false, disableHotplug: true"),
		inDevices("blockMultiQueue: true, networkInterfaceMultiqueue: true, useVirtioTransitional: true, rng: {}"),
		inDevices("inputs: [{name: tablet, type: tablet, bus: usb}], sound: {name: a}, watchdog: {name: dog, i6300esb: {action: reset}}"),
	},
	{
		withVolume("emptyDisk: {capacity: 1Gi}"), withVolume("configMap: {name: a}"), withVolume("secret: {secretName: a}"),
		withVolume("serviceAccount: {serviceAccountName: default}"), withVolume("persistentVolumeClaim: {claimName: disk-2}"),
		inDevices("disks: [{name: root, cache: none, io: native, errorPolicy: stop, dedicatedIOThread: true, shareable: true, tag: a, " +
			"blockSize: {matchVolume: {}}}]"),
	},
	{inTemplate("livenessProbe: {exec: {command: [ls]}}"), inTemplate("livenessProbe: {guestAgentPing: {}}"), inTemplate("startStrategy: Paused")},
	{
		inDomain("chassis: {asset: a}, clock: {utc: {}}, ioThreadsPolicy: auto, rebootPolicy: Terminate"),
		inDomain("features: {acpi: {}, apic: {}, kvm: {hidden: true}, pvspinlock: {}}"),
		inTemplate("hostname: a, subdomain: b, dnsPolicy: ClusterFirst, dnsConfig: {searches: [example.test]}"),
		inTemplate("accessCredentials: [{sshPublicKey: {source: {secret: {secretName: a}}, propagationMethod: {qemuGuestAgent: {users: [a]}}}}]"),
	},
	{inTemplate("affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" +
		"{matchExpressions: [{key: a, operator: Exists}]}, {matchExpressions: [{key: b, operator: Exists}]}]}}}")},
}

// unpredictableSamples change the pod in ways that are not modelled.
var unpredictableSamples = []string{
	inDomain("cpu: {features: [{name: avx2}]}"),
	inDomain("ioThreadsPolicy: supplementalPool, ioThreads: {supplementalPoolThreadCount: 2}"),
	inDevices("autoattachVSOCK: true"),
	"{dedicatedCPUs: true, networks: [{name: pod, binding: sidecar}]}",
	`{dedicatedCPUs: true, template: {metadata: {annotations: {hooks.kubevirt.io/hookSidecars: '[{"image": "lab.invalid/hook"}]'}}}}`,
}

// launcherGates are the feature gates that the samples need.
const launcherGates = "AlignCPUs, CPUManager, DeclarativeHotplugVolumes, HostDevices, MultiArchitecture, RebootPolicy, Sidecar, VSOCK"

// commonKubeVirtConfig selects a label that no node has, so that no pod starts.
const commonKubeVirtConfig = `spec: {configuration: {
  network: {binding: {plain: {domainAttachmentType: tap}, sidecar: {sidecarImage: lab.invalid/binding}}},
  developerConfiguration: {nodeSelectors: {site: nowhere}, featureGates: [` + launcherGates + `, ExternalNetResourceInjection]}}}`

// kubeVirtConfigs are merge patches for KubeVirt, on top of the common one. The last two follow Harvester and OpenShift, and go
// beyond them.
var kubeVirtConfigs = map[string]string{
	"defaults": "{}",
	"overcommitted": `spec: {configuration: {additionalGuestMemoryOverheadRatio: "1.5", virtualMachineOptions: {disableSerialConsoleLog: {}},
  developerConfiguration: {memoryOvercommit: 150, cpuAllocationRatio: 3, useEmulation: true,
    featureGates: [` + launcherGates + `], disabledFeatureGates: [ExternalNetResourceInjection]}}}`,
	"tuned": `{metadata: {annotations: {alpha.kubevirt.io/EmulatorThreadCompleteToEvenParity: ""}}, spec: {configuration: {
  cpuModel: Skylake-Server, cpuRequest: 250m, vmRolloutStrategy: LiveUpdate,
  architectureConfiguration: {amd64: {machineType: pc-q35-rhel9.8.0}},
  supportContainerResources: [{type: guest-console-log, resources: {requests: {cpu: 7m}, limits: {memory: 70M}}}]}}}`,
}
