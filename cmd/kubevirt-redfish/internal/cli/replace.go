package cli

import (
	"bufio"
	"context"
	"errors"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/installer"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/replace"
)

type replaceFlags struct {
	bootFlags
	leftEtcd, again, yes bool
}

func newReplace(c Commands) *cobra.Command {
	var f replaceFlags
	cmd := &cobra.Command{
		Use:   "replace MEMBER",
		Short: "Destroy a control plane member's VM and disks, and install it again",
		Long: "Deletes the disks and the VM of one member of a VirtualizedControlPlane. Its data is lost. The controller creates it again with\n" +
			"blank disks. The command then boots it from --iso, or lets an installer such as Metal3 provision it, and waits until it is healthy.\n\n" +
			"All other members must be healthy, and this one must have been removed from etcd. After an interruption, run the command again.",
		Example: example("replace prod-1 -n cp1 --iso http://images.example.com/node.iso --ca-file bmc.crt"),
		Args:    f.validate,
	}
	flags := cmd.Flags()
	addNamespaceFlag(cmd, planeNamespaceUsage)
	flags.BoolVar(&f.yes, "yes", false, "delete the disks without asking")
	flags.BoolVar(&f.leftEtcd, "left-etcd", false, "confirm that you have removed the member from etcd")
	flags.BoolVar(&f.again, "again", false, "replace a member that has been replaced before")
	flags.StringVar(&f.ISO, "iso", "", "`URL` of the image to boot, reachable from the hosting cluster")
	flags.StringVar(&f.bmc, "bmc-url", "", "`URL` of the Redfish service, https://HOST:PORT (default: from the control plane's status)")
	flags.StringVar(&f.caFile, "ca-file", "", "PEM `FILE` of CAs for the BMC's certificate (default: system CAs)")
	flags.BoolVar(&f.insecure, "insecure", false, "do not verify the BMC's certificate")
	flags.DurationVar(&f.timeout, "timeout", 2*time.Hour, "how long to wait for the new member to be healthy")
	return c.withCluster(cmd, clusterCommand{changes: always, run: func(ctx context.Context, c *Connection, args []string) error {
		return f.run(ctx, cmd, c, args[0])
	}})
}

// validate also checks the flags that are used only after the disks are gone.
func (f *replaceFlags) validate(cmd *cobra.Command, args []string) error {
	switch {
	case len(args) != 1:
		return errors.New("replace requires the name of one member's VM")
	case f.timeout <= 0:
		return errors.New("--timeout must be positive")
	case cmd.Flags().Changed("iso") || f.bmc != "" || f.caFile != "" || f.insecure:
		return f.bootFlags.validate(cmd, args)
	default:
		return nil
	}
}

func (f *replaceFlags) run(ctx context.Context, cmd *cobra.Command, c *Connection, member string) error {
	o := replace.Options{
		Member:   client.ObjectKey{Namespace: c.Namespace, Name: member},
		LeftEtcd: f.leftEtcd, Again: f.again, Timeout: f.timeout, Out: cmd.OutOrStdout(), Now: time.Now,
		Confirm: func(ctx context.Context, warning string) error {
			cmd.PrintErrln(warning)
			if f.yes {
				return nil
			}
			return askForName(ctx, cmd, member)
		},
	}
	if f.ISO != "" {
		f.members = []string{member}
		o.Boot = func(ctx context.Context, name string) error {
			plane, err := f.read(ctx, cmd, c, name)
			if err != nil {
				return err
			}
			if err = plane.Boot(ctx, o.Out, f.BootOptions); errors.Is(err, installer.ErrChecksFailed) { // its text would deny the deletion
				return errors.New("failed to boot the new VM")
			}
			return err
		}
		o.CheckBoot = func(ctx context.Context, name string) error {
			plane, err := f.read(ctx, cmd, c, name)
			if err != nil {
				return err
			}
			return plane.CheckBoot(ctx, f.BootOptions)
		}
	}
	return replace.Run(ctx, c.Client, o)
}

// askForName reads in the background, because Ctrl-C cancels ctx but does not end a read.
func askForName(ctx context.Context, cmd *cobra.Command, name string) error {
	cmd.PrintErrf("Type %s to continue: ", name)
	answer := make(chan string, 1)
	go func() {
		lines := bufio.NewScanner(cmd.InOrStdin())
		lines.Scan()
		answer <- strings.TrimSpace(lines.Text())
	}()
	select {
	case <-ctx.Done():
		return context.Cause(ctx)
	case text := <-answer:
		if text != name {
			return errors.New("not confirmed; type the member's name, or use --yes")
		}
		return nil
	}
}
