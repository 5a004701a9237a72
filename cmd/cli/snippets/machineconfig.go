package snippets

const (
	etcdMachineConfigName = "98-etcd-disk"
	etcdMachineConfigFile = etcdMachineConfigName + ".yaml"
	etcdMachineConfigPath = "openshift/" + etcdMachineConfigFile
)

// etcdDocuments returns the file that has openshift-install mount the etcd disk, if there is such a disk.
func (s *snippet) etcdDocuments() []document {
	device := s.EtcdDevice()
	if device == "" {
		return nil
	}
	return []document{{file: etcdMachineConfigPath, header: []string{etcdMachineConfigPath + ", in the installation directory"}, body: etcdMachineConfig(device)}}
}

type ignitionConfig struct {
	Ignition struct {
		Version string `yaml:"version"`
	} `yaml:"ignition"`
	Storage struct {
		Filesystems []ignitionFilesystem `yaml:"filesystems"`
	} `yaml:"storage"`
	Systemd struct {
		Units []systemdUnit `yaml:"units"`
	} `yaml:"systemd"`
}

type ignitionFilesystem struct {
	Device         quoted `yaml:"device"`
	Path           string `yaml:"path"`
	Format         string `yaml:"format"`
	Label          string `yaml:"label"`
	WipeFilesystem bool   `yaml:"wipeFilesystem"`
}

type systemdUnit struct {
	Name     string `yaml:"name"`
	Enabled  bool   `yaml:"enabled"`
	Contents string `yaml:"contents"`
}

const etcdMountUnit = `[Unit]
Before=local-fs.target
[Mount]
What=/dev/disk/by-label/etcd
Where=/var/lib/etcd
Type=xfs
[Install]
RequiredBy=local-fs.target
`

// etcdMachineConfig has Ignition format the disk once, at the first boot.
func etcdMachineConfig(device string) manifest {
	var config ignitionConfig
	config.Ignition.Version = "3.2.0"
	config.Storage.Filesystems = []ignitionFilesystem{{Device: quoted(device), Path: "/var/lib/etcd", Format: "xfs", Label: "etcd", WipeFilesystem: true}}
	config.Systemd.Units = []systemdUnit{{Name: "var-lib-etcd.mount", Enabled: true, Contents: etcdMountUnit}}
	return manifest{
		APIVersion: "machineconfiguration.openshift.io/v1",
		Kind:       "MachineConfig",
		Metadata:   metadata{Name: etcdMachineConfigName, Labels: map[string]role{"machineconfiguration.openshift.io/role": master}},
		Spec:       map[string]ignitionConfig{"config": config},
	}
}
