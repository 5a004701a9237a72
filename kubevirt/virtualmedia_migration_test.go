package kubevirt

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// migrationRisk returns "" if the VM "new" does not have the risk.
func (b *Backend) migrationRisk(t *testing.T) string {
	t.Helper()
	risks := b.systemNamed(t, "new").Describe().KubeVirt.Report.Risks
	if i := slices.IndexFunc(risks, func(r risk.Risk) bool { return r.ID == risk.LiveMigrationBlocked }); i >= 0 {
		return risks[i].Message
	}
	return ""
}

func TestImageThatEndsLiveMigrationIsPredictedAndReportedUntilTheGuestLosesIt(t *testing.T) {
	const (
		sharedBlock = `{"accessModes":["ReadWriteMany"],"volumeMode":"Block"}`
		many        = `"storageClassName":"standard","accessModes":["ReadWriteMany"],`
		manyOnOther = `"storageClassName":"other","accessModes":["ReadWriteMany"],`
		blocked     = "prevents live migration"
	)
	for name, tc := range map[string]struct {
		disk, class, accessMode, profile string
		isProfileDenied                  bool
		want                             string
	}{
		"class without ReadWriteMany":    {disk: manyOnOther, class: "standard", want: "cannot live-migrate"},
		"configured access mode":         {disk: manyOnOther, accessMode: "ReadWriteOnce", want: "cannot live-migrate"},
		"profile that may not be read":   {disk: manyOnOther, class: "standard", isProfileDenied: true, want: "may be unable"},
		"class with ReadWriteMany":       {disk: many, class: "other", profile: sharedBlock},
		"class of the disk":              {disk: manyOnOther, class: "other"},
		"no configured class":            {disk: manyOnOther},
		"disk that cannot migrate as is": {class: "standard"},
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := startClusterWith(t, sim.Options{KubeVirt: "1.8", Delays: noDelays()})
			if tc.isProfileDenied {
				s.Faults().Add(sim.Rule{Verb: "get", Resource: "storageprofiles", Deny: true})
			}
			b, _ := s.startReplica(t)
			b.createClass(t, "", "", tc.profile)
			options := loopbackMedia
			options.StorageClass = tc.class
			options.AccessMode = tc.accessMode
			b.SetMedia(options)
			b.createObject(t, kubeapi.VMPath("cp1"), strings.Replace(blankVM, `"storage":{`, `"storage":{`+tc.disk, 1))
			b.waitFor(t, "new", isStopped)
			poll.Until(t, func() bool {
				isBound := b.store.IsPVCBound(model.Key{Namespace: "cp1", Name: "new-root"})
				message := b.migrationRisk(t)
				return isBound && strings.Contains(message, tc.want) && (tc.want != "" || message == "")
			}, poll.Timeout, time.Millisecond)

			conditions := func() string { return fmt.Sprint(b.systemNamed(t, "new").Describe().Status.Conditions) }
			b.insert(t, "new", startImageServer(t).URL+"/a.iso")
			b.resetVM(t, "new", redfish.ResetOn)
			b.waitFor(t, "new", func(m *model.Machine) bool { return isSettledOn(m) && m.VMI.Conditions.Find("LiveMigratable") != nil })
			require.Equal(t, tc.want != "", strings.Contains(conditions(), blocked))
			b.eject(t, "new")
			require.Equal(t, tc.want != "", strings.Contains(conditions(), blocked), "the guest keeps a disc that cannot be hotplugged")
			require.Equal(t, tc.want != "", strings.Contains(fmt.Sprint(b.virtualMedia(t, "new", redfish.MediaCd).Status), blocked))
			b.resetVM(t, "new", redfish.ResetForceOff)
			b.waitFor(t, "new", isStopped)
			require.NotContains(t, conditions(), blocked)
		})
	}
}
