package lint

import (
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestFlagsSelectVMsAndRules(t *testing.T) {
	none := lintFlags{}
	require.NoError(t, none.parse())
	require.True(t, none.audit.Selector.Empty())

	all := lintFlags{selector: "a=b", bootMode: "UEFI", accepted: []string{"pinned-disk", "members"}}
	require.NoError(t, all.parse())
	require.Equal(t, vmpolicy.Options{
		Selector: labels.SelectorFromSet(labels.Set{"a": "b"}), Firmware: vmpolicy.FirmwareUEFI,
		Accepted: []vmpolicy.Rule{vmpolicy.RulePinnedDisk, vmpolicy.RuleMembers},
	}, all.audit)
}
