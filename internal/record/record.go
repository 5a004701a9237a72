// Package record defines what the server, the controller and the commands store on a VM for one another.
//
// It does no I/O, and imports only kubevirt/markers and internal/text. Read first: [Installation], [MemberReport].
package record

import "github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"

// HoldAnnotation is set while the run strategy Manual stands in for Always, which the server will restore.
const HoldAnnotation = markers.Prefix + "hold-off"

// BootRecordAnnotation, on a VM's template, holds what undoes the server's changes of the boot settings. It belongs to
// the server alone.
const BootRecordAnnotation = markers.Prefix + "boot-record"

// PersistentStateLabel is KubeVirt's label on the PVC with a VM's EFI variables and TPM state. Its value is the VM's
// name. It is also the prefix of the PVC's name.
const PersistentStateLabel = "persistent-state-for"
