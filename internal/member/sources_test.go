package member_test

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// losses each take away one source of [member.Assess], in an order in which any of them can be combined.
var losses = []struct {
	name  string
	apply edit
}{
	{"status", func(o *member.Objects) { o.Plane.Status.Members = nil }},
	{"used-members", func(o *member.Objects) { o.Plane.Annotations = nil }},
	{"claim's record", func(o *member.Objects) { o.Claims[root].Annotations = nil }},
	{"VM's status", func(o *member.Objects) { o.VM.Status.ObservedGeneration, o.VM.Status.Created = 0, false }},
	{"server's record", func(o *member.Objects) { delete(o.VM.Annotations, record.InstallationAnnotation) }},
	{"UIDs", restored},
	{"VMI", func(o *member.Objects) { o.VMI = nil }},
	{"VM", noVM},
}

// forEachLoss calls check for a used member with every combination of losses.
func forEachLoss(claimRecord string, check func(o *member.Objects, lost string)) {
	for combination := range 1 << len(losses) {
		o := stoppedMember(claimRecord, hasRun, runs, ranOn("cp1-prod-0-root"), recorded(`"vmi":"earlier"`))
		o.Plane.Annotations = map[string]string{member.UsedAnnotation: o.Name}
		var lost []string
		for i, loss := range losses {
			if combination&(1<<i) != 0 {
				loss.apply(o)
				lost = append(lost, loss.name)
			}
		}
		check(o, strings.Join(lost, ", "))
	}
}

func TestNoLossOfSourcesMakesAUsedDiskBlank(t *testing.T) {
	for _, claimRecord := range []string{used, installed} {
		forEachLoss(claimRecord, func(o *member.Objects, lost string) {
			require.Equal(t, v1alpha1.DataUsed, member.Assess(o, now).Data, "%s without %s", claimRecord, lost)
		})
	}
}

func TestMissingClaimIsAFaultWhileTheControlPlaneRemembersTheMember(t *testing.T) {
	forEachLoss(installed, func(o *member.Objects, lost string) {
		if strings.HasPrefix(lost, "status, used-members") {
			return
		}
		delete(o.Claims, root)
		e := member.Assess(o, now)
		require.Equal(t, fmt.Sprint(v1alpha1.DataUsed, member.Missing), fmt.Sprint(e.Data, e.Disks[0].Fault), "without %s", lost)
		require.False(t, e.NeedsCreation(root), "without %s", lost)
	})
}
