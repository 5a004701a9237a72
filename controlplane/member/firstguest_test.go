package member_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// awaitsNode gives the member a VMI that was created with its VM.
func awaitsNode(o *member.Objects) {
	runs(o)
	hasRun(o)
	o.VM.CreationTimestamp.Time = fixture.Started.Add(-time.Second)
	o.VMI.Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Scheduling}
}

func noVMI(o *member.Objects) { o.VMI = nil }

var seenBlank = oldStatus(v1alpha1.MemberStatus{Data: v1alpha1.DataBlank, VM: "cp1-prod-0", Instance: "cp1-prod-0-instance"})

func TestFirstVMIHasNotRunUntilItHasANode(t *testing.T) {
	olderVM := func(o *member.Objects) { o.VM.CreationTimestamp.Time = fixture.Started.Add(-time.Minute) }
	anotherVMI := func(o *member.Objects) { o.VMI.UID = "another" }
	scheduled := func(o *member.Objects) { o.VMI.Status.NodeName = "host-0" }
	deleted := func(o *member.Objects) { o.VM.DeletionTimestamp = &metav1.Time{Time: now} }
	for name, c := range map[string]struct {
		record string
		edits  []edit
		want   v1alpha1.MemberData
	}{
		"created with its VM":              {blank, nil, v1alpha1.DataBlank},
		"beyond installTimeout":            {installing, []edit{timedOut}, v1alpha1.DataBlank},
		"seen during the import":           {blank, []edit{olderVM, seenBlank}, v1alpha1.DataBlank},
		"has a node":                       {installing, []edit{seenBlank, scheduled}, v1alpha1.DataFirstInstallation},
		"may follow one that nobody saw":   {blank, []edit{olderVM}, v1alpha1.DataFirstInstallation},
		"follows one that may have run":    {installing, []edit{olderVM, seenBlank, anotherVMI}, v1alpha1.DataFirstInstallation},
		"follows an installer":             {installing, []edit{recorded(`"vmi":"earlier","image":"Started"`)}, v1alpha1.DataFirstInstallation},
		"is gone":                          {installing, []edit{seenBlank, noVMI}, v1alpha1.DataFirstInstallation},
		"on a retained disk":               {used, nil, v1alpha1.DataUsed},
		"on a restored disk":               {installing, []edit{restored}, v1alpha1.DataUsed},
		"deleted by the controller":        {released, []edit{seenBlank, noVMI, deleted}, v1alpha1.DataBlank},
		"deleted while nobody watched":     {blank, []edit{seenBlank, noVMI, deleted}, v1alpha1.DataUsed},
		"unwatched VM on a released claim": {released, []edit{noVMI, deleted}, v1alpha1.DataUsed},
	} {
		t.Run(name, func(t *testing.T) {
			o := stoppedMember(c.record, append([]edit{awaitsNode}, c.edits...)...)
			require.Equal(t, c.want, member.Assess(o, now).Data)
		})
	}
}

func TestClaimOfAWaitingVMIIsRecordedAsBlankOnlyWhenTheMemberLeaves(t *testing.T) {
	e := member.Assess(stoppedMember(blank, awaitsNode), now)
	require.JSONEq(t, installing, e.NextRecord(&e.Disks[0], false), "the guest may start while the controller is down")
	e = member.Assess(stoppedMember(installing, awaitsNode), now)
	require.JSONEq(t, released, e.NextRecord(&e.Disks[0], true))
	e = member.Assess(stoppedMember(released, awaitsNode), now)
	require.Empty(t, e.NextRecord(&e.Disks[0], true))
}
