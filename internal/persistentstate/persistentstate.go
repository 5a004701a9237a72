// Package persistentstate identifies the PVC in which KubeVirt keeps a VM's EFI variables and TPM state.
//
// The server, the controllers and the commands all use it, so it imports nothing.
package persistentstate

// Label is KubeVirt's label on the PVC. Its value is the VM's name. It is also the prefix of the PVC's name.
const Label = "persistent-state-for"
