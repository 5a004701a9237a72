package checker

import (
	"fmt"
	"reflect"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// platform is what the cluster offers to the server.
type platform struct {
	name    string
	caps    model.Capabilities
	allowed plan.PowerPermissions
}

var allPermissions = plan.PowerPermissions{Start: true, Stop: true, Restart: true, DeletePods: true}

var platforms = []*platform{
	{"with rebootPolicy", model.Capabilities{RebootPolicy: true, ConsoleLog: true, ReadLogs: true}, allPermissions},
	{"without rebootPolicy", model.Capabilities{ConsoleLog: true, ReadLogs: true}, allPermissions},
	{"with the legacy role", model.Capabilities{RebootPolicy: true, ConsoleLog: true}, plan.PowerPermissions{DeletePods: true}},
}

// barePlatform differs from the others only at an installer's reboot, so it has few setups.
var barePlatform = &platform{"with neither rebootPolicy nor a log", model.Capabilities{}, allPermissions}

// setup is a state that a search begins in.
type setup struct {
	*platform
	strategy model.RunStrategy
	// state describes the VM after the actions, which begin with a running VM.
	state   string
	actions []*action
}

func (s setup) String() string { return fmt.Sprintf("%s VM: %s; %s", s.strategy, s.state, s.name) }

// newVM is the state of a VM that has never run, and whose disk is known to be blank.
const newVM = "new"

func allSetups() (setups []setup) {
	for _, p := range platforms {
		for _, strategy := range []model.RunStrategy{model.Always, model.Manual, model.RerunOnFailure, model.Once} {
			setups = append(setups,
				setup{p, strategy, "off", []*action{forceOff}},
				setup{p, strategy, "off, importing", []*action{forceOff, insert}},
				setup{p, strategy, "running", nil},
				setup{p, strategy, "running, importing", []*action{insert}},
				setup{p, strategy, "running an installer", []*action{oncePxe, forceRestart}})
		}
	}
	for _, p := range []*platform{platforms[0], platforms[1], barePlatform} {
		setups = append(setups,
			setup{p, model.Always, "booted an image over a used disk", []*action{restartWithImage, finishImport}},
			setup{p, model.Always, "booted an image over a blank disk", []*action{eraseDisk, restartWithImage, finishImport}},
			setup{p, model.Always, "booted an inserted image", []*action{insert, finishImport, onceCD, forceRestart}},
			setup{p, model.Halted, newVM, nil})
	}
	return append(setups,
		setup{platforms[0], model.Manual, "booted an image over a blank disk", []*action{eraseDisk, restartWithImage, finishImport}},
		setup{platforms[0], model.Always, "waiting in an agent", []*action{eraseDisk, insert, finishImport, onceCD, forceRestart}},
		setup{barePlatform, model.Always, "running an installer", []*action{oncePxe, forceRestart}})
}

// uefiSetups are only for the searches that name them, and that insert no image. The model lacks the rule that stops the
// firmware's search for an image that nobody has selected yet.
func uefiSetups() (setups []setup) {
	for _, p := range append(slices.Clone(platforms), barePlatform) {
		for _, strategy := range []model.RunStrategy{model.Always, model.Manual} {
			setups = append(setups,
				setup{p, strategy, "UEFI, after BootImage", []*action{useUEFI, eraseDisk, restartWithImage, finishImport}},
				setup{p, strategy, "UEFI, after InsertMedia", []*action{useUEFI, insert, finishImport, onceCD, forceRestart}})
		}
	}
	return setups
}

// world is a state of the search. A copy shares nothing that a step changes.
type world struct {
	setup *setup
	cluster
	replicas [2]replica
	// request is the client's request in progress, or nil.
	request *job
	tasks   int
	observer

	actions  []*action
	left     bound
	isRacing bool
	// mutate, unless nil, puts a deliberate fault into every plan.
	mutate mutation
	// acted identifies the sequence of actions that the search has first reached the state with.
	acted uint64
	// story is nil, unless a trace is being written.
	story []string
}

func newWorld(s setup, actions []*action, b bound, mutate mutation) world {
	w := &world{setup: &s, cluster: newCluster(s.strategy), observer: observer{strategy: s.strategy, starts: 1}, mutate: mutate}
	if s.state == newVM {
		w.makeNew()
	}
	if s.strategy == model.Manual || s.strategy == model.RerunOnFailure {
		w.setRequests(startRequest)
	}
	w.deliver()
	w = w.settle()
	for _, a := range s.actions {
		w = w.act(a, 0, noFault).settle()
	}
	w.actions = actions
	w.left = b
	return *w
}

func (w *world) makeNew() {
	template := map[string]any{"metadata": map[string]any{"name": firstDisk}, "spec": map[string]any{"source": map[string]any{"blank": map[string]any{}}}}
	w.vm.document = w.vm.patch([]plan.Operation{
		{Op: "add", Path: "/spec/dataVolumeTemplates", Value: []any{template}},
		{Op: "replace", Path: "/spec/template/spec/volumes/0", Value: map[string]any{"name": "root", "dataVolume": map[string]any{"name": firstDisk}}},
	})
	w.vm.observedGeneration = 0
	w.isDiskBlank = true
	w.isDiskNew = true
	w.starts = 0
}

// settle takes the steps that follow if nobody acts, up to the end of an import.
func (w *world) settle() *world {
	for {
		steps := w.steps()
		if len(steps) == 0 || !steps[0].isSpontaneous || steps[0].imports != w.imports {
			return w
		}
		w = steps[0].world
	}
}

func (w *world) tell(format string, args ...any) {
	if w.story != nil {
		w.story = append(slices.Clip(w.story), fmt.Sprintf(format, args...))
	}
}

// step leads to another state.
type step struct {
	*world
	// isSpontaneous is false for actions and faults, which need never happen.
	isSpontaneous bool
}

// steps returns everything that can happen next, the spontaneous steps first.
func (w *world) steps() (steps []step) {
	add := func(isSpontaneous bool, worlds ...*world) {
		for _, next := range worlds {
			steps = append(steps, step{next, isSpontaneous})
		}
	}
	background := [2]backgroundWork{w.backgroundWork(0), w.backgroundWork(1)}
	prompt := w.promptSteps(background)
	if len(prompt) > 0 && !w.isRacing {
		add(true, prompt[0])
		return steps
	}
	add(true, prompt...)
	isIdle := len(prompt) == 0
	if isIdle {
		if w = w.observeIdle(); w.broken != "" {
			return []step{{w, false}}
		}
	}
	add(true, w.slowSteps(isIdle, background)...)
	if len(steps) == 0 {
		if end := w.observeEnd(); end.broken != "" {
			return []step{{end, false}}
		}
	}
	if w.isRacing {
		add(false, w.racingSteps(background)...)
	} else {
		add(false, w.calmSteps()...)
	}
	return steps
}

// change returns the state after a change of the cluster that describes itself, or nil if there is no description.
func (w *world) change(change func(*cluster) string) *world {
	c := w.cluster
	description := change(&c)
	if description == "" {
		return nil
	}
	next := *w
	next.cluster = c
	next.tell("%s", description)
	next.afterChange(w)
	return &next
}

// afterChange shows a change of the cluster to the observer and the watches.
func (w *world) afterChange(before *world) {
	w.observeChange(&before.cluster)
	w.deliver()
}

// promptSteps returns the steps that take a moment. If there are none, KubeVirt and the server are idle.
func (w *world) promptSteps(background [2]backgroundWork) []*world {
	steps := []*world{w.continueJob(requestSlot, noFault), w.change((*cluster).reconcile), w.change((*cluster).advanceVMI)}
	// The first step is the one that follows if nobody acts. A request that backs off must not starve KubeVirt.
	if w.request != nil && w.request.attempts > 0 {
		steps = append(steps[1:], steps[0])
	}
	for i := range w.replicas {
		steps = append(steps, w.continueJob(slot(i), noFault))
		for _, j := range background[i].jobs {
			steps = append(steps, w.beginJob(slot(i), j, noFault))
		}
	}
	if steps = compact(steps); len(steps) > 0 {
		return steps
	}
	return compact([]*world{w.resumeWatch()}) // as late as possible, which leaves the most to go wrong
}

func compact(worlds []*world) []*world {
	return slices.DeleteFunc(worlds, func(w *world) bool { return w == nil })
}

// slowSteps returns the steps that take long enough for anybody to act before them.
func (w *world) slowSteps(isIdle bool, background [2]backgroundWork) (steps []*world) {
	if w.isShuttingDown() {
		steps = append(steps, w.change(func(c *cluster) string {
			c.endGuest(model.PhaseSucceeded)
			return "the guest has shut down"
		}))
	}
	for _, insertion := range w.runningImports() {
		steps = append(steps, w.change(func(c *cluster) string {
			c.imports[insertion] = importSucceeded
			return "an import succeeds"
		}), w.change(func(c *cluster) string {
			c.imports[insertion] = importFailed
			return "an import fails"
		}))
	}
	if wait := background[0].wait; isIdle && wait > 0 && wait <= maxWait {
		next := *w
		next.now = w.now.Add(wait)
		next.awaitsOff = false // the client has had its time
		next.tell("%s pass", wait)
		steps = append(steps, &next)
	}
	return steps
}

// maxWait leaves out the timeouts of imports and shutdowns, which always end in this model.
const maxWait = 15 * time.Minute

func (w *world) calmSteps() (steps []*world) {
	if w.left.racing > 0 {
		racing := *w
		racing.isRacing = true
		racing.left.calm = 0
		steps = append(steps, &racing)
	}
	if w.left.calm == 0 {
		return steps
	}
	spent := *w
	spent.left.calm--
	for _, a := range w.actions {
		steps = append(steps, spent.act(a, 0, noFault))
	}
	return compact(steps)
}

func (w *world) racingSteps(background [2]backgroundWork) (steps []*world) {
	if w.left.racing > 0 {
		spent := *w
		spent.left.racing--
		steps = spent.actionSteps()
	}
	if w.left.faults > 0 {
		spent := *w
		spent.left.faults--
		steps = append(steps, spent.faultSteps(background[0].jobs)...)
	}
	return compact(steps)
}

func (w *world) actionSteps() (steps []*world) {
	for _, a := range w.actions {
		steps = append(steps, w.act(a, 0, noFault))
		if a.plan == nil {
			continue
		}
		if !w.areReplicasAlike() {
			steps = append(steps, w.act(a, 1, noFault))
		}
		if w.left.faults > 0 {
			spent := *w
			spent.left.faults--
			steps = append(steps, spent.act(a, 0, delayedWrite), spent.act(a, 0, lostResponse))
		}
	}
	return steps
}

// faultSteps hit the first replica. That loses nothing, because the replicas are alike until then.
func (w *world) faultSteps(background []job) []*world {
	steps := []*world{w.crash(0), w.crash(0, 1), w.stallWatch(vmWatch), w.stallWatch(vmiWatch)}
	for _, s := range []slot{requestSlot, 0} {
		steps = append(steps, w.continueJob(s, failedWrite), w.continueJob(s, lostResponse))
	}
	for _, j := range background {
		steps = append(steps, w.beginJob(0, j, delayedWrite))
	}
	return steps
}

// runningImports returns the sequence numbers of the insertions whose volumes are being filled.
func (w *world) runningImports() (insertions []int64) {
	for _, medium := range importedMedia(w.replicas[1].Machine) {
		if medium.Is(model.MediaImporting) && w.imports[medium.Insertion] == importRunning {
			insertions = append(insertions, medium.Insertion)
		}
	}
	return insertions
}

// importedMedia returns the media that have a volume. The model creates and deletes volumes at once.
func importedMedia(m *model.Machine) (media []*model.Medium) {
	if cd := m.Medium(redfish.MediaCd); cd.IsInserted() {
		media = append(media, cd)
	}
	if action := m.BootAction(); action.Is(model.ActionImporting) {
		media = append(media, action.Medium)
	}
	return media
}

func (w *world) key(k *keyWriter) uint64 {
	k.now = w.now
	k.text(w.setup.name)
	k.flags(w.isRacing, w.isDiskBlank)
	k.vm(&w.vm)
	k.vmi(&w.vmi)
	k.fields(reflect.ValueOf(&w.observer).Elem())
	k.job(w.request)
	k.replica(&w.replicas[0])
	if !w.areReplicasAlike() {
		k.replica(&w.replicas[1])
	}
	return k.sum()
}
