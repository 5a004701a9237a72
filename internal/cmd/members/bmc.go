package members

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// memberBMC sends one member's Redfish requests, each once.
type memberBMC struct {
	*Member
	client *bmc.Client
}

func newMemberBMC(m *Member, transport bmc.Transport) memberBMC {
	return memberBMC{Member: m, client: bmc.NewClient(m.address.Service, m.Authorization(), transport)}
}

// resource holds the fields read from a system, CD drive or task.
type resource struct {
	PowerState    redfish.PowerState
	LastResetTime string
	Boot          struct{ BootSourceOverrideEnabled string }
	Status        struct{ Conditions messages }
	Oem           struct {
		KubeVirt struct {
			InstanceUID            string
			RebootRepeatsInstaller bool
		}
	}

	Image    string
	Inserted bool

	// TaskMonitor is empty when there is nothing to wait for.
	TaskMonitor     string
	PercentComplete int
	Messages        messages
}

type messages []struct{ Message string }

func (m messages) appendTo(text string) string {
	parts := []string{text}
	for _, entry := range m {
		parts = append(parts, entry.Message)
	}
	return strings.Join(parts, ": ")
}

type object map[string]any

func (b memberBMC) get(ctx context.Context, path string) (res resource, err error) {
	err = b.client.Get(ctx, path, &res)
	return res, err
}

// readSystem names the flags that can fix a failure to connect.
func (b memberBMC) readSystem(ctx context.Context) (resource, error) {
	system, err := b.get(ctx, b.address.Path())
	if errors.As(err, new(*net.OpError)) && !bmc.IsHandshakeRefused(err) {
		return system, fmt.Errorf("%w (see --bmc-url)", err)
	}
	return system, cmdutil.ExplainTLSError(err)
}

func (b memberBMC) drivePath() string { return b.address.Path() + "/VirtualMedia/Cd" }

// readSystemAndImage returns an empty image unless one is inserted.
func (b memberBMC) readSystemAndImage(ctx context.Context) (system resource, image string, err error) {
	if system, err = b.readSystem(ctx); err != nil {
		return system, "", err
	}
	drive, err := b.get(ctx, b.drivePath())
	if err != nil || !drive.Inserted {
		return system, "", err
	}
	return system, drive.Image, nil
}

// insertMedia puts the image in the place of any other, which stays if the server refuses the new one. monitor is the
// path of the import's task monitor, or empty if there is nothing to import.
func (b memberBMC) insertMedia(ctx context.Context, image string) (monitor string, err error) {
	monitor, err = b.postInsertMedia(ctx, object{"Image": image, "Oem": object{"KubeVirt": object{"Replace": true}}})
	if refusal, ok := errors.AsType[*bmc.StatusError](err); ok && refusal.MessageKey == "ActionParameterUnknown" {
		monitor, err = b.postInsertMedia(ctx, object{"Image": image}) // the first release rejects Oem
	}
	if !isDriveOccupied(err) {
		return monitor, err
	}
	// A server without Replace looks at the image only once the drive is empty.
	if err := checkImage(ctx, image); err != nil {
		return "", err
	}
	if err := b.ejectMedia(ctx); err != nil {
		return "", err
	}
	return b.postInsertMedia(ctx, object{"Image": image})
}

// isDriveOccupied goes by the wording of the servers that lack Replace. Conflicts that an ejection would not solve have
// the same status and MessageId.
func isDriveOccupied(err error) bool {
	refusal, ok := errors.AsType[*bmc.StatusError](err)
	return ok && refusal.Status == http.StatusConflict && strings.Contains(refusal.Message, "eject it first")
}

func (b memberBMC) postInsertMedia(ctx context.Context, parameters object) (monitor string, err error) {
	var task resource
	err = b.client.Send(ctx, http.MethodPost, b.drivePath()+"/Actions/VirtualMedia.InsertMedia", parameters, &task)
	return task.TaskMonitor, err
}

func (b memberBMC) ejectMedia(ctx context.Context) error {
	return b.client.Send(ctx, http.MethodPost, b.drivePath()+"/Actions/VirtualMedia.EjectMedia", object{}, nil)
}

func (b memberBMC) setBootOverride(ctx context.Context, enabled redfish.BootOverrideEnabled, target redfish.BootSource) error {
	boot := object{"BootSourceOverrideEnabled": enabled, "BootSourceOverrideTarget": target}
	return b.client.Send(ctx, http.MethodPatch, b.address.Path(), object{"Boot": boot}, nil)
}

func (b memberBMC) reset(ctx context.Context, resetType redfish.ResetType) error {
	return b.client.Send(ctx, http.MethodPost, b.address.Path()+"/Actions/ComputerSystem.Reset", object{"ResetType": resetType}, nil)
}
