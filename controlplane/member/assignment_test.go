package member_test

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// A snapshot or a clone copies the labels and annotations of a claim.
func TestCopyOfAClaimDoesNotBecomeTheMembersDisk(t *testing.T) {
	o := stoppedMember(installed, noVM)
	assignment := member.Assignment{Version: 1, Member: o.Name, Disk: "root", Claim: root, AcceptedBy: o.Plane.UID}
	original := o.Claims[root]
	original.Labels = map[string]string{markers.Cluster: o.Plane.Name, markers.Member: o.Name}
	original.Annotations[member.AssignmentAnnotation] = record.Encode(assignment)
	clone := original.DeepCopy()
	clone.Name = "clone"
	clone.UID = "clone"
	clone.CreationTimestamp.Time = now
	o.Claims[clone.Name] = clone

	require.Equal(t, root, member.Assess(o, now).Disk("root").ClaimName, "the next VM gets the original")
	require.Equal(t, assignment, member.AssignmentOf(original))
	require.Zero(t, member.AssignmentOf(clone))
}
