// Package record defines what the server, the controller and the commands store on a VM for one another, and what
// they conclude from that and from the marks that Kubernetes, KubeVirt and CDI leave on its claims.
//
// It does no I/O, and imports only internal/markers and internal/text. Read first: [Intent], [PendingStart],
// [Installation], [PlainVM].
package record

import (
	"encoding/json"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// BootRecordAnnotation, on a VM's template, holds what undoes the server's changes of the boot settings. It belongs to
// the server alone.
const BootRecordAnnotation = markers.Prefix + "boot-record"

// IsOneTimeBoot reports whether a VMI with this value of [BootRecordAnnotation] was created for a one-time boot of an installer.
func IsOneTimeBoot(annotation string) bool {
	var boot struct {
		Enabled string `json:"enabled"`
	}
	return Decode(annotation, &boot) == nil && boot.Enabled == "Once"
}

// USBDisk names the disk and the volume of the virtual USB stick, as [markers.CdDisk] does those of the virtual CD.
const USBDisk = "kubevirt-redfish-usb"

// PersistentStateLabel is KubeVirt's label on the PVC with a VM's EFI variables and TPM state. Its value is the VM's
// name. It is also the prefix of the PVC's name.
const PersistentStateLabel = "persistent-state-for"

// Decode decodes a record that has times, and rejects one that Encode could not encode again: Go reads
// the zone +24:00, but does not write it.
func Decode(text string, into any) error {
	if err := json.Unmarshal([]byte(text), into); err != nil {
		return err
	}
	_, err := json.Marshal(into)
	return err
}

// Encode encodes a struct of strings, numbers and times. That cannot fail if the times come from the clock or
// from Decode.
func Encode(v any) string {
	text, err := json.Marshal(v)
	if err != nil {
		panic(err)
	}
	return string(text)
}
