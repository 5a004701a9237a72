package protection

import (
	"context"
	"errors"
	"fmt"

	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// endInstallations removes the records of ended installers, which the server keeps for the controller.
func (s scope) endInstallations(ctx context.Context) (err error) {
	for _, m := range s.Group.Members {
		if !s.Controls(m) || !isInstallationSettled(m) {
			continue
		}
		// The lock protects the record of a new installer. After a conflict, the watch delivers the change.
		failure := hosting.Change(ctx, s.Client, m.VM, func(vm *kubevirtv1.VirtualMachine) { delete(vm.Annotations, record.InstallationAnnotation) })
		if client.IgnoreNotFound(failure) != nil && !managed.IsConflict(failure) {
			err = errors.Join(err, fmt.Errorf("failed to remove the annotation %s from VM %s: %w", record.InstallationAnnotation, m.Name, failure))
		}
	}
	return err
}

// isInstallationSettled reports whether the installer has ended, and all that follows from it is stored in the claims
// and the status. It ignores what this reconcile is about to write, because that may fail.
func isInstallationSettled(m *quorum.Member) bool {
	installation := member.InstallationOf(m.VM)
	if installation.End == "" || m.Evidence.HasUnusedRecord() {
		return false
	}
	stored := &m.Evidence.Previous
	timedOut := stored.Phase == v1alpha1.MemberStalled && stored.Instance == m.VMIUID
	return !installation.HasFinished() || stored.Installed || timedOut
}
