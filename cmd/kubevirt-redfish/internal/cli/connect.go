package cli

import "github.com/spf13/cobra"

func newConnect(Commands) *cobra.Command { return &cobra.Command{Use: "connect", Hidden: true} }
