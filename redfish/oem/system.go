package oem

import "github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"

// System is Oem.KubeVirt of a ComputerSystem. A backend leaves the type, the version, the addresses and the URIs to the service.
type System struct {
	ODataType string `json:"@odata.type"`
	// ServerVersion is the number of the server's release, without the suffix of a build. It is absent up to 0.7.0, whose
	// Manager reports whatever its builder has called it.
	ServerVersion   string `json:",omitempty"`
	Namespace       string
	Name            string
	UID             NullableString // of the VM
	RunStrategy     NullableString
	PrintableStatus NullableString
	Node            NullableString // where the VMI runs
	InstanceUID     NullableString // of the VMI
	Phase           NullableString // of the VMI
	GuestAgent      bool           `json:"GuestAgentConnected"`
	GuestOS         NullableString
	MACAddresses    []string `json:",omitempty"`
	IPAddresses     []string `json:",omitempty"`
	RestartRequired bool
	// RebootRepeatsInstaller is true if a one-time boot from the CD, if set now, would outlast the guest's reboots.
	RebootRepeatsInstaller bool `json:",omitempty"`
	// LosesBootEntries is true if the VM next starts with UEFI, and its EFI variables are not persistent.
	LosesBootEntries bool `json:",omitempty"`
	Instancetype     NullableString
	Preference       NullableString
	Conditions       []Condition
	ControlPlane     NullableString // unique only within the namespace
	// Member is nil unless the VM is in a control plane.
	Member              *Member `json:",omitempty"`
	GraphicalConsoleURI string  `json:",omitempty"`
	ScreenshotURI       string  `json:",omitempty"`
	// Report is for the project's own clients.
	risk.Report
}

// ControlPlaneSize returns the number of members of the VM's control plane, or 0 if it is in none.
func (s *System) ControlPlaneSize() int {
	if s.Member == nil {
		return 0
	}
	return s.Member.Members
}

// Condition is a condition of a VM or VMI.
type Condition struct {
	Type, Status    string
	Reason, Message NullableString
}
