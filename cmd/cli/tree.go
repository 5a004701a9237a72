package cli

import (
	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// Tree returns the commands that [Run] executes, for generating their reference and checking the manual's examples.
func Tree(s Streams, f cmdutil.Factory) *cobra.Command {
	return newRoot(s, f)
}
