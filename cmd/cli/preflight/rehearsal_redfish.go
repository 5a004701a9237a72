package preflight

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"net/http"
	"slices"
	"strings"
	"time"

	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const (
	// loginDelay is how long the server may take to learn of a new member and its password.
	loginDelay = 30 * time.Second
	// firmwareDelay is how long the firmware may stay silent. Some never says anything.
	firmwareDelay = 2 * time.Minute

	ejectPath  = "/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia"
	insertPath = "/VirtualMedia/Cd/Actions/VirtualMedia.InsertMedia"
	resetPath  = "/Actions/ComputerSystem.Reset"

	fixSerialLog = "set spec.template.spec.domain.devices.logSerialConsole to true, and check the server's permissions with kubevirt-redfish doctor"
)

// system holds what the rehearsal reads of a ComputerSystem.
type system struct {
	PowerState redfish.PowerState
	Status     struct {
		Health     redfish.Health
		Conditions []struct{ Message string }
	}
	Oem oem.Object[oem.System]
}

// describe returns the messages of the system's conditions, which include those of an import.
func (s *system) describe(otherwise string) string {
	var messages []string
	for _, condition := range s.Status.Conditions {
		messages = append(messages, condition.Message)
	}
	return cmp.Or(strings.Join(messages, " "), otherwise)
}

// findRisk returns nil if the system does not have it.
func (s *system) findRisk(id risk.ID) *risk.Risk {
	risks := s.Oem.KubeVirt.Risks
	if i := slices.IndexFunc(risks, func(r risk.Risk) bool { return r.ID == id }); i >= 0 {
		return &risks[i]
	}
	return nil
}

type object map[string]any

// request changes the system. Its path is below the system's.
type request struct {
	method, path string
	body         object
}

func setOverride(target, enabled string) request {
	return request{http.MethodPatch, "", object{"Boot": object{"BootSourceOverrideTarget": target, "BootSourceOverrideEnabled": enabled}}}
}

func reset(resetType redfish.ResetType) request {
	return request{http.MethodPost, resetPath, object{"ResetType": resetType}}
}

var eject = request{http.MethodPost, ejectPath, object{}}

// send repeats a request after a transient failure, as Ironic does. It accepts every risk, because the VM exists only to
// be booted, interrupted and deleted.
func (r *rehearsal) send(ctx context.Context, requests ...request) error {
	for _, q := range requests {
		body := maps.Clone(q.body)
		body["Oem"] = oem.Accepting(risk.All())
		err := r.wait().Retry(ctx, func(ctx context.Context) error {
			return r.session.Send(ctx, q.method, r.address.Path()+q.path, body, nil)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// awaitSystem is [rehearsal.await] for a state of the system. It returns the last one that it has read.
func (r *rehearsal) awaitSystem(ctx context.Context, observe func(*system) (obstacle string, err error)) (last *system, err error) {
	err = r.await(ctx, func(ctx context.Context) (string, error) {
		var current system
		if err := r.session.Get(ctx, r.address.Path(), &current); err != nil {
			return "", err
		}
		last = &current
		return observe(last)
	})
	return last, err
}

// logIn uses the address that installers get, and never a port-forward.
func (r *rehearsal) logIn(ctx context.Context) (preflight.Result, error) {
	member := r.plane.Status.Members[0]
	address, login, result := r.readLogin(ctx, r.plane, member)
	if result.Status != preflight.Passed {
		return result, nil
	}
	r.address, r.session = address, bmcclient.NewClient(address.Service, login.Authorization(), r.transportFor(r.plane))
	if address.Service.UsesTLS() {
		r.awaitLogin(ctx)
	}
	if result := r.checkLogin(ctx, r.plane, member); result.Status != preflight.Passed {
		return result, nil
	}
	return preflight.Passed.Because("%s has a trusted certificate, and accepts the VM's own login.", address.Service), nil
}

// awaitLogin leaves any failure to checkLogin, which knows the remedies.
func (r *rehearsal) awaitLogin(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, loginDelay)
	defer cancel()
	_ = r.wait().Until(ctx, func(ctx context.Context) (bool, error) {
		err := r.session.Get(ctx, r.address.Path(), nil)
		return !bmcclient.HasStatus(err, http.StatusUnauthorized) && !bmcclient.HasStatus(err, http.StatusNotFound), nil
	})
}

func (r *rehearsal) insert(ctx context.Context) (preflight.Result, error) {
	insert := request{http.MethodPost, insertPath, object{"Image": r.ISO, "Inserted": true, "WriteProtected": true}}
	return preflight.Passed.Because("The BMC accepted the ISO and a one-time boot from it."), r.send(ctx, eject, insert, setOverride("Cd", "Once"))
}

// powerOn does not wait for the import first, because Ironic does not.
func (r *rehearsal) powerOn(ctx context.Context) (preflight.Result, error) {
	if err := r.send(ctx, reset(redfish.ResetOn)); err != nil {
		return preflight.Result{}, err
	}
	_, err := r.awaitSystem(ctx, func(s *system) (string, error) {
		if s.PowerState == redfish.PowerOn {
			return "", nil
		}
		obstacle := s.describe("The VM is starting.")
		if hasGivenUp := s.PowerState == redfish.PowerOff && s.Status.Health != redfish.HealthOK; hasGivenUp {
			return "", errors.New(obstacle)
		}
		return obstacle, nil
	})
	var vmi kubevirtv1.VirtualMachineInstance
	if err == nil && r.Client.Get(ctx, client.ObjectKey{Namespace: r.plane.Namespace, Name: r.plane.Status.Members[0].Name}, &vmi) == nil {
		r.hasRebootPolicy = ptr.Deref(vmi.Spec.Domain.RebootPolicy, "") == kubevirtv1.RebootPolicyTerminate
	}
	return preflight.Passed.Because("The ISO was imported, and the VM runs."), err
}

// awaitFirmware does not trust a missing state at once, because the server records the boot shortly after the start.
func (r *rehearsal) awaitFirmware(ctx context.Context) (preflight.Result, error) {
	const recordDelay = 10 * time.Second
	start := time.Now()
	var wasPending bool
	last, err := r.awaitSystem(ctx, func(s *system) (string, error) {
		state, elapsed := s.Oem.KubeVirt.ImageBoot.State, time.Since(start)
		wasPending = wasPending || state == risk.ImagePending
		if state == "" && elapsed < recordDelay || state == risk.ImagePending && elapsed < firmwareDelay {
			return "The firmware has said nothing yet.", nil
		}
		return "", nil
	})
	if err != nil {
		return preflight.Result{}, err
	}
	boot := last.Oem.KubeVirt.ImageBoot
	r.hasSeenFirmware = boot.State == risk.ImageStarted || boot.State == risk.ImagePassedOver
	return firmwareResult(boot, wasPending), nil
}

// firmwareResult takes the last state. wasPending is true if the server has followed the log at any time.
func firmwareResult(boot risk.ImageBoot, wasPending bool) preflight.Result {
	const fixWatch = "boot the ISO on a VM of your own, and watch its screen"
	switch {
	case boot.State == risk.ImageStarted:
		return preflight.Passed.Because("The firmware started the ISO.")
	case boot.State == risk.ImagePassedOver:
		return preflight.Failed.Because("%s", boot.Message).WithFix("use an ISO that fits spec.firmware and spec.architecture")
	case boot.State == risk.ImagePending:
		return preflight.NotChecked.Because("The serial console log has shown no boot in %s.", firmwareDelay).WithFix(fixWatch)
	case wasPending:
		return preflight.NotChecked.Because("The VM rebooted or stopped before the server could tell whether the ISO had started.").WithFix(fixWatch)
	default:
		return preflight.NotChecked.Because("The server cannot read the VM's serial console log.").WithFix(fixSerialLog)
	}
}

// checkReboot comes after the start, so that the server judges the disk as used. A blank one is the easier case.
func (r *rehearsal) checkReboot(ctx context.Context) (preflight.Result, error) {
	const disk = "disk " + vmpolicy.RootDisk
	last, err := r.awaitSystem(ctx, func(s *system) (string, error) {
		if s.Oem.KubeVirt.NextBootDisk != vmpolicy.RootDisk {
			return "The next start would not boot " + disk + ".", nil
		}
		return "", nil
	})
	if err != nil {
		return preflight.Result{}, err
	}
	switch repeats, losesEntries := last.findRisk(risk.InstallerRepeats), last.findRisk(risk.BootEntriesLost); {
	case repeats != nil:
		return preflight.Warning.Because("Only a VM that has never run would reboot into its disk. %s", repeats.Message).WithFix(fixSerialLog), nil
	case losesEntries != nil && last.Oem.KubeVirt.LosesBootEntries: // the risk may be only about the TPM
		return preflight.Warning.Because("%s", losesEntries.Message).WithFix(fixEFIState), nil
	case r.hasRebootPolicy:
		return preflight.Passed.Because("A reboot would start %s, through KubeVirt's rebootPolicy.", disk), nil
	case r.hasSeenFirmware:
		return preflight.Passed.Because("A reboot would start %s, because the server sees the firmware in the serial console log.", disk), nil
	default:
		return preflight.NotChecked.Because("The reboot of a used disk depends on the serial console log, which has shown no boot.").WithFix(fixSerialLog), nil
	}
}

func (r *rehearsal) powerOff(ctx context.Context) (preflight.Result, error) {
	if err := r.send(ctx, eject, setOverride("Hdd", "Continuous"), reset(redfish.ResetForceOff)); err != nil {
		return preflight.Result{}, err
	}
	_, err := r.awaitSystem(ctx, func(s *system) (string, error) {
		if s.PowerState == redfish.PowerOff {
			return "", nil
		}
		return s.describe("The VM is not off."), nil
	})
	return preflight.Passed.Because("The BMC ejected the ISO, selected the disk and powered the VM off."), err
}
