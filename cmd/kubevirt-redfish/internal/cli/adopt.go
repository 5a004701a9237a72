package cli

import "github.com/spf13/cobra"

func newAdopt(Commands) *cobra.Command { return &cobra.Command{Use: "adopt", Hidden: true} }
