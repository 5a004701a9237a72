package kubevirt

import (
	"encoding/json"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// bootIntent is the value of the annotation [markers.Boot]: the boot override as a client asked for it, and what
// we have changed of the user's definition, for it or for virtual media, so that it can be given back. It is
// immutable.
type bootIntent struct {
	// Version is the format's; a value of a newer one is left alone.
	Version int                         `json:"v"`
	Enabled redfish.BootOverrideEnabled `json:"enabled"`
	Target  redfish.BootSource          `json:"target"`
	// Next is the device that the target UefiBootNext stands for.
	Next bootChoice `json:"next,omitzero"`
	// Instance is the UID of the instance that there was when the override was armed; empty without one.
	Instance string `json:"instance,omitempty"`
	// Since is the newest resourceVersion that was known then. What an instance was before tells nothing about the
	// override.
	Since uint64 `json:"since,omitempty"`
	// Generation is that of the spec before the override was armed.
	Generation int64 `json:"generation,omitempty"`
	// Yields says that the target comes behind the disk, which is blank: the fallback of a KubeVirt without
	// rebootPolicy.
	Yields bool `json:"yields,omitempty"`
	// DiskFirst says that the VM had [markers.BootDiskFirst] when Yields was decided.
	DiskFirst bool `json:"diskFirst,omitempty"`
	// Unused is the observedGeneration of a VM that has been started without running a guest: the disk is blank while that stays.
	Unused int64 `json:"unused,omitempty"`
	// Restart is the UID of the VMI that consumed a one-time override, if the service starts the VM again when that VMI
	// ends without a stop request.
	Restart string `json:"restart,omitempty"`
	// Rank is how many devices come before our CD without an override; nil means that it is the last.
	Rank *int `json:"rank,omitempty"`
	// Disks and NICs are the boot orders that we have written, by device.
	Disks map[string]rewritten `json:"disks,omitempty"`
	NICs  map[string]rewritten `json:"nics,omitempty"`
	// Policy is the user's rebootPolicy, which may be unset, while ours stands in its place.
	Policy *string `json:"policy,omitempty"`
	// Persistent says that the machine kept its EFI variables before a client gave it a BIOS.
	Persistent bool `json:"persistent,omitempty"`
}

// bootChoice is a [redfish.BootDevice] as the annotation has it.
type bootChoice struct {
	ID     string             `json:"name"`
	Source redfish.BootSource `json:"kind"`
}

// rewritten is a boot order that we have written over the user's; 0 is none.
type rewritten struct {
	Was int64 `json:"was,omitempty"`
	Is  int64 `json:"is,omitempty"`
	// Added says that the disk's entry is ours too: KubeVirt adds one for a volume without.
	Added bool `json:"added,omitempty"`
}

// bootIntentVersion is the format that this code writes.
const bootIntentVersion = 1

// noOverride is what a machine without the annotation has.
var noOverride = bootIntent{Version: bootIntentVersion, Enabled: redfish.BootDisabled, Target: redfish.BootNone}

// parseBootIntent reads the annotation; nil when there is none or it is not ours. Everybody who may change the VM
// can write it.
func parseBootIntent(text string) *bootIntent {
	if text == "" {
		return nil
	}
	var b bootIntent
	err := json.Unmarshal([]byte(text), &b)
	if b.foreign() {
		return &bootIntent{Version: b.Version, Enabled: redfish.BootDisabled, Target: redfish.BootNone}
	}
	if err != nil || b.Version < 1 || !b.valid() {
		return nil
	}
	return &b
}

func (b *bootIntent) valid() bool {
	for _, memory := range []map[string]rewritten{b.Disks, b.NICs} {
		for _, r := range memory {
			if r.Was < 0 || r.Is < 0 {
				return false
			}
		}
	}
	if b.Policy != nil && !slices.Contains([]string{"", rebootPolicyReboot, rebootPolicyTerminate}, *b.Policy) {
		return false
	}
	enabled := []redfish.BootOverrideEnabled{redfish.BootDisabled, redfish.BootOnce, redfish.BootContinuous}
	targets := []redfish.BootSource{redfish.BootNone, redfish.BootCd, redfish.BootPxe, redfish.BootHdd, redfish.BootNext}
	return slices.Contains(enabled, b.Enabled) && slices.Contains(targets, b.Target) && (b.Rank == nil || *b.Rank >= 0)
}

// foreign reports whether a newer version of the service has written the annotation.
func (b *bootIntent) foreign() bool { return b != nil && b.Version > bootIntentVersion }

// String is the annotation's value; empty for what needs none.
func (b *bootIntent) String() string {
	if b.Enabled == redfish.BootDisabled && b.Target == redfish.BootNone && b.Next.ID == "" &&
		len(b.Disks) == 0 && len(b.NICs) == 0 && b.Policy == nil && b.Rank == nil && !b.Persistent && b.Unused == 0 && b.Restart == "" {
		return ""
	}
	text, err := json.Marshal(b)
	if err != nil {
		panic(err) // strings and numbers only
	}
	return string(text)
}

// disarmed is b without its override.
func (b *bootIntent) disarmed() *bootIntent {
	left := *b
	left.Enabled, left.Target, left.Instance, left.Yields = redfish.BootDisabled, redfish.BootNone, "", false
	left.Next, left.Since, left.Generation, left.Restart, left.DiskFirst = bootChoice{}, 0, 0, "", false
	return &left
}

// armed reports whether the machine is to boot otherwise than its definition says.
func (b *bootIntent) armed() bool {
	return b != nil && b.Enabled != redfish.BootDisabled && b.Target != redfish.BootNone
}

// aimsAt reports whether the device is one that the override asks for.
func (b *bootIntent) aimsAt(d redfish.BootDevice) bool {
	return d.Source == b.Target || b.Target == redfish.BootNext && bootChoice(d) == b.Next
}

// ofDisk reports whether the override asks for a disk.
func (b *bootIntent) ofDisk() bool {
	return b.Target == redfish.BootHdd || b.Target == redfish.BootNext && b.Next.Source == redfish.BootHdd
}
