package cmdutil

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

// These variables name a server in place of a kubeconfig. The others count only together with URLVariable, so that the
// settings for one server never apply to another. CAFileVariable also counts if URLVariable names no server at all.
const (
	URLVariable      = "KUBEVIRT_REDFISH_BMC_URL"
	UsernameVariable = "KUBEVIRT_REDFISH_USERNAME"
	CAFileVariable   = "KUBEVIRT_REDFISH_CA_FILE"
	InsecureVariable = "KUBEVIRT_REDFISH_INSECURE"
)

// BMCHelp ends the description of each command that works with BMC credentials alone.
const BMCHelp = `This command talks to the kubevirt-redfish server, which acts as the BMC
(baseboard management controller) of each VM. It finds the server, its
certificate and a login through your kubeconfig. If you have no kubeconfig, give
--bmc-url and --username, or set $` + URLVariable + ` and
$` + UsernameVariable + `. Together with these variables, you can set
$` + InsecureVariable + ` in place of --insecure. With or without them, you can
set $` + CAFileVariable + ` in place of --ca-file.`

// urlFromEnvironment returns "" if the command line says where to connect, or as whom in Kubernetes.
func (f Factory) urlFromEnvironment(cmd *cobra.Command) string {
	if slices.ContainsFunc([]string{"bmc-url", "url", "kubeconfig", "context", "as", "server-namespace"}, cmd.Flags().Changed) {
		return ""
	}
	return f.variable(URLVariable)
}

func (f Factory) variable(name string) string {
	value, _ := f.Env(name)
	return value
}

// generalCAFile returns [CAFileVariable], unless that belongs to the server of [URLVariable].
func (f Factory) generalCAFile() string {
	if f.variable(URLVariable) != "" {
		return ""
	}
	return f.variable(CAFileVariable)
}

// ReadCAs is [ReadCAFile] for the value of --ca-file, or else for [CAFileVariable]. It returns nil if neither applies.
func (f Factory) ReadCAs(flag string) ([]byte, error) {
	flags := TLSFlags{caFile: flag}
	flags.defaultTo(f.generalCAFile())
	return flags.readCAs()
}

// ValidateWithEnvironment is [BMCFlags.Validate] after [BMCFlags.ReadEnvironment].
func (f *BMCFlags) ValidateWithEnvironment(factory Factory, cmd *cobra.Command) error {
	if err := f.ReadEnvironment(factory, cmd); err != nil {
		return err
	}
	return f.Validate(factory, cmd)
}

// ReadEnvironment fills in the flags that are not set.
func (f *BMCFlags) ReadEnvironment(factory Factory, cmd *cobra.Command) (err error) {
	url := factory.urlFromEnvironment(cmd)
	if url == "" {
		return nil
	}
	if _, err := bmc.ParseService(url); err != nil {
		return fmt.Errorf("$%s %w", URLVariable, err)
	}
	f.URL, f.isFromEnvironment = url, true
	if f.Login.tokenFile == "" {
		f.Login.login.Username = cmp.Or(f.Login.login.Username, factory.variable(UsernameVariable))
	}
	if !f.Login.IsSet() {
		return errors.New("$" + URLVariable + " requires $" + UsernameVariable + ", --username or --token-file")
	}
	if cmd.Flags().Changed("ca-file") || cmd.Flags().Changed("insecure") {
		return nil
	}
	f.tls.defaultTo(factory.variable(CAFileVariable))
	if f.tls.insecure, err = strconv.ParseBool(cmp.Or(factory.variable(InsecureVariable), "false")); err != nil {
		return errors.New("$" + InsecureVariable + " must be true or false")
	}
	if f.tls.insecure && f.tls.caFile != "" {
		return errors.New("$" + CAFileVariable + " and $" + InsecureVariable + " are mutually exclusive")
	}
	return nil
}

// CompleteVMs completes vm/NAME from the server that the environment names, or else from Kubernetes together with others.
// It never asks for a password.
func (f *BMCFlags) CompleteVMs(factory Factory, others ...Source) cobra.CompletionFunc {
	return func(cmd *cobra.Command, args []string, word string) ([]string, cobra.ShellCompDirective) {
		if factory.urlFromEnvironment(cmd) == "" {
			return factory.Complete(append(others, VMs.WithPrefix("vm/"))...)(cmd, args, word)
		}
		return matching(prefixed("vm/", f.vmsOfServer(factory, cmd)), word, args), cobra.ShellCompDirectiveNoFileComp
	}
}

// vmsOfServer drops errors, because a shell has no place to show them.
func (f *BMCFlags) vmsOfServer(factory Factory, cmd *cobra.Command) (names []string) {
	if f.ValidateWithEnvironment(factory, cmd) != nil || f.Login.mustPrompt() {
		return nil
	}
	ctx, cancel := context.WithTimeout(cmd.Context(), completionTimeout)
	defer cancel()
	finder, err := f.NewFinder(ctx, cmd, &Connection{})
	if err != nil {
		return nil
	}
	finder.Quiet = true
	targets, _ := finder.Select(ctx, bmcaccess.Selection{}, namespaceOf(cmd))
	for _, t := range targets {
		names = append(names, t.VM.Name)
	}
	return names
}
