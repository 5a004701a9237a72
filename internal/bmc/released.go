package bmc

import (
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
)

// The messages of the conditions that go with each [risk.Activity]. Released commands match them, so they must not be
// reworded.
const (
	ShuttingDownMessage = "The guest is shutting down."
	BootPendingMessage  = "An image is being imported, and the VM will then boot from it. To prevent that, cancel the task or power the VM off."
)

// FillFromReleasedTexts adds the typed values that a released server offers only as text. conditions holds the messages of
// the system's Status.Conditions. The report of a later server stays as it is.
func FillFromReleasedTexts(report *risk.Report, conditions []string) {
	if report.Activities != nil {
		return
	}
	if slices.Contains(conditions, ShuttingDownMessage) {
		report.Activities = append(report.Activities, risk.ShuttingDown)
	}
	if slices.Contains(conditions, BootPendingMessage) {
		report.Activities = append(report.Activities, risk.BootPending)
	}
	if len(report.NextBoot) == 0 {
		return
	}
	if name, isDisk := strings.CutPrefix(report.NextBoot[0], "disk "); isDisk {
		report.NextBootDisk = name
	}
}
