package vm

import (
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// consent holds the IDs of the risks that the user has accepted. It may have some that only a newer server knows.
type consent []string

func (c *consent) addTo(cmd *cobra.Command) {
	cmd.Flags().StringSliceVar((*[]string)(c), "accept-risk", nil,
		"Accept the risks with these `IDS` without a question. A refusal names the IDs that you need. Separate several with commas.")
}

// with returns a copy that also accepts the risk.
func (c consent) with(id risk.ID) consent { return append(slices.Clone(c), string(id)) }

// withAll returns a copy that also accepts those of the risks that need consent.
func (c consent) withAll(risks []risk.Risk) consent {
	for _, r := range risks {
		if r.Consent != "" && !c.covers(r.ID) {
			c = c.with(r.ID)
		}
	}
	return c
}

func (c consent) covers(id risk.ID) bool { return slices.Contains(c, string(id)) }

// oem returns the parameter Oem of a change, which tells the server what the user has accepted.
func (c consent) oem() oem.Object[oem.Parameters] {
	var accepted risk.Accepted
	for _, id := range c {
		accepted = append(accepted, risk.ID(id))
	}
	return oem.Accepting(accepted)
}

// acceptFlag returns the flag that accepts the risks, as the user would type it.
func acceptFlag(ids ...risk.ID) string {
	return "--accept-risk " + strings.Join(text.Strings(ids), ",")
}

// idsOf returns each ID once, in the order of the risks.
func idsOf(risks []risk.Risk) (ids []risk.ID) {
	for _, r := range risks {
		if !slices.Contains(ids, r.ID) {
			ids = append(ids, r.ID)
		}
	}
	return ids
}

// describeUnknown has a line for each ID that neither this version nor the published risks have. Such an ID is no error,
// because a script may name a risk of a newer server that the VMs do not have now.
func (c consent) describeUnknown(published []risk.Risk) (lines []string) {
	known := text.Strings(append(risk.All(), imageUnchecked))
	for _, id := range c {
		if !slices.Contains(known, id) && !slices.Contains(idsOf(published), risk.ID(id)) {
			lines = append(lines, fmt.Sprintf("--accept-risk: no risk has the ID %q%s", id, cmdutil.DidYouMean(id, known)))
		}
	}
	return lines
}
