package checker

import (
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// The invariants.
const (
	stopHolds         = "after an acknowledged stop, no VMI appears until someone asks for one"
	stopEndsOff       = "a stop ends Off"
	oneGuestPerStart  = "one request starts at most one guest, and one that has failed starts none"
	startEndsOn       = "a start or a restart ends On, unless its task has failed"
	interruptedEndsOn = "a restart that was refused or interrupted ends On"
	restartReplaces   = "a restart replaces the guest"
	taskNeedsCause    = "a task is cancelled or fails only because of something that came later"
	installerEndsOn   = "a VM starts again after its installer's reboot"
	installerRunsOnce = "a one-time boot runs an installer once; where nothing can ensure that, the System warns"
	imageBoots        = "a requested image boots, or its task fails"
	imageStays        = "an image stays in the boot order during its installation"
	imageLeaves       = "after its installation, an image is tried only if it is selected"
	imageIsGone       = "no finished installer starts in a VMI that was created after its installation ended"
	imageIsWanted     = "no image starts over data that nobody has selected it for"
	listHolds         = "no request with a list of risks has an effect outside that list"
	ejectCancels      = "an eject cancels a pending BootImage, and the guest keeps running"
	firstBootIsWhole  = "a client that has selected the disk sees its installer's power-off, and so cuts no first boot short"
	powerStateIsTrue  = "at rest, PowerState says what the guest does"
	recordsEnd        = "every record ends"
	strategyReturns   = "the user's run strategy returns"
	serverComesToRest = "the server comes to rest"
)

// observer knows what has been asked for, and what may happen because of it. It reads the server's records only as a
// client can, through tasks and conditions, and to see that they end.
type observer struct {
	// broken is the invariant that this state breaks, or "".
	broken string
	// mustBeOff is true from an acknowledged stop until the next request to start.
	mustBeOff bool
	// mustRun is the invariant by which a guest must run in the end, or "".
	mustRun string
	// replaced is the UID of a VMI that must not run in the end.
	replaced string
	// starts is how many more guests may start.
	starts int
	// strategy is the user's run strategy.
	strategy model.RunStrategy
	// hasNewStrategy is true once an administrator has changed it. What follows an installer is then up to them.
	hasNewStrategy bool

	// task is the ID of the last power request's task, until it ends.
	task string
	// mayFail is true once something has happened that can end that task.
	mayFail bool
	// restoresGuest is true if a guest must also run after a failure of that task.
	restoresGuest bool

	// image is what a guest has yet to do with the image in the CD, because of a reset.
	image imageUse
	// hasActionBooted is true once a guest has booted the image of the BootImage that is running.
	hasActionBooted bool

	// installs is how many more times an installer may run.
	installs int
	// isInstallerNew is true from the boot of an installer until the server has had time to act.
	isInstallerNew bool
	// wasExcused is what isRepeatExcused said at that boot.
	wasExcused bool
	// isStopTraceless is true after an administrator's stop of which nothing remains once the VMI is gone.
	isStopTraceless bool

	imageObserver
	dataObserver
}

// maxStarts keeps the number of states down. It is the most racing actions of any bound, since each may be a restart
// whose VMI is yet to come.
const maxStarts = 3

// maxInstalls does the same for one-time boots.
const maxInstalls = 2

func (o *observer) allowStart() {
	o.mustBeOff = false
	o.isStopTraceless = false
	o.starts = max(o.starts, 1)
}

func (o *observer) allowAnotherStart() {
	o.starts = min(o.starts+1, maxStarts)
	o.allowStart()
}

func (o *observer) expectNothing() {
	o.mustRun = ""
	o.replaced = ""
	o.image = imageUnused
}

func (o *observer) expectOff() {
	o.expectNothing()
	o.mustBeOff = true
	o.starts = 0
	o.task = ""
}

// observeRequest is called before a request's first write, which may take effect whatever the response is.
func (w *world) observeRequest(j *job) {
	w.mayFail = true
	if j.action.setsBoot || j.action.setsCD {
		w.image = imageUnused
	}
	switch {
	case j.action.power == wishOff, j.action.setsBoot && w.mustRun == installerEndsOn:
		w.expectNothing()
	case j.action.power == wishRestart, j.action.power == wishOn && w.vmi.isActive():
		w.allowAnotherStart()
	case j.action.power == wishOn:
		w.allowStart()
	}
}

// observeResponse is called when a request has ended. task is "" if the response has none.
func (w *world) observeResponse(j *job, succeeded bool, task string) {
	if succeeded {
		w.observeImageResponse(j)
	}
	switch power := j.action.power; {
	case power == noWish:
	case j.isOverlapped: // either order is right
		w.expectNothing()
		w.allowStart()
		w.task = ""
		w.observer.strategy = model.Halted
	case power == wishOff && succeeded:
		w.expectOff()
	case power == wishRestart && !succeeded && j.wasRunning && !w.hasFailedImport():
		w.mustRun = interruptedEndsOn
	case power != wishOff && succeeded:
		w.mustBeOff = false
		w.mustRun = startEndsOn
		if task != "" && task != w.task {
			w.task = task
			w.mayFail = w.hasFailedImport() || w.hasLostRequestDisk()
			w.restoresGuest = j.wasRunning && w.isBootImageTask(task)
			w.replaced = ""
		}
		if power == wishRestart && j.wasRunning {
			w.replaced = j.firstVMI
		}
		w.expectImage(j)
	}
}

func (w *world) hasFailedImport() bool {
	m := w.replicas[1].Machine
	hasFailed := func(medium *model.Medium) bool { return w.imports[medium.Insertion] == importFailed }
	return m.Medium(redfish.MediaCd).Is(model.MediaFailed) || slices.ContainsFunc(importedMedia(m), hasFailed)
}

func (w *world) isBootImageTask(id string) bool {
	action := w.replicas[1].BootAction()
	return action != nil && action.ID == id
}

// observeAction is called after an action of an administrator or the guest.
func (w *world) observeAction(a *action, before *cluster) {
	isGuestEnd := before.vmi.isRunning() && !w.vmi.isRunning()
	if w.version == before.version { // a write that changes nothing cannot be seen
		return
	}
	w.mayFail = true
	if w.request != nil {
		overlapped := *w.request
		overlapped.isOverlapped = true
		w.request = &overlapped
	}
	if isGuestEnd {
		w.observeGuestEnd(before)
		return
	}
	changesStrategy := w.cluster.strategy() != before.strategy()
	if changesStrategy {
		w.observer.strategy = w.cluster.strategy()
		w.hasNewStrategy = true
	}
	start := w.vm.records.PendingStart
	if changesStrategy && start.IsStopInFlight(w.now) { // that stop cannot have a precondition, and may halt the VM again
		w.observer.strategy = model.Halted
	}
	looksLikeOwnStop := start.IsWaiting() && !start.Forced.IsZero() && !changesStrategy
	// virt-controller starts even a Halted VM for a start request.
	isRestarting := slices.Contains(w.vm.requests, startRequest)
	switch {
	case a.power == wishOff && isRestarting:
		w.expectNothing()
		w.allowAnotherStart()
		w.task = ""
	case a.power == wishOff && !looksLikeOwnStop && w.request == nil:
		w.expectOff()
		w.isStopTraceless = !changesStrategy
		if w.replicas[0].stalled != noWatch {
			w.observeBlindness()
		}
	case a.power == wishOff:
		w.expectNothing()
		w.allowStart()
		w.task = ""
	case a.power == wishOn:
		w.allowAnotherStart()
		w.expectNothing()
	default: // another run strategy may undo a stop that has yet to be noticed, or end a restart
		w.expectNothing()
		w.allowStart()
	}
}

// observeGuestEnd is called when a guest has ended its VMI.
func (w *world) observeGuestEnd(before *cluster) {
	isInstallerEnd := before.vmi.booted != redfish.BootHdd && before.vmi.template.hardware.RebootPolicy == model.RebootPolicyTerminate
	retries := w.observer.strategy == model.RerunOnFailure && w.vmi.phase == model.PhaseFailed
	runsAlways := w.observer.strategy == model.Always || w.observer.strategy == model.Halted
	if w.mustBeOff {
		return
	}
	w.expectNothing()
	if runsAlways || retries || isInstallerEnd {
		w.allowAnotherStart()
	}
	// A client says by new boot settings that its installer is going to power off.
	hasNewSettings := w.replicas[1].Override().IsArmed()
	isUndisturbed := w.request == nil && w.task == "" && len(w.vm.requests) == 0
	keepsStrategy := !w.hasNewStrategy && w.cluster.strategy() == w.observer.strategy && w.observer.strategy != model.Halted
	if isInstallerEnd && !hasNewSettings && isUndisturbed && keepsStrategy && !w.isInstallerNew {
		w.mustRun = installerEndsOn
	}
}

// observeBlindness is called when a replica misses events. A stop that leaves no trace can then go unnoticed.
func (w *world) observeBlindness() {
	w.loseEvidence()
	if w.isStopTraceless {
		w.allowStart()
	}
}

// observeChange is called after any change of the cluster.
func (w *world) observeChange(before *cluster) {
	if w.imports != before.imports && slices.Contains(w.imports[:], importFailed) {
		w.mayFail = true
	}
	if isNew := w.vmi.exists() && !before.vmi.exists(); isNew {
		w.observeNewVMI()
	}
	if neverRan := before.vmi.exists() && !w.vmi.exists() && before.vmi.runningSince.IsZero(); neverRan && !w.mustBeOff {
		w.allowAnotherStart()
	}
	if w.vmi.isRunning() && !before.vmi.isRunning() {
		w.observeBoot()
		w.observeImageBoot()
		if isDoomed := w.cluster.strategy() == model.Halted; isDoomed && !w.mustBeOff { // it was halted before it ran
			w.allowAnotherStart()
		}
	}
	if w.vm.vm.Annotations.Boot != before.vm.vm.Annotations.Boot {
		old, boot := before.vm.records.Boot, w.vm.records.Boot
		if isOnce(boot) && (!isOnce(old) || old.Since != boot.Since) {
			w.installs = min(w.installs+1, maxInstalls)
		}
	}
	if w.vm.document != before.vm.document {
		w.observeBootAction(before)
		w.observeTask()
	}
	w.checkImages()
}

func isOnce(b *model.BootState) bool { return b.IsArmed() && b.BootsInstallerOnce() }

func (w *world) observeNewVMI() {
	cd := w.vm.machine().Medium(redfish.MediaCd)
	isFinished := w.installation == installationOver && cd.IsInserted() && int(cd.Insertion) == w.observedImage
	w.followsInstallation = isFinished && !w.vm.records.Boot.BootsVirtualCD()
	switch {
	case w.mustBeOff:
		w.broken = stopHolds
	case w.awaitsOff:
		w.broken = firstBootIsWhole
	case w.starts == 0:
		w.broken = oneGuestPerStart
	default:
		w.starts--
	}
}

// observeTask follows the task of the last start, which may also be one that no request has returned.
func (w *world) observeTask() {
	if w.task != "" {
		w.observeTaskEnd()
	}
	if start := w.vm.records.PendingStart; w.task == "" && w.request == nil && start.IsWaiting() { // the server's own
		w.task = start.ID
		w.mayFail = true
		w.restoresGuest = false
	}
}

func (w *world) observeTaskEnd() {
	m := w.vm.machine()
	state := redfish.TaskCancelled // if another task has replaced it
	for _, task := range render.Tasks(m, w.now) {
		if strings.HasSuffix(string(task.ID), "."+w.task) {
			state = task.State
		}
	}
	if state == redfish.TaskRunning {
		return
	}
	w.task = ""
	switch {
	case state == redfish.TaskCompleted:
	case !w.mayFail:
		w.broken = taskNeedsCause
	case w.restoresGuest:
		w.replaced = ""
	default:
		w.expectNothing()
		w.forgetFailedStart(m)
	}
}

// forgetFailedStart withdraws the start of a task that has failed, unless something else is under way.
func (w *world) forgetFailedStart(m *model.Machine) {
	hasRecord := m.PendingStart.IsWaiting() || m.BootAction().IsRunning() || m.Override().Restart != ""
	isAskedFor := w.request != nil || hasRecord || slices.Contains(w.vm.requests, startRequest)
	staysOff := w.cluster.strategy() == model.Halted || w.cluster.strategy() == model.Manual
	if !isAskedFor && staysOff && !w.vmi.isActive() {
		w.starts = 0
	}
}

// observeIdle returns the state after KubeVirt and the server have done what they can at the moment.
func (w *world) observeIdle() *world {
	next := *w
	m := w.replicas[1].Machine
	if w.isInstallerNew && w.vmi.isRunning() && !w.vmi.deleted {
		next.observeInstallation()
	}
	if w.installation == installationEnding {
		next.installation = installationOver
		next.checkImages()
	}
	next.checkNextBoot()
	next.hasJustBegun = false
	next.isBeginUnseen = false
	next.isInstallerNew = false
	next.wasExcused = false
	if !isOnce(m.Boot) {
		next.installs = 0
	}
	isWaiting := m.PendingStart.IsWaiting() || m.BootAction().IsRunning()
	if w.vmi.isRunning() && !w.vmi.deleted && !isWaiting {
		next.starts = 0
	}
	if w.task == "" {
		next.mayFail = false
		next.restoresGuest = false
	}
	return &next
}

// observeEnd returns the state in which nothing more happens unless somebody acts.
func (w *world) observeEnd() *world {
	next := *w
	m := w.replicas[1].Machine
	power, _ := render.PowerState(m, w.now)
	switch {
	case w.mustBeOff && w.vmi.isActive():
		next.broken = stopEndsOff
	case w.mustRun != "" && !w.vmi.isRunning():
		next.broken = w.mustRun
	case w.vmi.isActive() && w.vmi.uid() == w.replaced:
		next.broken = restartReplaces
	case w.image != imageUnused:
		next.broken = imageBoots
	case power != w.vmi.powerState():
		next.broken = powerStateIsTrue
	case hasOpenRecord(m):
		next.broken = recordsEnd
	case !w.hasUsersStrategy(m):
		next.broken = strategyReturns
	}
	next.tell("nothing more happens: the run strategy is %s, and the VMI is %q", w.cluster.strategy(), w.vmi.phase)
	return &next
}

func hasOpenRecord(m *model.Machine) bool {
	a := &m.VM.Annotations
	hasTask := m.PendingStart.IsWaiting() || m.BootAction().IsRunning() || m.IsImporting()
	isAboutVMI := a.InstallerBoot != "" || m.Override().Restart != ""
	hasSavedStrategy := a.StoppedRunStrategy != "" && m.VM.RunStrategy != model.Halted
	return hasTask || a.Hold != "" || hasSavedStrategy || isAboutVMI && !m.IsActive()
}

func (w *world) hasUsersStrategy(m *model.Machine) bool {
	current := m.VM.RunStrategy
	if w.observer.strategy == model.Halted { // a start then gives Always, or what an earlier stop has saved
		return true
	}
	if current == model.Halted {
		current = m.UserStrategy()
	}
	return current == w.observer.strategy
}
