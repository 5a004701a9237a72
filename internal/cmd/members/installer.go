package members

import (
	"context"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
)

// Installer is the command boot for one member, as a step of another command.
type Installer struct{ flags bootFlags }

// NewInstaller adds --iso and the flags that say how to reach the BMC to cmd.
func NewInstaller(factory cmdutil.Factory, cmd *cobra.Command) *Installer {
	i := &Installer{}
	i.flags.factory = factory
	i.flags.Reinstall = true
	cmd.Flags().StringVar(&i.flags.ISO, "iso", "", "`URL` of the image to boot, reachable from the hosting cluster")
	i.flags.addBMCURLFlag(cmd)
	i.flags.tls.AddTo(cmd)
	return i
}

// Validate checks the flags. They are optional as a whole, but each needs --iso.
func (i *Installer) Validate(cmd *cobra.Command) error {
	f := &i.flags
	if !cmd.Flags().Changed("iso") && f.bmcURL == "" && !f.tls.IsSet() {
		return nil
	}
	if err := f.completeOptions(cmd); err != nil {
		return err
	}
	return f.validateISO()
}

// HasImage reports whether --iso is set. Without it there is nothing to boot.
func (i *Installer) HasImage() bool { return i.flags.ISO != "" }

// Check changes nothing, and fails if Boot would.
func (i *Installer) Check(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, m MemberKey) error {
	plane, err := i.read(ctx, cmd, c, m)
	if err != nil {
		return err
	}
	return plane.CheckBoot(ctx, i.flags.BootOptions)
}

// Boot boots the member from the image once, and prints its progress. The caller must have the user's consent to
// overwrite its disks.
func (i *Installer) Boot(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, m MemberKey) error {
	plane, err := i.read(ctx, cmd, c, m)
	if err != nil {
		return err
	}
	return plane.Boot(ctx, cmd.OutOrStdout(), i.flags.BootOptions)
}

// MemberKey names a member in the connection's namespace.
type MemberKey struct{ ControlPlane, Name string }

func (i *Installer) read(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, m MemberKey) (*ControlPlane, error) {
	i.flags.members = []string{m.Name}
	return i.flags.read(ctx, cmd, c, m.ControlPlane)
}
