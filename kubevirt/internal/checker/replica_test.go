package checker

import (
	"errors"
	"reflect"
	"slices"
	"strconv"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// cache is what a replica knows about the VM. It is immutable.
type cache struct {
	*model.Machine
	vm      vmState
	vmi     vmiState
	imports [maxInsertions]importPhase
}

// updated returns the cache after it has received the VM, the VMI or both, as package store does it.
func (old *cache) updated(c *cluster, receives watch) *cache {
	newVM := receives&vmWatch != 0 && old.vm.version != c.vm.version
	newVMI := receives&vmiWatch != 0 && old.vmi.version != c.vmi.version
	if !newVM && !newVMI && old.imports == c.imports {
		return old
	}
	next := *old
	m := new(*old.Machine)
	next.Machine = m
	next.imports = c.imports
	if newVMI {
		next.vmi = c.vmi
		m.SetVMI(c.vmi.object())
		m.VMIVersion = c.vmi.version
	}
	if newVM {
		next.vm = c.vm
		m.SetParsedVM(c.vm.object(), c.vm.records)
	}
	m.Media = m.Media.WithVolumes(volumesOf(m, c))
	m.TrackHistory()
	return &next
}

// live returns the cache after a live read.
func (old *cache) live(c *cluster) *cache {
	next := old.updated(c, vmWatch|vmiWatch)
	if next != old || old.VMLagsVMI() || old.VMI == nil && old.WillStart() { // as in store.SetLive
		next = new(*next)
		next.Machine = new(*next.Machine)
		next.VMIVersion = c.version
		next.MarkConsistent()
	}
	return next
}

// volumeNames is by sequence number, because all media have the same ID.
var volumeNames = memo[int64, string]{}

func volumeName(vm *model.VM, medium *model.Medium) string {
	return volumeNames.get(medium.Insertion, func() string { return model.VolumeName(vm.UID, redfish.MediaCd, medium) })
}

func volumesOf(m *model.Machine, c *cluster) (volumes []*model.Volume) {
	phases := [...]string{importRunning: "ImportInProgress", importSucceeded: model.VolumeSucceeded, importFailed: model.VolumeFailed}
	for _, medium := range importedMedia(m) {
		volumes = append(volumes, &model.Volume{
			Meta:  model.Meta{Key: m.Sibling(volumeName(m.VM, medium)), Created: medium.Since},
			Owner: m.Key, OwnerUID: m.VM.UID, Device: redfish.MediaCd, Insertion: medium.Insertion, Phase: phases[c.imports[medium.Insertion]],
		})
	}
	return volumes
}

type watch uint8

const (
	noWatch  watch = 0
	vmWatch  watch = 1
	vmiWatch watch = 2
)

type replica struct {
	*cache
	// stalled is the watch that delivers nothing at the moment.
	stalled watch
	// job is the background work in progress, or nil.
	job      *job
	follower follower
}

// follower is a replica's reader of the serial console log.
type follower struct {
	vmi      string
	history  bootlog.History
	lastLine time.Time
}

func (w *world) areReplicasAlike() bool { return w.replicas[0] == w.replicas[1] }

// deliver sends the cluster's changes to the replicas.
func (w *world) deliver() {
	shared := w.replicas[0].cache == w.replicas[1].cache && w.replicas[0].stalled == noWatch
	for i := range w.replicas {
		r := &w.replicas[i]
		switch {
		case i > 0 && shared:
			r.cache = w.replicas[0].cache
		case r.cache == nil:
			r.cache = (&cache{Machine: &model.Machine{Key: w.vm.vm.Key}}).updated(&w.cluster, vmWatch|vmiWatch)
		default:
			r.cache = r.updated(&w.cluster, ^r.stalled)
		}
		w.followLog(r)
	}
	if a, b := &w.replicas[0], &w.replicas[1]; a.cache != b.cache && a.knowsTheSame(b.cache) {
		a.cache = b.cache // the search need not try both
	}
}

func (c *cache) knowsTheSame(other *cache) bool {
	if c.vm.version != other.vm.version || c.vmi.version != other.vmi.version {
		return false
	}
	a, b := reflect.ValueOf(c.Machine).Elem(), reflect.ValueOf(other.Machine).Elem()
	return !slices.ContainsFunc(memoryFields, func(i int) bool { return !a.Field(i).Equal(b.Field(i)) })
}

var announcements = map[redfish.BootSource]string{
	redfish.BootCd: "Booting from DVD/CD...", redfish.BootPxe: "Booting from ROM...", redfish.BootHdd: "Booting from Hard Disk...",
}

// followLog reads the lines that are new to the replica.
func (w *world) followLog(r *replica) {
	if !r.ShouldFollowLog() || !w.setup.caps.ReadLogs || r.VMI.UID != w.vmi.uid() {
		r.follower = follower{}
		return
	}
	if r.follower.vmi != r.VMI.UID {
		r.follower = follower{vmi: r.VMI.UID, history: plan.BootHistory(r.Machine)}
	}
	for _, at := range w.vmi.log {
		if !at.After(r.follower.lastLine) {
			continue
		}
		for _, text := range []string{"SeaBIOS (version 1.16)", announcements[w.vmi.booted], "Linux version 6.12"} {
			r.follower.history.Add(bootlog.Line{At: at, Text: text})
		}
		r.follower.lastLine = at
	}
}

// crash returns the state after replicas have restarted, and so lost their memory and their work in progress.
func (w *world) crash(replicas ...int) *world {
	next := *w
	next.tell("replicas %v crash and start again", replicas)
	for _, i := range replicas {
		next.replicas[i] = replica{}
		if j := next.request; j != nil && j.replica == i {
			next.request = nil
			next.observeResponse(j, false, "")
			next.observeTask()
		}
	}
	next.observeBlindness()
	next.deliver()
	return &next
}

func (w *world) stallWatch(stalled watch) *world {
	if w.replicas[0].stalled != noWatch {
		return nil
	}
	next := *w
	next.replicas[0].stalled = stalled
	next.tell("the %s watch of replica 0 stalls", map[watch]string{vmWatch: "VM", vmiWatch: "VMI"}[stalled])
	return &next
}

// resumeWatch lists the objects again, so the replica never sees what has come and gone meanwhile.
func (w *world) resumeWatch() *world {
	if w.replicas[0].stalled == noWatch {
		return nil
	}
	next := *w
	next.replicas[0].stalled = noWatch
	next.tell("the watch resumes")
	next.deliver()
	return &next
}

// planner decides on a machine. It returns false if it refuses.
type planner func(w *world, j *job, m *model.Machine) (p plan.Plan, ok bool)

// job is a request, or a piece of background work.
type job struct {
	name    string
	planner planner
	replica int
	// action is nil for background work.
	action *action
	// usesCache is true for work that is planned without a live read.
	usesCache bool
	// planned is what the calls were planned for, and when. It is nil if the job has yet to read the VM.
	planned   *cache
	plannedAt time.Time
	plan      plan.Plan
	// sent is the number of calls that have succeeded, and written the VM after the last of them that was a patch.
	sent     int
	written  vmState
	attempts int
	// taskID is that of a reset, which keeps it when it is planned again.
	taskID string

	// For the observer: the VMI at the start of the request, whether its guest was to keep running, and whether
	// somebody else has acted since.
	firstVMI     string
	wasRunning   bool
	isOverlapped bool
	// exceedsList is true if the request must not write, as the cluster was when it was planned.
	exceedsList bool
}

// backgroundWork is what a replica could begin now.
type backgroundWork struct {
	jobs []job
	// wait is the time until it would look again without a change, or 0.
	wait time.Duration
}

var (
	knownWork = memo[uint64, backgroundWork]{}
	workKeys  keyWriter
)

func (w *world) backgroundWork(i int) backgroundWork {
	if w.replicas[i].job != nil || i > 0 && w.areReplicasAlike() {
		return backgroundWork{}
	}
	k := &workKeys
	k.now = w.now
	k.text(w.setup.name)
	k.number(uint64(i))
	k.replica(&w.replicas[i])
	return knownWork.get(k.sum(), func() backgroundWork { return w.planBackgroundWork(i) })
}

// slot is the index of a replica, for its background work, or requestSlot.
type slot int

const requestSlot slot = -1

func (w *world) jobIn(s slot) **job {
	if s == requestSlot {
		return &w.request
	}
	return &w.replicas[s].job
}

// fault is what goes wrong with a job's next write.
type fault uint8

const (
	noFault fault = iota
	// delayedWrite lets other steps come between the read and the first write. They can always come before later ones.
	delayedWrite
	failedWrite
	// lostResponse is a failure of a write that has taken effect.
	lostResponse
)

const taskPrefix = "task"

func (w *world) newTaskID() string {
	w.tasks++
	return taskPrefix + strconv.Itoa(w.tasks)
}

// beginJob returns the state after a job's read and its first write.
func (w *world) beginJob(s slot, j job, f fault) *world {
	next := *w
	j.firstVMI = w.vmi.uid()
	isStopRequested := w.vmi.deleted || w.vmi.killed || w.mustDeleteVMI()
	j.wasRunning = w.vmi.isRunning() && !isStopRequested
	next.runJob(s, &j, f)
	isUnchanged := next.version == w.version && *next.jobIn(s) == nil && next.replicas == w.replicas && next.vmi.killed == w.vmi.killed
	if isUnchanged && s != requestSlot { // it will be tried again
		return nil
	}
	return &next
}

// continueJob returns the state after the next write of a job in progress, or nil if there is none.
func (w *world) continueJob(s slot, f fault) *world {
	j := *w.jobIn(s)
	if j == nil {
		return nil
	}
	next := *w
	next.runJob(s, new(*j), f)
	return &next
}

func (w *world) runJob(s slot, j *job, f fault) {
	*w.jobIn(s) = j
	if j.planned == nil && !w.planJob(j) {
		w.endJob(s, false)
		return
	}
	if len(j.plan.Calls) == 0 {
		w.endJob(s, true)
		return
	}
	if j.action != nil && j.sent == 0 && j.attempts == 0 && f != delayedWrite {
		w.observeRequest(j)
	}
	if f == delayedWrite {
		w.tell("%s: replica %d has planned, and is slow to write", j.name, j.replica)
		return
	}
	err := w.write(j, f)
	if err != nil && f == noFault && isSkippable(j) {
		err = nil
		j.sent++
	}
	switch {
	case err == nil && j.sent == len(j.plan.Calls):
		w.endJob(s, true)
	case err == nil:
	case j.action != nil && !errors.Is(err, errFault):
		j.planned = nil
		j.attempts = 1 // the model has too few writers to exhaust the attempts
	default:
		w.endJob(s, isAccepted(j))
	}
}

func (w *world) planJob(j *job) (ok bool) {
	r := &w.replicas[j.replica]
	if !j.usesCache {
		r.cache = r.live(&w.cluster)
	}
	j.planned = r.cache
	j.plannedAt = w.now
	j.written = r.vm
	j.sent = 0
	j.exceedsList = w.exceedsList(j.action)
	decide := j.planner
	if w.mutate != nil {
		decide = w.mutate(decide)
	}
	j.plan, ok = decide(w, j, r.Machine)
	return ok
}

func (w *world) endJob(s slot, succeeded bool) {
	j := *w.jobIn(s)
	*w.jobIn(s) = nil
	if j.action == nil {
		return
	}
	task := ""
	if succeeded {
		task = j.plan.Task
	}
	w.tell("%s is answered: success %t, task %q", j.name, succeeded, task)
	w.observeResponse(j, succeeded, task)
	w.observeTask()
}

var errFault = errors.New("500")

// write makes the job's next call.
func (w *world) write(j *job, f fault) (err error) {
	before := *w
	call := j.plan.Calls[j.sent]
	ops := operations(j, call)
	if f != failedWrite {
		err = w.send(j, call, ops)
	}
	if f != noFault {
		err = errFault
	}
	if w.story != nil {
		w.tell("%s: replica %d sends %s", j.name, j.replica, describeCall(call, ops, err, f))
	}
	w.afterChange(&before)
	if err != nil {
		return err
	}
	if j.exceedsList {
		w.broken = listHolds
	}
	j.sent++
	if r := &w.replicas[j.replica]; ops != nil {
		j.written = w.vm
		r.cache = r.updated(&w.cluster, vmWatch) // the response is cached
	}
	return nil
}

// send is the API server's side of a call.
func (w *world) send(j *job, call plan.Call, ops []plan.Operation) error {
	switch call.Verb {
	case plan.Start:
		return w.start()
	case plan.Restart:
		return w.restart(call.Force)
	case plan.Stop:
		if err := w.stop(call.Force); !errors.Is(err, errGraceNotShorter) {
			return err
		}
		return nil
	case plan.Pause, plan.Unpause:
		return w.setPaused(call.Verb == plan.Pause)
	case plan.DeleteLauncher:
		if w.vmi.number == j.planned.vmi.number && w.vmi.isActive() {
			w.deleteLauncher()
		}
		return nil
	default:
		return w.patch(ops)
	}
}

// deleteLauncher waits, as package apply does, until RerunOnFailure would not take the end of the pod for a crash.
func (c *cluster) deleteLauncher() {
	mustWait := c.strategy() == model.RerunOnFailure && !c.vmi.deleted
	if mustWait && !c.mustDeleteVMI() { // the wait times out
		return
	}
	if mustWait {
		c.reconcile()
	}
	c.vmi.killed = true
}

func (k *keyWriter) cache(c *cache) {
	k.vm(&c.vm)
	k.vmi(&c.vmi)
	for _, v := range c.MediaVolumes() {
		k.text(v.Phase)
	}
	machine := reflect.ValueOf(c.Machine).Elem()
	for _, i := range memoryFields {
		k.fields(machine.Field(i))
	}
}

// memoryFields are the indexes of the fields of a machine that the objects do not determine.
var memoryFields = func() (indexes []int) {
	for _, name := range []string{"watchOrder", "history"} {
		field, _ := reflect.TypeFor[model.Machine]().FieldByName(name)
		indexes = append(indexes, field.Index[0])
	}
	return indexes
}()

func (k *keyWriter) replica(r *replica) {
	k.cache(r.cache)
	k.number(uint64(r.stalled))
	k.job(r.job)
	if r.follower.vmi != "" {
		k.fields(reflect.ValueOf(&r.follower).Elem())
	}
}

// job writes what determines the job's calls.
func (k *keyWriter) job(j *job) {
	k.flags(j == nil)
	if j == nil {
		return
	}
	k.text(j.name)
	k.name(j.firstVMI)
	k.name(j.taskID)
	k.flags(j.replica == 0, j.attempts == 0, j.wasRunning, j.isOverlapped, j.exceedsList, j.planned == nil)
	if j.planned != nil {
		k.cache(j.planned)
		k.time(j.plannedAt)
		k.number(uint64(j.sent))
		k.vm(&j.written)
	}
}
