package cli

import (
	"strings"

	"github.com/spf13/cobra"
)

// example formats command lines for a command's help.
func example(lines ...string) string {
	return "  " + program + " " + strings.Join(lines, "\n  "+program+" ")
}

// addGroup lists the commands under a heading of the root's help.
func addGroup(root *cobra.Command, title string, commands ...*cobra.Command) {
	root.AddGroup(&cobra.Group{ID: title, Title: title + ":"})
	for _, command := range commands {
		command.GroupID = title
		root.AddCommand(command)
	}
}
