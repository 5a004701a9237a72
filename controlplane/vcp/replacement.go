package vcp

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
)

// finishReplacement ends a replacement once its member is healthy with a new VM and new disks. The command may have
// exited long before, and would take a record that is left behind for work to resume. One that includes the target cluster
// is left to the command, which has yet to ask etcd, and may have more members to replace.
func (s machines) finishReplacement(ctx context.Context) error {
	record, _ := member.ReplacementOf(s.Plane) // the commands report a record that cannot be read
	if record == nil || record.Target != nil {
		return nil
	}
	m := s.Group.Member(record.Member)
	if m == nil || !s.Controls(m) || m.VM.UID == record.VM || !m.Healthy() {
		return nil
	}
	if old, err := s.FindOldClaim(ctx, record); old != "" || err != nil {
		return err
	}
	return hosting.FinishReplacement(ctx, s.Client, s.Plane, m.VM)
}
