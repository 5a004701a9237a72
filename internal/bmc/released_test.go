package bmc

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
)

func TestOnlyTheTextsOfAReleasedServerAreRead(t *testing.T) {
	// These are spelled out, so that rewording a constant fails the test.
	released := []string{
		"The guest is shutting down.",
		"An image is being imported, and the VM will then boot from it. To prevent that, cancel the task or power the VM off.",
	}
	for name, tc := range map[string]struct {
		report     risk.Report
		conditions []string
		activities []risk.Activity
		disk       string
	}{
		"released conditions": {conditions: released, activities: []risk.Activity{risk.ShuttingDown, risk.BootPending}},
		"a quotation":         {conditions: []string{"The import failed: " + released[0]}},
		"disk first":          {report: risk.Report{NextBoot: []string{"disk root", "the virtual CD"}}, disk: "root"},
		"CD first":            {report: risk.Report{NextBoot: []string{"the virtual CD", "disk root"}}},
		"a later server":      {report: risk.Report{Activities: []risk.Activity{}, NextBoot: []string{"disk root"}}, conditions: released},
	} {
		t.Run(name, func(t *testing.T) {
			FillFromReleasedTexts(&tc.report, tc.conditions)
			require.ElementsMatch(t, tc.activities, tc.report.Activities)
			require.Equal(t, tc.disk, tc.report.NextBootDisk)
		})
	}
}
