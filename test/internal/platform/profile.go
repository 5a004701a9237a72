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
	return []Profile{upstream(), openShift(), upgradedOpenShift(), harvester(), k3s()}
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
		Name: "openshift", ConcurrentDrains: 1,
		kubeVirt: []string{`
metadata: {labels: {app.kubernetes.io/managed-by: hco-operator}}
spec:
  workloadUpdateStrategy: {workloadUpdateMethods: [LiveMigrate]}
  configuration:
    evictionStrategy: LiveMigrate
    vmRolloutStrategy: LiveUpdate
    developerConfiguration: {featureGates: [HotplugVolumes], disabledFeatureGates: [RebootPolicy, DeclarativeHotplugVolumes]}`},
		classes: []storageClass{{name: "ceph-rbd", modes: []string{manyBlock, onceBlock, onceFilesystem}}},
		rules:   []rule{dropInsecureSkipVerify, requireLauncherSCC},
	}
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

// harvester follows Harvester v1.8.2: deploy/charts/harvester for KubeVirt and the classes, command_pre_drain in
// package/upgrade/upgrade_node.sh, and volumeToPVCMappings in pkg/controller/master/backup/backup.go.
func harvester() Profile {
	return Profile{
		Name: "harvester", UpgradesByTaint: true, ConcurrentDrains: 1, BacksUpOnlyClaims: true,
		kubeVirt: []string{`
spec:
  workloadUpdateStrategy: {workloadUpdateMethods: [LiveMigrate]}
  configuration:
    vmStateStorageClass: vmstate-persistence
    vmRolloutStrategy: LiveUpdate
    developerConfiguration: {featureGates: [DeclarativeHotplugVolumes], disabledFeatureGates: [RebootPolicy]}`},
		classes: []storageClass{
			{name: "harvester-longhorn", modes: []string{manyBlock, onceBlock}},
			{name: "vmstate-persistence", modes: []string{onceBlock}},
		},
		rules: []rule{
			dropInsecureSkipVerify, restoreRunStrategy, requireSATAForEmptyDrives, requireKnownNetworks, protectClaimsOfVMs,
			// longhorn-manager v1.11.0, webhook/resources/volumeattachment/validator.go: the second node is for a migration.
			limitAttachments(2),
		},
		controllers: []controller{storeRunStrategies},
	}
}

// k3s is upstream's KubeVirt on the class of k3s 0362e38, manifests/local-storage.yaml, for which CDI knows no modes. Its
// upgrade follows the agents' plan in system-upgrade-controller d357e23, examples/k3s-upgrade.yaml.
func k3s() Profile {
	return Profile{Name: "k3s", ConcurrentDrains: 2, classes: []storageClass{{name: "local-path", local: true}}, rules: []rule{requireDirectoryModes}}
}
