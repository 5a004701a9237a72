package model

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/record"

// Login returns what the VM's annotations say about its own BMC login.
func (m *Machine) Login() record.VMLogin {
	return record.VMLogin{Namespace: m.Namespace, Name: m.Name, Secret: m.VM.Annotations.Credentials, Owner: m.VM.Annotations.LoginOwner}
}
