// Package guest models a powered-on VM: boot device selection, boot time, installers, ACPI, reset, pause and shutdown.
// The simulator and the lab's fake node share this model and its annotations.
//
// The model is pure: the caller passes in the time, and nothing blocks or runs. The caller applies the guest's side
// effects (Guest.PendingEvents) and publishes its status (Guest.Results) and console output (Guest.ReadConsole, Guest.ReadSerialLog).
//
// Firmware behaviour was measured with SeaBIOS and OVMF. UEFI NVRAM is not modelled, so there are no boot entries and
// no BootNext, and an installed disk boots through its fallback loader. Secure Boot accepts everything.
//
// The package imports only the standard library, because the lab compiles it with other versions of the Kubernetes and
// KubeVirt modules.
//
// Read first: the annotations in keys.go, Machine.Boot, Guest.
package guest
