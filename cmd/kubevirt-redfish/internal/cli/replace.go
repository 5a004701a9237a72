package cli

import "github.com/spf13/cobra"

func newReplace(Commands) *cobra.Command { return &cobra.Command{Use: "replace", Hidden: true} }
