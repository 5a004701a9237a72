package platform

import "slices"

// Profile is a platform with its default settings.
type Profile struct {
	Name string
	// UpgradesByTaint is true if an upgrade sets KubeVirt's drain taint, and waits for the VMIs to leave before it drains.
	UpgradesByTaint bool
	// ConcurrentDrains is how many nodes an upgrade drains at once.
	ConcurrentDrains int
	// BacksUpOnlyClaims is true if the platform's backups skip dataVolume volumes.
	BacksUpOnlyClaims bool
	// HidesReboots is true if neither rebootPolicy nor a serial console log shows a guest's reboot.
	HidesReboots bool

	// kubeVirt holds merge patches for the KubeVirt resource, in YAML.
	kubeVirt []string
	// classes begins with the default one.
	classes []storageClass
	rules   []rule
	// controllers run repeatedly.
	controllers []controller
}

type storageClass struct {
	name string
	// local classes wait for the first consumer, and pin a volume to its node.
	local bool
	// modes are the claimPropertySets of its StorageProfile. They follow CDI v1.65.0,
	// pkg/storagecapabilities/storagecapabilities.go.
	modes []string
}

const (
	manyBlock      = "{accessModes: [ReadWriteMany], volumeMode: Block}"
	onceBlock      = "{accessModes: [ReadWriteOnce], volumeMode: Block}"
	onceFilesystem = "{accessModes: [ReadWriteOnce], volumeMode: Filesystem}"
)

// Profiles returns all platforms.
func Profiles() []Profile {
	return []Profile{upstream(), openShift(), upgradedOpenShift(), openShift5(), harvester19(), harvester110(), k3s()}
}

// Named returns the profile of that name, which must exist.
func Named(name string) Profile {
	profiles := Profiles()
	return profiles[slices.IndexFunc(profiles, func(p Profile) bool { return p.Name == name })]
}

// upstream is KubeVirt 1.9 and CDI 1.66, as the lab runs them, on a CSI driver without shared volumes.
func upstream() Profile {
	return Profile{Name: "upstream", ConcurrentDrains: 1, classes: []storageClass{{name: "standard", modes: []string{onceFilesystem}}}}
}

// openShift is OpenShift Virtualization 4.22 on Ceph RBD. It follows hyperconverged-cluster-operator v1.18.1:
// controllers/handlers/kubevirt.go, and the defaults in api/v1beta1/hyperconverged_types.go.
func openShift() Profile {
	return Profile{
		Name: "openshift-4.22", ConcurrentDrains: 1,
		kubeVirt: []string{`
metadata: {labels: {app.kubernetes.io/managed-by: hco-operator}}
spec:
  workloadUpdateStrategy: {workloadUpdateMethods: [LiveMigrate]}
  configuration:
    evictionStrategy: LiveMigrate
    vmRolloutStrategy: LiveUpdate
    developerConfiguration:
      featureGates: [HotplugVolumes]
      disabledFeatureGates: [RebootPolicy, DeclarativeHotplugVolumes, ExternalNetResourceInjection]`},
		classes: []storageClass{{name: "ceph-rbd", modes: []string{manyBlock, onceBlock, onceFilesystem}}},
		rules:   []rule{dropInsecureSkipVerify, requireLauncherSCC},
	}
}

// openShift5 is OpenShift Virtualization 5.0, with CDI 1.66. It follows hyperconverged-cluster-operator v1.19.1, which
// disables every beta gate that it does not enable.
func openShift5() Profile {
	p := openShift()
	p.Name = "openshift-5.0"
	p.rules = []rule{requireLauncherSCC}
	p.kubeVirt = append(p.kubeVirt, `
spec:
  configuration:
    developerConfiguration:
      featureGates: [CPUManager, Snapshot, HostDevices, DeclarativeHotplugVolumes, RebootPolicy, ExternalNetResourceInjection]
      disabledFeatureGates: [ImageVolume, PasstBinding, NodeRestriction]`)
	return p
}

// upgradedOpenShift was installed as 4.18. Its HyperConverged resource has kept the default of disableSerialConsoleLog
// from hyperconverged-cluster-operator v1.14.0, api/v1beta1/hyperconverged_types.go.
func upgradedOpenShift() Profile {
	p := openShift()
	p.Name = "openshift-upgraded"
	p.HidesReboots = true
	p.kubeVirt = append(p.kubeVirt, "spec: {configuration: {virtualMachineOptions: {disableSerialConsoleLog: {}}}}")
	return p
}

// harvester19 follows Harvester v1.9.1: deploy/charts/harvester for KubeVirt and the classes, command_pre_drain in
// package/upgrade/upgrade_node.sh, and volumeToPVCMappings in pkg/controller/master/backup/backup.go.
func harvester19() Profile {
	return Profile{
		Name: "harvester-1.9", UpgradesByTaint: true, ConcurrentDrains: 1, BacksUpOnlyClaims: true,
		kubeVirt: []string{`
spec:
  workloadUpdateStrategy: {workloadUpdateMethods: [LiveMigrate]}
  configuration:
    vmStateStorageClass: vmstate-persistence
    vmRolloutStrategy: LiveUpdate
    additionalGuestMemoryOverheadRatio: "1.5"
    developerConfiguration:
      featureGates: [CPUManager, DeclarativeHotplugVolumes, HostDevices]
      disabledFeatureGates: [RebootPolicy, ExternalNetResourceInjection]`},
		classes: []storageClass{
			{name: "harvester-longhorn", modes: []string{manyBlock, onceBlock}},
			{name: "vmstate-persistence", modes: []string{onceBlock}},
		},
		rules: []rule{
			dropInsecureSkipVerify, restoreRunStrategy, requireSATAForEmptyDrives, requireKnownNetworks, protectClaimsOfVMs,
			manageNodeAffinity,
			// longhorn-manager v1.11.0, webhook/resources/volumeattachment/validator.go: the second node is for a migration.
			limitAttachments(2),
		},
		controllers: []controller{storeRunStrategies},
	}
}

// harvester110 follows the same files of Harvester v1.10.0, whose rules have not changed. It has KubeVirt 1.9, and disables most
// of its beta gates.
func harvester110() Profile {
	p := harvester19()
	p.Name = "harvester-1.10"
	p.kubeVirt = append(p.kubeVirt, `
spec:
  configuration:
    developerConfiguration:
      featureGates: [CPUManager, HostDevices]
      disabledFeatureGates: [ExternalNetResourceInjection, ImageVolume, NodeRestriction, PasstBinding, RebootPolicy, Snapshot]`)
	return p
}

// k3s is upstream's KubeVirt on the class of k3s 0362e38, manifests/local-storage.yaml, for which CDI knows no modes. Its
// upgrade follows the agents' plan in system-upgrade-controller d357e23, examples/k3s-upgrade.yaml.
func k3s() Profile {
	return Profile{Name: "k3s", ConcurrentDrains: 2, classes: []storageClass{{name: "local-path", local: true}}, rules: []rule{requireDirectoryModes}}
}
