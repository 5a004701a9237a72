package quorum

import "strings"

// MachineConfigUpdate is how far OpenShift's machine-config operator is with a node. Except with [NoUpdate], the operator
// may drain and reboot the node at any time, and uncordons it afterwards.
type MachineConfigUpdate int

const (
	// NoUpdate also applies to a node that is Degraded only because its files have drifted. The operator leaves that alone.
	NoUpdate MachineConfigUpdate = iota
	// UpdateQueued means that the node's turn has come, but its daemon has not begun.
	UpdateQueued
	// UpdateWorking means that the daemon is draining, changing or rebooting the node.
	UpdateWorking
	// UpdateDegraded means that an attempt has failed, as a drain does after an hour. The daemon goes on trying, and the node
	// keeps its state until it has succeeded.
	UpdateDegraded
)

// MachineConfigUpdateOf reads a node's annotations. Those of other distributions give [NoUpdate].
func MachineConfigUpdateOf(annotations map[string]string) MachineConfigUpdate {
	get := func(name string) string { return annotations["machineconfiguration.openshift.io/"+name] }
	// The state is never "Rebooting", which is the value of another annotation.
	state := get("state")
	hasFailed := state == "Degraded" || state == "Unreconcilable"
	isOutdated := get("desiredConfig") != get("currentConfig") || get("desiredImage") != get("currentImage")
	// A forced repair applies the current configuration again, so only its drain shows.
	wantsDrain := strings.HasPrefix(get("desiredDrain"), "drain-")
	switch {
	case state == "Working":
		return UpdateWorking
	case hasFailed && (isOutdated || wantsDrain):
		return UpdateDegraded
	case isOutdated:
		return UpdateQueued
	default:
		return NoUpdate
	}
}
