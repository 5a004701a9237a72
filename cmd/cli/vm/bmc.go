package vm

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/http"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// targetBMC sends one VM's Redfish requests, each once.
type targetBMC struct {
	*target
	client *bmcclient.Client
}

func (t *target) connect() targetBMC { return targetBMC{target: t, client: t.access.Client()} }

// computerSystem holds what the commands read of a ComputerSystem.
type computerSystem struct {
	PowerState redfish.PowerState
	Boot       bootOverride
	Status     struct{ Conditions messages }
	bmcaccess.Evidence
}

// virtualMedia holds what the commands read of the CD drive.
type virtualMedia struct {
	Image    string
	Inserted bool
}

// actionResult is the response to an action or from a task monitor. It is a task, a list of warnings, or empty.
type actionResult struct {
	// TaskMonitor is empty when there is nothing to wait for.
	TaskMonitor     string
	TaskStatus      redfish.Health
	PercentComplete int
	Messages        messages
	Oem             oem.Object[oem.Task]

	// Error holds the warnings of an action that has succeeded without a task.
	Error struct {
		Messages messages `json:"@Message.ExtendedInfo"`
	}
}

// message is that of a response or a task, which has MessageSeverity, or a condition, which has Severity.
type message struct{ Message, MessageSeverity, Severity string }

type messages []message

func (m messages) appendTo(text string) string {
	separator := ": "
	for _, entry := range m {
		text += separator + entry.Message
		separator = " "
	}
	return text
}

// since returns those that are not among the earlier ones.
func (m messages) since(earlier messages) messages {
	return slices.DeleteFunc(slices.Clone(m), func(entry message) bool { return slices.Contains(earlier, entry) })
}

type object map[string]any

// getSystem never takes the state of a recreated VM for that of the selected one.
func (b targetBMC) getSystem(ctx context.Context) (system computerSystem, err error) {
	err = b.access.ReadSystem(ctx, b.client, &system)
	return system, err
}

func (b targetBMC) getDrive(ctx context.Context) (drive virtualMedia, err error) {
	err = b.client.Get(ctx, b.drivePath(), &drive)
	return drive, withFlags(err)
}

func (b targetBMC) readSystem(ctx context.Context) (computerSystem, error) {
	system, err := b.getSystem(ctx)
	return system, explainConnection(err)
}

// readForChange returns a system with its risks, or fails.
func (b targetBMC) readForChange(ctx context.Context) (system computerSystem, err error) {
	err = b.access.ReadForChange(ctx, b.client, &system)
	return system, explainConnection(err)
}

// explainConnection names the flag that can fix a failure to connect.
func explainConnection(err error) error {
	if errors.As(err, new(*net.OpError)) && !bmcclient.IsHandshakeRefused(err) {
		return fmt.Errorf("%w (see --bmc-url)", err)
	}
	return err
}

func (b targetBMC) systemPath() string { return b.access.Address.Path() }

// driveID names the drive that the commands use.
const driveID = "Cd"

func (b targetBMC) drivePath() string { return b.systemPath() + "/VirtualMedia/" + driveID }

// readSystemAndImage returns an empty image unless one is inserted.
func (b targetBMC) readSystemAndImage(ctx context.Context) (system computerSystem, image string, err error) {
	if system, err = b.readSystem(ctx); err != nil {
		return system, "", err
	}
	drive, err := b.getDrive(ctx)
	if err != nil || !drive.Inserted {
		return system, "", err
	}
	return system, drive.Image, nil
}

func (b targetBMC) ejectMedia(ctx context.Context, accepted consent) error {
	body := object{"Oem": accepted.oem()}
	return withFlags(b.client.Send(ctx, http.MethodPost, b.drivePath()+"/Actions/VirtualMedia.EjectMedia", body, nil))
}

func (b targetBMC) reset(ctx context.Context, resetType redfish.ResetType, accepted consent) (response actionResult, err error) {
	body := object{"ResetType": resetType, "Oem": accepted.oem()}
	err = b.client.Send(ctx, http.MethodPost, b.systemPath()+"/Actions/ComputerSystem.Reset", body, &response)
	return response, withFlags(err)
}
