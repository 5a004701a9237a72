package checker

import (
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// action is something that a client, an administrator or the guest does. It has either plan or change.
type action struct {
	name string
	// plan is a Redfish request.
	plan planner
	// change reports whether it was possible.
	change func(*world) bool
	// accepted is nil for a request without a list of risks. Otherwise check finds the risks that the list lacks.
	accepted risk.Accepted
	check    riskCheck
	// power is what the action asks for.
	power wish
	// setsBoot is true for a change of the boot settings.
	setsBoot bool
	// setsCD is true for a change of the image in the CD.
	setsCD bool
	// ejects and selectsDisk tell these two requests from the others.
	ejects, selectsDisk bool
	// endsDeployment is true for what Ironic and its agent do between the selection of the disk and the power-on.
	endsDeployment bool
}

func (a *action) String() string { return a.name }

// wish is a request about power.
type wish uint8

const (
	noWish wish = iota
	wishOff
	wishOn
	wishRestart
)

func reset(resetType redfish.ResetType, power wish) *action {
	return &action{name: string(resetType), plan: planReset(resetType), power: power}
}

func override(enabled redfish.BootOverrideEnabled, target redfish.BootSource) *action {
	return &action{
		name: "boot " + string(enabled) + " " + string(target), plan: planConfigure(modeltest.BootOverride(enabled, target)),
		setsBoot: true, selectsDisk: target == redfish.BootHdd,
	}
}

func bootImage(resetType redfish.ResetType, power wish) *action {
	return &action{name: "BootImage with " + string(resetType), plan: planBootImage(resetType), power: power, setsCD: true}
}

func setStrategy(to model.RunStrategy, power wish) *action {
	return &action{name: "an administrator sets " + string(to), power: power, change: func(w *world) bool {
		return w.setStrategy(to) == nil
	}}
}

// guest returns an action of a guest that has been running for a while.
func guest(name string, change func(*world)) *action {
	return &action{name: name, change: func(w *world) bool {
		// KubeVirt has races of its own: RerunOnFailure replaces a VMI that fails between a stop request and its deletion.
		isKubeVirtIdle := w.isStatusCurrent() && !w.mustDeleteVMI()
		if !w.vmi.isRunning() || w.vmi.deleted || w.vmi.killed || !isKubeVirtIdle {
			return false
		}
		change(w)
		return true
	}}
}

var (
	forceOff         = reset(redfish.ResetForceOff, wishOff)
	forceRestart     = reset(redfish.ResetForceRestart, wishRestart)
	insert           = &action{name: "InsertMedia", plan: planInsert, setsCD: true}
	onceCD           = override(redfish.BootOnce, redfish.BootCd)
	restartWithImage = bootImage(redfish.ResetForceRestart, wishRestart)
	// finishImport is only for setups. In a search, imports end by themselves.
	finishImport = &action{name: "the import succeeds", change: func(w *world) bool {
		w.imports[w.runningImports()[0]] = importSucceeded
		return true
	}}
	eraseDisk = &action{name: "the disk stops booting", change: func(w *world) bool {
		w.isDiskBlank = true
		return true
	}}
	// useUEFI is only for setups.
	useUEFI = &action{name: "the VM gets UEFI", change: func(w *world) bool {
		bootloader := map[string]any{"efi": map[string]any{"secureBoot": false, "persistent": true}}
		return w.patch([]plan.Operation{{Op: "replace", Path: "/spec/template/spec/domain/firmware/bootloader", Value: bootloader}}) == nil
	}}
	exchangeDisk = &action{name: "the disk is exchanged", change: func(w *world) bool {
		if w.installation == installationOpen {
			w.installation = installationInDoubt
		}
		claim := map[string]any{"name": "root", "persistentVolumeClaim": map[string]any{"claimName": otherDisk}}
		return w.patch([]plan.Operation{{Op: "replace", Path: "/spec/template/spec/volumes/0", Value: claim}}) == nil
	}}
	oncePxe = override(redfish.BootOnce, redfish.BootPxe)
)

var allActions = []*action{
	reset(redfish.ResetOn, wishOn),
	forceOff,
	reset(redfish.ResetGracefulShutdown, wishOff),
	forceRestart,
	reset(redfish.ResetGracefulRestart, wishRestart),
	onceCD,
	override(redfish.BootContinuous, redfish.BootHdd),
	insert,
	{name: "EjectMedia", plan: planEject, setsCD: true, ejects: true, endsDeployment: true},
	bootImage(redfish.ResetOn, wishOn),
	restartWithImage,
	{name: "DELETE the task of BootImage", plan: planCancel},

	{name: "virtctl start", power: wishOn, change: func(w *world) bool { return w.start() == nil }},
	{name: "virtctl stop", power: wishOff, change: func(w *world) bool { return w.stop(false) == nil }},
	{name: "virtctl stop --force", power: wishOff, change: func(w *world) bool { return w.stop(true) == nil }},
	setStrategy(model.Halted, wishOff),
	setStrategy(model.Always, wishOn),
	setStrategy(model.Manual, noWish),

	guestPowerOff(),
	guest("the pod is evicted", func(w *world) { w.endGuest(model.PhaseSucceeded) }),
	guest("the guest crashes", func(w *world) { w.endGuest(model.PhaseFailed) }),
	guest("the guest reboots", (*world).rebootGuest),
	guest("the VMI migrates", func(w *world) {
		w.vmi.log = nil // the new pod's log is empty
	}),
}

// rareActions are tried only by the searches that name them, because each action multiplies the states of all others.
var rareActions = append([]*action{eraseDisk, exchangeDisk}, listedActions...)

func guestPowerOff() *action {
	a := guest("the guest powers off", (*world).exitGuest)
	a.endsDeployment = true
	return a
}

// exitGuest ends the VMI from inside. That differs from an eviction only for a guest that has an image.
func (w *world) exitGuest() {
	w.observeGuestExit(w.request == nil)
	w.vmi.hasLivePod = w.vmi.hasImage()
	w.endGuest(model.PhaseSucceeded)
}

func (w *world) rebootGuest() {
	if w.vmi.template.hardware.RebootPolicy == model.RebootPolicyTerminate {
		w.exitGuest()
		return
	}
	w.observeGuestExit(w.setup.hasLog() && w.request == nil)
	w.bootGuest()
	w.observeReboot()
}

// act returns the state after an action, or nil if it is not possible. A request goes to the replica with that index.
func (w *world) act(a *action, replica int, f fault) *world {
	next := *w
	next.acted = 31*w.acted + hash(a.name)
	next.observeInterference(a)
	if a.plan != nil {
		if w.request != nil {
			return nil
		}
		return next.beginJob(requestSlot, job{name: a.name, action: a, planner: withConsent(a), replica: replica}, f)
	}
	if !a.change(&next) {
		return nil
	}
	next.tell("%s", a.name)
	next.observeAction(a, &w.cluster)
	next.afterChange(w)
	return &next
}
