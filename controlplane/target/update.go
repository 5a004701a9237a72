package target

import "github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"

// update says why the target cluster may be about to take a node down. It is zero if there is no reason to expect that.
type update struct {
	reason        string
	machineConfig quorum.MachineConfigState
}

// updateOf takes nil for a member without a node. An etcd revision restarts one member after another, so it applies to all.
func (s *snapshot) updateOf(node *item) update {
	if node == nil {
		return update{}
	}
	const isUpdating = "the machine-config operator is updating its node in the target cluster"
	machineConfig := quorum.MachineConfigUpdateOf(node.Metadata.Annotations)
	switch {
	case machineConfig == quorum.UpdateDegraded:
		return update{"its node in the target cluster is Degraded, because the machine-config operator has failed to update it", quorum.MachineConfigDegraded}
	case machineConfig == quorum.UpdateWorking:
		return update{isUpdating, quorum.MachineConfigWorking}
	case machineConfig == quorum.UpdateQueued:
		return update{reason: isUpdating}
	case node.Spec.Unschedulable:
		return update{reason: "its node in the target cluster is cordoned"}
	case s.etcd.condition("NodeInstallerProgressing").Status == "True":
		return update{reason: "the target cluster is rolling out an etcd revision"}
	default:
		return update{}
	}
}

// machineConfigPool returns the name of a voter's pool, which is that of its role.
func machineConfigPool(node *item) string {
	if node.hasRole(roleArbiter) {
		return string(roleArbiter)
	}
	return string(roleMaster)
}
