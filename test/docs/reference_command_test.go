package docs

import (
	"cmp"
	"fmt"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
)

func TestCommandReferenceIsCurrent(t *testing.T) {
	tree := newCommandTree()
	var index, sections strings.Builder
	index.WriteString("\n| Group | Command | Purpose |\n| --- | --- | --- |\n")
	for _, group := range append(tree.Groups(), &cobra.Group{}) {
		for _, parent := range tree.Commands() {
			if parent.GroupID != group.ID {
				continue
			}
			for _, c := range leafCommands(parent) {
				name := strings.TrimPrefix(c.CommandPath(), cmdutil.Program+" ")
				fmt.Fprintf(&index, "| %s | [`%s`](#%s) | %s |\n", cmp.Or(group.ID, "Other"), name, strings.ReplaceAll(name, " ", "-"), c.Short)
				fmt.Fprintf(&sections, "\n## %s\n\n%s", name, renderCommand(c))
			}
		}
	}
	requireGenerated(t, "docs/reference/commands.md", index.String()+"\n## Cluster flags\n"+renderFlags(clusterFlags())+sections.String()+"\n")
}

// newCommandTree has only passwords in its environment, which stand in for the reader's answers to prompts.
func newCommandTree() *cobra.Command {
	env := func(name string) (string, bool) {
		if name == "KUBEVIRT_REDFISH_PASSWORD" || name == "KUBEVIRT_REDFISH_ISO_PASSWORD" {
			return "example", true
		}
		return "", false
	}
	return cli.Tree(cli.Streams{In: strings.NewReader(""), Out: io.Discard, Err: io.Discard}, cmdutil.Factory{Env: env})
}

// leafCommands returns the commands at or below c that have no subcommands, and are visible or in a group.
func leafCommands(c *cobra.Command) (leaves []*cobra.Command) {
	isDocumented := !c.Hidden || c.GroupID != ""
	if isDocumented && !c.HasSubCommands() {
		return []*cobra.Command{c}
	}
	for _, child := range c.Commands() {
		leaves = append(leaves, leafCommands(child)...)
	}
	return leaves
}

func clusterFlags() *pflag.FlagSet {
	flags := pflag.NewFlagSet("", pflag.ContinueOnError)
	new(kubeconfig.Flags).AddTo(flags)
	return flags
}

func renderCommand(c *cobra.Command) string {
	text := "Usage: `" + c.UseLine() + "`\n\n" + renderDescription(cmp.Or(c.Long, c.Short+"."))
	if c.HasExample() {
		text += "\n```sh" + strings.ReplaceAll("\n"+c.Example, "\n  ", "\n") + "\n```\n"
	}
	shared := clusterFlags()
	own := pflag.NewFlagSet("", pflag.ContinueOnError)
	c.Flags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && shared.Lookup(f.Name) == nil {
			own.AddFlag(f)
		}
	})
	if own.HasFlags() {
		text += renderFlags(own)
	}
	if c.Flag("kubeconfig") != nil {
		text += "\nIt also takes the [cluster flags](#cluster-flags).\n"
	}
	return text
}

// renderDescription keeps the layout of a help text that has indented lines.
func renderDescription(help string) string {
	if strings.Contains(help, "\n ") {
		return "```text\n" + strings.TrimSpace(help) + "\n```\n"
	}
	return quoteFlags(help) + "\n"
}

func renderFlags(flags *pflag.FlagSet) string {
	var table strings.Builder
	table.WriteString("\n| Flag | Meaning |\n| --- | --- |\n")
	flags.VisitAll(func(f *pflag.Flag) {
		placeholder, usage := pflag.UnquoteUsage(f)
		name := strings.TrimSpace("--" + f.Name + " " + placeholder)
		if placeholder != "" && f.NoOptDefVal != "" {
			name = "--" + f.Name + "[=" + placeholder + "]"
		}
		if f.Shorthand != "" {
			name = "-" + f.Shorthand + "`, `" + name
		}
		if !slices.Contains([]string{"", "false", "0", "0s", "[]"}, f.DefValue) {
			usage += " (default: `" + f.DefValue + "`)"
		}
		fmt.Fprintf(&table, "| `%s` | %s |\n", tableCell(name), tableCell(quoteFlags(usage)))
	})
	return table.String()
}

var flagOrVariable = regexp.MustCompile(`--[a-z][a-z-]*|\$[A-Z_]+`)

func quoteFlags(text string) string {
	return flagOrVariable.ReplaceAllString(text, "`$0`")
}
