package kubevirt

import (
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
)

// The wire types (see [wire]) are the parts of the API objects that records are made of. What is not named here is
// skipped while decoding, managedFields above all.

type wireMeta struct {
	Name              string            `json:"name"`
	Namespace         string            `json:"namespace"`
	UID               string            `json:"uid"`
	ResourceVersion   string            `json:"resourceVersion"`
	Generation        int64             `json:"generation"`
	CreationTimestamp time.Time         `json:"creationTimestamp"`
	DeletionTimestamp time.Time         `json:"deletionTimestamp"`
	Labels            map[string]string `json:"labels"`
	Annotations       *wireNotes        `json:"annotations"`
}

// wireNotes are the annotations that are read; the others are skipped without being kept.
type wireNotes struct {
	wireAnnotations
	AwaitsHost      string `json:"kubevirt-redfish.io/awaits-host"`
	DiskFirst       string `json:"kubevirt-redfish.io/boot-disk-first"`
	ResetProtection string `json:"kubevirt-redfish.io/reset-protection"`
}

// wireAnnotations are those that are kept as they are written.
type wireAnnotations struct {
	RunStrategy        strategy `json:"kubevirt-redfish.io/run-strategy"`
	StoppedRunStrategy strategy `json:"kubevirt-redfish.io/stopped-run-strategy"`
	PowerOn            string   `json:"kubevirt-redfish.io/power-on"`
	Boot               string   `json:"kubevirt-redfish.io/boot"`
	EFIStore           string   `json:"kubevirt-redfish.io/efi-store"`
	MediaCd            string   `json:"kubevirt-redfish.io/media-cd"`
	MediaUSB           string   `json:"kubevirt-redfish.io/media-usb"`
	Credentials        string   `json:"kubevirt-redfish.io/bmc-credentials"`
	wireEarlier
}

// wireEarlier are the annotations of the earlier product; nil for one that is not there.
type wireEarlier struct {
	Enabled  *string `json:"redfish.boot.source.override.enabled"`
	Target   *string `json:"redfish.boot.source.override.target"`
	Mode     *string `json:"redfish.boot.source.override.mode"`
	Orders   *string `json:"redfish.boot.once.original-config"`
	Instance *string `json:"redfish.boot.once.vmi-uid"`
	Policy   *string `json:"redfish.boot.once.original-reboot-policy"`
	Image    *string `json:"virtual-media.redfish/cdrom0"`
}

type wireVM struct {
	Metadata wireMeta `json:"metadata"`
	Spec     struct {
		Running             *bool          `json:"running"`
		RunStrategy         strategy       `json:"runStrategy"`
		Instancetype        *wireMatcher   `json:"instancetype"`
		Preference          *wireMatcher   `json:"preference"`
		DataVolumeTemplates []wireTemplate `json:"dataVolumeTemplates"`
		Template            struct {
			Spec wireSpec `json:"spec"`
		} `json:"template"`
	} `json:"spec"`
	Status struct {
		RunStrategy     strategy        `json:"runStrategy"`
		PrintableStatus string          `json:"printableStatus"`
		Created         bool            `json:"created"`
		Observed        int64           `json:"observedGeneration"`
		Conditions      []wireCondition `json:"conditions"`
		Requests        []struct {
			Action string `json:"action"`
			UID    string `json:"uid"`
		} `json:"stateChangeRequests"`
		StartFailure *struct {
			Count      int       `json:"consecutiveFailCount"`
			RetryAfter time.Time `json:"retryAfterTimestamp"`
		} `json:"startFailure"`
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

// wireTemplate is a DataVolume template: its size, in either of its two places, and whether it is blank.
type wireTemplate struct {
	Metadata struct {
		Name string `json:"name"`
	} `json:"metadata"`
	Spec struct {
		PVC     wireClaimSpec `json:"pvc"`
		Storage wireClaimSpec `json:"storage"`
		Source  *struct {
			Blank *struct{} `json:"blank"`
		} `json:"source"`
	} `json:"spec"`
}

type wireClaimSpec struct {
	Resources struct {
		Requests wireStorage `json:"requests"`
	} `json:"resources"`
}

type wireStorage struct {
	Storage *resource.Quantity `json:"storage"`
}

// wireSpec is a VirtualMachineInstanceSpec.
type wireSpec struct {
	Architecture string       `json:"architecture"`
	Grace        *int64       `json:"terminationGracePeriodSeconds"`
	Domain       wireDomain   `json:"domain"`
	Volumes      []wireVolume `json:"volumes"`
}

type wireDomain struct {
	CPU struct {
		Sockets int32  `json:"sockets"`
		Cores   int32  `json:"cores"`
		Threads int32  `json:"threads"`
		Model   string `json:"model"`
	} `json:"cpu"`
	Memory struct {
		Guest     *resource.Quantity `json:"guest"`
		Hugepages struct {
			PageSize string `json:"pageSize"` // text without a check by the API server
		} `json:"hugepages"`
	} `json:"memory"`
	Resources struct {
		Requests wireComputing `json:"requests"`
		Limits   wireComputing `json:"limits"`
	} `json:"resources"`
	Firmware *struct {
		UUID       string          `json:"uuid"`
		Serial     string          `json:"serial"`
		Bootloader *wireBootloader `json:"bootloader"`
	} `json:"firmware"`
	Features *struct {
		SMM *struct {
			Enabled *bool `json:"enabled"`
		} `json:"smm"`
	} `json:"features"`
	RebootPolicy string `json:"rebootPolicy"`
	Chassis      struct {
		Asset string `json:"asset"`
		SKU   string `json:"sku"`
	} `json:"chassis"`
	Devices struct {
		Disks       []wireDisk `json:"disks"`
		Filesystems []struct {
			Name string `json:"name"`
		} `json:"filesystems"`
		Interfaces []struct {
			Name      string `json:"name"`
			MAC       string `json:"macAddress"`
			BootOrder int64  `json:"bootOrder"`
		} `json:"interfaces"`
	} `json:"devices"`
}

type wireBootloader struct {
	BIOS *struct{} `json:"bios"`
	EFI  *struct {
		SecureBoot *bool `json:"secureBoot"`
		Persistent bool  `json:"persistent"`
	} `json:"efi"`
}

type wireComputing struct {
	CPU    *resource.Quantity `json:"cpu"`
	Memory *resource.Quantity `json:"memory"`
}

type wireDisk struct {
	Name      string      `json:"name"`
	Serial    string      `json:"serial"`
	BootOrder int64       `json:"bootOrder"`
	Disk      *wireTarget `json:"disk"`
	LUN       *wireTarget `json:"lun"`
	CDROM     *wireTarget `json:"cdrom"`
	// What else a disk can have.
	Cache     present `json:"cache"`
	IO        present `json:"io"`
	IOThread  present `json:"dedicatedIOThread"`
	Tag       present `json:"tag"`
	BlockSize present `json:"blockSize"`
	Shareable present `json:"shareable"`
	OnError   present `json:"errorPolicy"`
	Tracking  present `json:"changedBlockTracking"`
}

// present is true of a member that is there.
type present bool

// UnmarshalJSON is part of json.Unmarshaler.
func (w *present) UnmarshalJSON([]byte) error {
	*w = true
	return nil
}

type wireTarget struct {
	Bus string `json:"bus"`
}

type wireClaim struct {
	ClaimName string `json:"claimName"`
}

type wireCapacity struct {
	Capacity *resource.Quantity `json:"capacity"`
}

// wireVolume is a volume; at most one of its sources is set. Sources without content of interest are empty
// objects.
type wireVolume struct {
	Name       string `json:"name"`
	DataVolume *struct {
		Name         string `json:"name"`
		Hotpluggable bool   `json:"hotpluggable"`
	} `json:"dataVolume"`
	PersistentVolumeClaim *wireClaim `json:"persistentVolumeClaim"`
	Ephemeral             *struct {
		PersistentVolumeClaim *wireClaim `json:"persistentVolumeClaim"`
	} `json:"ephemeral"`
	EmptyDisk        *wireCapacity `json:"emptyDisk"`
	HostDisk         *wireCapacity `json:"hostDisk"`
	ContainerDisk    *struct{}     `json:"containerDisk"`
	CloudInitNoCloud *struct{}     `json:"cloudInitNoCloud"`
	CloudInitConfig  *struct{}     `json:"cloudInitConfigDrive"`
}

type wireVMI struct {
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
			GuestCurrent *resource.Quantity `json:"guestCurrent"`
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

type wirePVC struct {
	Metadata wireVolumeMeta `json:"metadata"`
	Spec     struct {
		wireClaimSpec
		Class       string   `json:"storageClassName"`
		VolumeMode  string   `json:"volumeMode"`
		AccessModes []string `json:"accessModes"`
	} `json:"spec"`
	Status struct {
		Capacity wireStorage `json:"capacity"`
	} `json:"status"`
}
