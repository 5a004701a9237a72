package console

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync/atomic"
	"time"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// resetAttributes undoes a guest's colours and hidden cursor.
const resetAttributes = "\x1b[0m\x1b[?25h"

type consoleFlags struct {
	factory cmdutil.Factory
	bmc     cmdutil.BMCFlags
	// Either vms or address is set.
	vms     cmdutil.VMArguments
	address bmc.Address
	timeout time.Duration
}

const consoleHelp = `Attaches your terminal to a VM's serial console. Press Ctrl-] to detach. Every
other key, including Ctrl-C, goes to the guest.

Name the VM as vm/NAME, or give a --selector that matches exactly one VM. You
can also give SYSTEM, which is the VM's name in Redfish: either its system ID,
such as cp1.vm-1, or the whole BMC address that the command list prints.`

// NewCommand returns the command console.
func NewCommand(factory cmdutil.Factory) *cobra.Command {
	f := consoleFlags{factory: factory}
	cmd := &cobra.Command{
		Use:   "console vm/NAME|SYSTEM",
		Short: "Attach to a VM's serial console",
		Long:  consoleHelp + "\n\n" + cmdutil.BMCHelp,
		Example: cmdutil.Example(
			"# Attach to a VM",
			"console vm/vm-1 -n cp1",
			"# Attach without a kubeconfig, by system ID",
			"console cp1.vm-1 --bmc-url https://bmc.example.com --username admin --ca-file bmc.crt",
			"# Attach by BMC address, with a Kubernetes token",
			"console redfish-virtualmedia://bmc.example.com/redfish/v1/Systems/cp1.vm-1 --token-file token",
		),
		Args:              f.validate,
		ValidArgsFunction: cmdutil.OnlyFirst(f.bmc.CompleteVMs(factory)),
	}
	cmdutil.AddNamespaceFlag(cmd, "Look for the VM in this `NAMESPACE`. The default comes from the kubeconfig context.")
	cmdutil.AddSelectorFlag(cmd)
	f.bmc.AddTo(cmd)
	cmd.Flags().DurationVar(&f.timeout, "timeout", 0,
		"Give up if the VM and the server are not found within this `TIME`. By default, there is no limit.")
	withCluster := factory.WithCluster(cmd, cmdutil.ClusterCommand{BMC: &f.bmc, Run: func(ctx context.Context, c *cmdutil.Connection, _ []string) error {
		return f.attachToVM(ctx, cmd, c)
	}}).RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if f.vms.IsSet() {
			return withCluster(cmd, args)
		}
		return f.bmc.Explain(f.attachToSystem(cmd.Context(), cmd))
	}
	return cmd
}

// selectVMs leaves f.vms unset if the argument goes to the server as it is.
func (f *consoleFlags) selectVMs(cmd *cobra.Command, args []string) (err error) {
	isOnlyArgument := len(args) == 1 && !cmd.Flags().Changed("selector")
	if isAddress := isOnlyArgument && strings.Contains(args[0], "://"); isAddress {
		return nil
	}
	if err := f.bmc.ReadEnvironment(f.factory, cmd); err != nil {
		return err
	}
	// With a server's URL, a bare argument is the system's ID, which that server may define in its own way.
	if isBare := isOnlyArgument && !strings.Contains(args[0], "/"); isBare && f.bmc.URL != "" && !cmd.Flags().Changed("namespace") {
		return nil
	}
	f.vms, err = cmdutil.ParseVMs(cmd, args)
	return err
}

func (f *consoleFlags) validate(cmd *cobra.Command, args []string) (err error) {
	if err := f.selectVMs(cmd, args); err != nil {
		return err
	}
	switch {
	case len(args) != 1 && f.vms.Labels == nil:
		return errors.New("console requires one system, vm/NAME or --selector")
	case f.timeout < 0:
		return errors.New("--timeout must not be negative")
	case f.vms.IsSet():
		return f.bmc.Validate(f.factory, cmd)
	}
	if f.address, err = parseSystem(args[0], f.bmc.URL); err != nil {
		return err
	}
	if cmd.Flags().Changed("namespace") { // ignoring it could attach to a VM of that name in another namespace
		return errors.New("a BMC address and --namespace are mutually exclusive")
	}
	if err := f.bmc.Validate(f.factory, cmd); err != nil {
		return err
	}
	if !f.bmc.Login.IsSet() {
		return errors.New("console requires --username or --token-file")
	}
	return nil
}

// parseSystem takes either a BMC address, or a system's ID and the value of --bmc-url.
func parseSystem(system, service string) (bmc.Address, error) {
	isAddress := strings.Contains(system, "://")
	switch {
	case isAddress && service != "":
		return bmc.Address{}, errors.New("a BMC address and --bmc-url are mutually exclusive")
	case isAddress:
		return bmc.ParseAddress(system)
	case !bmc.IsSystemID(system):
		return bmc.Address{}, errors.New("SYSTEM must be a BMC address such as https://HOST/redfish/v1/Systems/ID, or an ID such as NAMESPACE.NAME")
	}
	parsed, err := bmc.ParseService(service)
	if err != nil {
		return bmc.Address{}, fmt.Errorf("--bmc-url %w", err)
	}
	return bmc.Address{Service: parsed, SystemID: system}, nil
}

func (f *consoleFlags) attachToSystem(ctx context.Context, cmd *cobra.Command) error {
	login, err := f.bmc.Login.Complete(ctx, cmd)
	if err != nil {
		return err
	}
	return attachTerminal(ctx, cmd, bmcclient.NewClient(f.address.Service, login.Authorization, f.bmc.Transport), f.address)
}

func (f *consoleFlags) attachToVM(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) error {
	var access *bmcaccess.Access
	err := cmdutil.WithTimeout(ctx, f.timeout, func(ctx context.Context) (err error) {
		access, err = f.findVM(ctx, cmd, c)
		return err
	})
	if err != nil {
		return err
	}
	client := access.NewClient()
	defer client.CloseIdleConnections()
	if err := access.ReadSystem(ctx, client, &bmcaccess.Evidence{}); err != nil {
		return fmt.Errorf("system %s: %w", access.Address.SystemID, err)
	}
	return attachTerminal(ctx, cmd, client, access.Address)
}

func (f *consoleFlags) findVM(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) (*bmcaccess.Access, error) {
	finder, err := f.bmc.NewFinder(ctx, cmd, c)
	if err != nil {
		return nil, err
	}
	targets, err := f.vms.Select(ctx, cmd, c, finder)
	if err != nil {
		return nil, err
	}
	if len(targets) > 1 {
		return nil, fmt.Errorf("%d VMs match %s; choose one, such as vm/%s", len(targets), f.vms.Labels, targets[0].VM.Name)
	}
	return finder.Find(ctx, targets[0])
}

func attachTerminal(ctx context.Context, cmd *cobra.Command, client *bmcclient.Client, address bmc.Address) error {
	fd, interactive := cmdutil.TerminalOf(cmd.InOrStdin())
	screen := &consoleScreen{out: cmd.OutOrStdout(), err: cmd.ErrOrStderr()}
	attach := func(ctx context.Context) error {
		defer screen.finish()
		return Attach(ctx, client, address, Options{In: cmd.InOrStdin(), Out: screen, Notify: screen.notify, Interactive: interactive})
	}
	if interactive {
		return cmdutil.WithRawMode(ctx, fd, attach)
	}
	return attach(ctx)
}

// consoleScreen keeps notices apart from the guest's output when both go to a terminal.
type consoleScreen struct {
	out, err io.Writer
	printed  atomic.Bool // the guest has printed since the last notice
}

func (s *consoleScreen) Write(output []byte) (int, error) {
	s.printed.Store(true)
	return s.out.Write(output)
}

// finish moves to a new line after the guest's output.
func (s *consoleScreen) finish() {
	if _, ok := cmdutil.TerminalOf(s.err); ok && s.printed.Swap(false) {
		_, _ = io.WriteString(s.err, resetAttributes+"\r\n")
	}
}

func (s *consoleScreen) notify(text string) {
	s.finish()
	lineEnd := "\n"
	if _, ok := cmdutil.TerminalOf(s.err); ok {
		lineEnd = "\r\n" // it may be in raw mode
	}
	_, _ = io.WriteString(s.err, cmdutil.Program+": "+text+lineEnd)
}
