package cli

import "github.com/spf13/cobra"

func newRestart(Commands) *cobra.Command { return &cobra.Command{Use: "restart", Hidden: true} }
