package model

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// The wire types declare the JSON fields that are read from API objects. Decoding skips all others, notably
// managedFields.
type wireMeta struct {
	Name              string            `json:"name"`
	Namespace         string            `json:"namespace"`
	UID               string            `json:"uid"`
	ResourceVersion   string            `json:"resourceVersion"`
	Generation        int64             `json:"generation"`
	CreationTimestamp time.Time         `json:"creationTimestamp"`
	DeletionTimestamp time.Time         `json:"deletionTimestamp"`
	Labels            map[string]string `json:"labels"`
	Annotations       *wireAnnotations  `json:"annotations"`
}

type wireAnnotations struct {
	Annotations
	wireLegacyAnnotations
	Audit           string `json:"kubevirt-redfish.io/audit"` // on an Event
	AwaitsNode      string `json:"kubevirt-redfish.io/awaits-host"`
	BootRecord      string `json:"kubevirt-redfish.io/boot-record"` // on a VMI
	LastRestore     string `json:"restore.kubevirt.io/lastRestoreUID"`
	DiskFirst       string `json:"kubevirt-redfish.io/boot-disk-first"`
	Harvester       string `json:"harvesterhci.io/vmRunStrategy"`
	HealthyVMI      string `json:"kubevirt-redfish.io/healthy-vmi"`
	Manufacturer    string `json:"kubevirt-redfish.io/manufacturer"`
	Model           string `json:"kubevirt-redfish.io/model"`
	Member          string `json:"kubevirt-redfish.io/member-status"`
	ResetProtection string `json:"kubevirt-redfish.io/reset-protection"`
}

// Annotations holds the annotations that are cached verbatim.
type Annotations struct {
	RunStrategy        RunStrategy `json:"kubevirt-redfish.io/run-strategy"`
	StoppedRunStrategy RunStrategy `json:"kubevirt-redfish.io/stopped-run-strategy"`
	PowerOn            string      `json:"kubevirt-redfish.io/power-on"`
	Boot               string      `json:"kubevirt-redfish.io/boot"`
	BootAction         string      `json:"kubevirt-redfish.io/boot-action"`
	EFIStore           string      `json:"kubevirt-redfish.io/efi-store"`
	InstallerBoot      string      `json:"kubevirt-redfish.io/installer-boot"`
	Hold               string      `json:"kubevirt-redfish.io/hold-off"`
	MediaCd            string      `json:"kubevirt-redfish.io/media-cd"`
	MediaUSB           string      `json:"kubevirt-redfish.io/media-usb"`
	Credentials        string      `json:"kubevirt-redfish.io/bmc-credentials"`
	LoginOwner         string      `json:"kubevirt-redfish.io/bmc-credentials-owner"`
	Namesakes          string      `json:"kubevirt-redfish.io/namesakes"`
	Indicator          string      `json:"kubevirt-redfish.io/indicator-led"`
}

// wireLegacyAnnotations holds the annotations of the legacy implementation. Absent ones are nil.
type wireLegacyAnnotations struct {
	Enabled *string `json:"redfish.boot.source.override.enabled"`
	Target  *string `json:"redfish.boot.source.override.target"`
	Mode    *string `json:"redfish.boot.source.override.mode"`
	Orders  *string `json:"redfish.boot.once.original-config"`
	VMI     *string `json:"redfish.boot.once.vmi-uid"`
	Policy  *string `json:"redfish.boot.once.original-reboot-policy"`
	Image   *string `json:"virtual-media.redfish/cdrom0"`
	Failed  *string `json:"import-failed.redfish/cdrom0"`
}

type WireVM struct {
	Metadata wireMeta `json:"metadata"`
	Spec     struct {
		Running             *bool                    `json:"running"`
		RunStrategy         RunStrategy              `json:"runStrategy"`
		Instancetype        *wireMatcher             `json:"instancetype"`
		Preference          *wireMatcher             `json:"preference"`
		DataVolumeTemplates []wireDataVolumeTemplate `json:"dataVolumeTemplates"`
		VolumesStrategy     string                   `json:"updateVolumesStrategy"`
		Template            struct {
			Metadata *struct {
				Annotations map[string]string `json:"annotations"`
			} `json:"metadata"`
			Spec wireSpec `json:"spec"`
		} `json:"template"`
	} `json:"spec"`
	Status struct {
		RunStrategy     RunStrategy     `json:"runStrategy"`
		PrintableStatus string          `json:"printableStatus"`
		Created         bool            `json:"created"`
		Observed        int64           `json:"observedGeneration"`
		Snapshot        string          `json:"snapshotInProgress"`
		Restore         string          `json:"restoreInProgress"`
		Conditions      []wireCondition `json:"conditions"`
		Requests        []struct {
			Action string `json:"action"`
			UID    string `json:"uid"`
		} `json:"stateChangeRequests"`
		StartFailure *struct {
			Count      int        `json:"consecutiveFailCount"`
			RetryAfter *time.Time `json:"retryAfterTimestamp"`
		} `json:"startFailure"`
		BlockTracking struct {
			State string `json:"state"`
		} `json:"changedBlockTracking"`
		InstancetypeRef *wireRef `json:"instancetypeRef"`
		PreferenceRef   *wireRef `json:"preferenceRef"`
	} `json:"status"`
}

type wireMatcher struct {
	Kind         string `json:"kind"`
	Name         string `json:"name"`
	RevisionName string `json:"revisionName"`
}

type wireRef struct {
	Revision *struct {
		Name string `json:"name"`
	} `json:"controllerRevisionRef"`
}

type wireDataVolumeTemplate struct {
	Metadata struct {
		Name        string            `json:"name"`
		Annotations map[string]string `json:"annotations"`
	} `json:"metadata"`
	Spec struct {
		PVC     wirePVCSpec `json:"pvc"`
		Storage wirePVCSpec `json:"storage"`
		Source  *struct {
			Blank *struct{} `json:"blank"`
		} `json:"source"`
	} `json:"spec"`
}

type wirePVCSpec struct {
	VolumeName string    `json:"volumeName"`
	Selector   *struct{} `json:"selector"`
	Resources  struct {
		Requests wireStorage `json:"requests"`
	} `json:"resources"`
}

type wireStorage struct {
	Storage wireQuantity `json:"storage"`
}

// wireSpec is a VirtualMachineInstanceSpec.
type wireSpec struct {
	Architecture   string       `json:"architecture"`
	Hostname       string       `json:"hostname"`
	StartStrategy  string       `json:"startStrategy"`
	Grace          *int64       `json:"terminationGracePeriodSeconds"`
	ReadinessProbe *struct{}    `json:"readinessProbe"`
	LivenessProbe  *struct{}    `json:"livenessProbe"`
	Domain         wireDomain   `json:"domain"`
	Volumes        []wireVolume `json:"volumes"`
}

type wireDomain struct {
	CPU struct {
		Sockets int32  `json:"sockets"`
		Cores   int32  `json:"cores"`
		Threads int32  `json:"threads"`
		Model   string `json:"model"`
	} `json:"cpu"`
	Memory struct {
		Guest     wireQuantity `json:"guest"`
		Hugepages struct {
			PageSize string `json:"pageSize"` // not validated by the API server
		} `json:"hugepages"`
	} `json:"memory"`
	Resources struct {
		Requests wireResources `json:"requests"`
		Limits   wireResources `json:"limits"`
	} `json:"resources"`
	Firmware *struct {
		UUID       string          `json:"uuid"`
		Serial     string          `json:"serial"`
		Bootloader *wireBootloader `json:"bootloader"`
		KernelBoot struct {
			Container struct {
				KernelPath string `json:"kernelPath"`
			} `json:"container"`
		} `json:"kernelBoot"`
	} `json:"firmware"`
	Features     wireFeatures `json:"features"`
	RebootPolicy string       `json:"rebootPolicy"`
	Chassis      *wireChassis `json:"chassis"`
	Devices      struct {
		Disks       []wireDisk `json:"disks"`
		Filesystems []struct {
			Name string `json:"name"`
		} `json:"filesystems"`
		Interfaces []struct {
			Name      string    `json:"name"`
			MAC       string    `json:"macAddress"`
			BootOrder int64     `json:"bootOrder"`
			State     string    `json:"state"`
			Passt     *struct{} `json:"passtBinding"`
		} `json:"interfaces"`
		TPM            *wireTPM   `json:"tpm"`
		HostDevices    []struct{} `json:"hostDevices"`
		DisableHotplug bool       `json:"disableHotplug"`
		PodInterface   *bool      `json:"autoattachPodInterface"`
		SerialConsole  *bool      `json:"autoattachSerialConsole"`
		LogConsole     *bool      `json:"logSerialConsole"`
	} `json:"devices"`
}

type wireBootloader struct {
	BIOS *struct {
		UseSerial *bool `json:"useSerial"`
	} `json:"bios"`
	EFI *struct {
		SecureBoot *bool `json:"secureBoot"`
		Persistent *bool `json:"persistent"`
	} `json:"efi"`
}

type wireResources struct {
	CPU    wireQuantity `json:"cpu"`
	Memory wireQuantity `json:"memory"`
}

type wireDisk struct {
	Name      string      `json:"name"`
	Serial    string      `json:"serial"`
	BootOrder int64       `json:"bootOrder"`
	Disk      *wireTarget `json:"disk"`
	LUN       *wireTarget `json:"lun"`
	CDROM     *wireTarget `json:"cdrom"`
	// The remaining fields of a disk.
	Cache     wirePresence `json:"cache"`
	IO        wirePresence `json:"io"`
	IOThread  wirePresence `json:"dedicatedIOThread"`
	Tag       wirePresence `json:"tag"`
	BlockSize wirePresence `json:"blockSize"`
	Shareable wirePresence `json:"shareable"`
	OnError   wirePresence `json:"errorPolicy"`
	Tracking  wirePresence `json:"changedBlockTracking"`
}

// wirePresence is true if the field is present.
type wirePresence bool

// UnmarshalJSON implements json.Unmarshaler.
func (w *wirePresence) UnmarshalJSON([]byte) error {
	*w = true
	return nil
}

type wireTarget struct {
	Bus string `json:"bus"`
}

type wirePVCSource struct {
	ClaimName    string `json:"claimName"`
	Hotpluggable bool   `json:"hotpluggable"`
}

type wireCapacity struct {
	Capacity wireQuantity `json:"capacity"`
}

// wireVolume has at most one source. Sources whose fields are not needed are empty structs.
type wireVolume struct {
	Name       string `json:"name"`
	DataVolume *struct {
		Name         string `json:"name"`
		Hotpluggable bool   `json:"hotpluggable"`
	} `json:"dataVolume"`
	PersistentVolumeClaim *wirePVCSource `json:"persistentVolumeClaim"`
	Ephemeral             *struct {
		PersistentVolumeClaim *wirePVCSource `json:"persistentVolumeClaim"`
	} `json:"ephemeral"`
	EmptyDisk        *wireCapacity `json:"emptyDisk"`
	HostDisk         *wireCapacity `json:"hostDisk"`
	MemoryDump       *struct{}     `json:"memoryDump"`
	ContainerDisk    *struct{}     `json:"containerDisk"`
	CloudInitNoCloud *struct{}     `json:"cloudInitNoCloud"`
	CloudInitConfig  *struct{}     `json:"cloudInitConfigDrive"`
}

type WireVMI struct {
	Metadata wireMeta `json:"metadata"`
	Spec     wireSpec `json:"spec"`
	Status   struct {
		Phase       string          `json:"phase"`
		NodeName    string          `json:"nodeName"`
		Conditions  []wireCondition `json:"conditions"`
		Transitions []struct {
			Phase string    `json:"phase"`
			At    time.Time `json:"phaseTransitionTimestamp"`
		} `json:"phaseTransitionTimestamps"`
		Interfaces []struct {
			Name      string   `json:"name"`
			MAC       string   `json:"mac"`
			Addresses []string `json:"ipAddresses"`
			LinkState string   `json:"linkState"`
		} `json:"interfaces"`
		Volumes []struct {
			Name  string `json:"name"`
			Phase string `json:"phase"`
			Size  int64  `json:"size"`
			Claim *struct {
				Name     string      `json:"claimName"`
				Capacity wireStorage `json:"capacity"`
				Requests wireStorage `json:"requests"`
			} `json:"persistentVolumeClaimInfo"`
		} `json:"volumeStatus"`
		Topology struct {
			Sockets int32 `json:"sockets"`
			Cores   int32 `json:"cores"`
			Threads int32 `json:"threads"`
		} `json:"currentCPUTopology"`
		Memory struct {
			GuestCurrent wireQuantity `json:"guestCurrent"`
		} `json:"memory"`
		GuestOS struct {
			PrettyName string `json:"prettyName"`
		} `json:"guestOSInfo"`
	} `json:"status"`
}

type wireCondition struct {
	Type               string    `json:"type"`
	Status             string    `json:"status"`
	Reason             string    `json:"reason"`
	Message            string    `json:"message"`
	LastTransitionTime time.Time `json:"lastTransitionTime"`
}

type WirePVC struct {
	Metadata wireVolumeMeta `json:"metadata"`
	Spec     struct {
		wirePVCSpec
		Class       string   `json:"storageClassName"`
		VolumeMode  string   `json:"volumeMode"`
		AccessModes []string `json:"accessModes"`
		DataSource  struct {
			Kind string `json:"kind"`
		} `json:"dataSource"`
	} `json:"spec"`
	Status struct {
		Capacity wireStorage `json:"capacity"`
	} `json:"status"`
}

// Value returns an annotation that this service writes.
func (a *Annotations) Value(name string) string {
	switch name {
	case markers.PowerOn:
		return a.PowerOn
	case markers.Boot:
		return a.Boot
	case markers.EFIStore:
		return a.EFIStore
	case record.InstallationAnnotation:
		return a.InstallerBoot
	case record.HoldAnnotation:
		return a.Hold
	case BootActionAnnotation:
		return a.BootAction
	case markers.StoppedRunStrategy:
		return string(a.StoppedRunStrategy)
	case record.LoginOwnerAnnotation:
		return a.LoginOwner
	case record.NamesakesAnnotation:
		return a.Namesakes
	case markers.Indicator:
		return a.Indicator
	case markers.MediaCd:
		return a.MediaCd
	case markers.MediaUSB:
		return a.MediaUSB
	default:
		panic("unknown annotation " + name) // a programming error
	}
}
