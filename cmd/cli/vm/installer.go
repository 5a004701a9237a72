package vm

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/spf13/cobra"
	"k8s.io/utils/ptr"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/iso"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// Installer is the command boot for one member, as a step of another command.
type Installer struct{ flags bootFlags }

// NewInstaller adds --iso and the flags that say how to reach the BMC to cmd.
func NewInstaller(factory cmdutil.Factory, cmd *cobra.Command) *Installer {
	i := &Installer{}
	i.flags.factory = factory
	i.flags.image.addTo(cmd)
	i.flags.accepted.addTo(cmd)
	i.flags.bmc.AddTo(cmd)
	return i
}

// Validate checks the flags. Only those that describe the image need --iso, so that a user can pass the same flags for the
// server to every command.
func (i *Installer) Validate(cmd *cobra.Command) error {
	f := &i.flags
	hasImageFlags := cmd.Flags().Changed("iso") || f.image != (imageFlags{})
	if err := f.bmc.Validate(f.factory, cmd); err != nil || !hasImageFlags {
		return err
	}
	return f.image.validate(f.factory, cmd)
}

// HasImage reports whether --iso is set. Without it there is nothing to boot.
func (i *Installer) HasImage() bool { return i.flags.image.iso != "" }

// Size returns the size of the image in bytes. It is 0 if this machine cannot find it out from a URL, which [Installer.Check] judges.
func (i *Installer) Size(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) (int64, error) {
	image, err := i.flags.image.open(ctx, cmd, c)
	if err != nil {
		return 0, err
	}
	defer image.close()
	if image.file != nil {
		return image.file.Size(), nil
	}
	seen, _ := inspectURL(ctx, image)
	return seen.Size, nil
}

// imageUnchecked is the risk of deleting a member for an image that may not boot. It belongs to one request, so no system
// lists it.
const imageUnchecked risk.ID = "ImageUnchecked"

// Check changes nothing, and fails if Boot would. It also fails if the image could not be checked, unless the user has
// accepted that. It then returns a warning.
func (i *Installer) Check(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, m MemberKey) (unchecked string, err error) {
	vms, err := i.read(ctx, cmd, c, m)
	if err != nil {
		return "", err
	}
	image, err := i.flags.image.open(ctx, cmd, c)
	if err != nil {
		return "", err
	}
	defer image.close()
	for _, line := range i.flags.accepted.describeUnknown(nil) {
		cmd.Println("warning: " + line)
	}
	unchecked, err = vms[0].checkSuccessor(ctx, image)
	if unchecked != "" && !i.flags.accepted.covers(imageUnchecked) {
		return "", fmt.Errorf("--iso: %s Correct the URL or give a local file; to go ahead anyway, use %s", unchecked, acceptFlag(imageUnchecked))
	}
	return unchecked, err
}

// checkSuccessor fails if a new VM in the place of this one could not boot the image, and warns if that is unknown.
func (t *target) checkSuccessor(ctx context.Context, i *image) (unchecked string, err error) {
	b := t.connect()
	system, err := b.readForChange(ctx)
	if err != nil {
		return "", fmt.Errorf("member %s: %w", t.Name, err)
	}
	// The old VM's risks say nothing about the new one, and a dry run changes nothing.
	request, err := newBootRequest(system, i, consent{}.with(risk.DataOverwritten).withAll(system.Oem.KubeVirt.Risks))
	if err != nil {
		return "", err
	}
	unchecked, err = b.dryRunBoot(ctx, request)
	// A conflict is about the state of the old VM, which may well be broken. The server has then not looked at the image.
	if bmcclient.HasStatus(err, http.StatusConflict) {
		unchecked, err = checkURL(ctx, i, system.Oem.KubeVirt.NextFirmware)
	}
	if err != nil {
		return "", fmt.Errorf("--iso: %w", err)
	}
	return text.Printable(unchecked), nil
}

// imageProbeTimeout leaves time for a distant server. Tests raise it.
var imageProbeTimeout = 30 * time.Second

// checkURL makes the server's check from this machine. It fails only if the image is a URL that is certain not to boot.
func checkURL(ctx context.Context, i *image, firmware iso.Firmware) (unchecked string, err error) {
	if i.file != nil {
		return "", nil
	}
	seen, err := inspectURL(ctx, i)
	if errors.As(err, new(*imagesource.Unusable)) {
		return "", localRefusal(err)
	}
	return oem.UncheckedImage(err), localRefusal(seen.ISO.Check(firmware))
}

func inspectURL(ctx context.Context, i *image) (imagesource.Inspection, error) {
	ctx, cancel := context.WithTimeout(ctx, imageProbeTimeout)
	defer cancel()
	source := imagesource.Source{
		URL: i.uri, UserName: i.access.UserName, Password: i.access.Password, Unverified: !ptr.Deref(i.access.VerifyCertificate, true),
	}
	prober := imagesource.NewProber(imagesource.Options{Policy: imagesource.Policy{Loopback: true}})
	return prober.InspectISO(ctx, source)
}

// Boot boots the member from the image once, and prints its progress. The caller must have the user's consent to
// overwrite its disks.
func (i *Installer) Boot(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, m MemberKey) error {
	vms, err := i.read(ctx, cmd, c, m)
	if err != nil {
		return err
	}
	// The old disks are gone, so a refusal would only leave the member down, and a repeated installer finds nothing to destroy.
	i.flags.accepted = i.flags.accepted.with(risk.DataOverwritten).with(risk.InstallerRepeats)
	return i.flags.boot(ctx, cmd, c, vms)
}

// MemberKey names a member in the connection's namespace.
type MemberKey struct{ ControlPlane, Name string }

func (i *Installer) read(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, m MemberKey) (targets, error) {
	i.flags.plane = m.ControlPlane
	i.flags.members = []string{m.Name}
	return i.flags.read(ctx, cmd, c)
}

// Eject ejects the member's ISO, as the command eject does.
func (i *Installer) Eject(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection, m MemberKey) error {
	vms, err := i.read(ctx, cmd, c, m)
	if err != nil {
		return err
	}
	return vms.eject(ctx, cmd.OutOrStdout(), permission{accepted: i.flags.accepted, ask: i.flags.ask}, false)
}
