package kubevirt

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/util/workqueue"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// worker does what follows from the state of machines and not from a request: it carries out held power-ons, drops
// kept run strategies that are out of date and finds out what instance types mean. All it needs to know stands on the objects, so that it may be ended
// at any point and go on in another process.
type worker struct {
	backend *Backend
	queue   workqueue.TypedRateLimitingInterface[key]
	// sources are machines of which the source of an image has to be asked for its size, which may take long.
	sources workqueue.TypedRateLimitingInterface[key]
}

// First and longest pause before a failed step is tried again.
const (
	retryFirst   = 200 * time.Millisecond
	retryLongest = 30 * time.Second
)

// stepTimeout bounds one step of the worker.
const stepTimeout = 30 * time.Second

func newWorker(b *Backend) *worker {
	queue := func() workqueue.TypedRateLimitingInterface[key] {
		return workqueue.NewTypedRateLimitingQueue(workqueue.NewTypedItemExponentialFailureRateLimiter[key](retryFirst, retryLongest))
	}
	return &worker{backend: b, queue: queue(), sources: queue()}
}

// everywhere stands in the queue for what concerns no single machine.
var everywhere = key{}

// noticed is told of every change of a machine.
func (w *worker) noticed(k key, m *machine) {
	if m != nil && m.vm != nil && m.needsReconcile() {
		w.queue.Add(k)
	}
}

func (m *machine) needsReconcile() bool {
	return m.hold.waiting() || m.configured() || m.needsExpansion() || m.keepsStale() || !m.inherits.IsZero() || m.statePVC != nil || m.wantedUnused() != 0
}

// review takes up the machines of a namespace whose machines are known from now on.
func (w *worker) review(namespace string) {
	for _, k := range w.backend.store.keys(namespace, func(m *machine) bool { return m.vm != nil }) {
		w.noticed(k, w.backend.store.get(k))
	}
	w.queue.Add(key{namespace: namespace})
}

// reviewAll takes up all machines that are known.
func (w *worker) reviewAll() {
	for _, namespace := range w.backend.store.namespaces() {
		w.review(namespace)
	}
}

const (
	// hands is how many machines are worked on at the same time, so that one slow answer does not hold up the rest.
	hands = 4
	// askers is how many sources are asked at the same time. They may take half a minute and cost next to nothing.
	askers = 32
)

// run works until ctx ends.
func (w *worker) run(ctx context.Context) {
	stop := context.AfterFunc(ctx, func() { w.queue.ShutDown(); w.sources.ShutDown() })
	defer stop()
	w.queue.AddAfter(everywhere, abilitiesLife)
	var working sync.WaitGroup
	for range hands {
		working.Go(func() { work(ctx, w.queue, w.handle) })
	}
	for range askers {
		working.Go(func() { work(ctx, w.sources, w.ask) })
	}
	working.Wait()
}

func work(ctx context.Context, queue workqueue.TypedRateLimitingInterface[key], handle func(context.Context, key)) {
	for {
		k, over := queue.Get()
		if over {
			return
		}
		handle(ctx, k)
		queue.Done(k)
	}
}

func (w *worker) handle(ctx context.Context, k key) {
	ctx, cancel := context.WithTimeout(ctx, stepTimeout)
	defer cancel()
	switch {
	case k == everywhere:
		w.backend.relearn(ctx)
		w.backend.endStrays(ctx)
		w.queue.AddAfter(everywhere, abilitiesLife)
		return
	case k.name == "":
		w.learn(ctx, k)
		return
	}
	m := w.backend.store.get(k)
	if m == nil || m.vm == nil || !w.backend.store.knows(k.namespace) {
		w.queue.Forget(k) // review brings those back that are not known yet
		return
	}
	b := w.backend
	var err error
	if m.inherits.IsZero() {
		err = errors.Join(w.media(ctx, m), b.rescue(ctx, m), b.finish(ctx, m), b.forget(ctx, m), b.restore(ctx, m),
			b.reconcileRestart(ctx, m), b.recordDiskUse(ctx, m), b.recordEFIStore(ctx, m), b.expand(ctx, m))
	} else {
		err = errors.Join(w.takeOver(ctx, m), b.expand(ctx, m))
	}
	if err != nil {
		w.again(w.queue, k, err)
		return
	}
	w.queue.Forget(k)
}

// again takes up a machine later for which a step has failed. One that somebody has overtaken is brought back by that change
// too, but not every conflict comes of one.
func (w *worker) again(queue workqueue.TypedRateLimitingInterface[key], k key, err error) {
	if !overtaken(err) {
		w.backend.Logger.Warn("background work is tried again", "namespace", k.namespace, "system", k.enhanced(), "err", err)
	}
	queue.AddRateLimited(k)
}

// learn finds out what KubeVirt can do before a request needs it, on any machine of a namespace. If it fails, the
// first request will see why.
func (w *worker) learn(ctx context.Context, k key) {
	for _, one := range w.backend.store.keys(k.namespace, func(m *machine) bool { return m.vm != nil && m.vm.deleted.IsZero() }) {
		if m := w.backend.store.get(one); m != nil && m.vm != nil {
			if _, err := w.backend.abilities(ctx, m); err != nil {
				w.backend.Logger.Debug("what KubeVirt can do is not known yet", "namespace", k.namespace, "err", err)
			}
			return
		}
	}
}

// media takes the next step of the machine's virtual media. What it changes brings the machine back here.
func (w *worker) media(ctx context.Context, m *machine) error {
	a, err := w.backend.nextMediaStep(ctx, m)
	if err != nil {
		return err
	}
	if !a.again.IsZero() {
		w.queue.AddAfter(m.key, a.again.Sub(w.backend.Now()))
	}
	switch {
	case a.do != mediaWait && w.waits(a.step(m)):
		return nil
	case a.do == mediaMeasure:
		w.sources.Add(m.key)
	}
	return w.backend.stepMedia(ctx, m, a)
}

// waits reports whether a step has to wait, since somebody undoes it; then it comes up again.
func (w *worker) waits(s step) bool {
	pause := w.backend.patience.waits(s)
	if pause > 0 {
		w.queue.AddAfter(s.key, pause)
	}
	return pause > 0
}

// step is the step of virtual media for those who look whether it is taken again and again.
func (a mediaAction) step(m *machine) step {
	s := step{key: m.key, kind: string(a.do)}
	switch {
	case a.volume != nil && a.volume.share != nil: // which the machine may use again and again
		s.from = a.volume.name + m.vm.annotations.MediaCd + m.vm.annotations.MediaUSB
	case a.volume != nil:
		s.from = a.volume.name
	case a.device == "":
		s.from = m.vm.annotations.MediaCd + m.vm.annotations.MediaUSB
	default:
		s.from = string(a.device) + m.vm.annotations.value(mediaMarkers[a.device])
	}
	if a.do == mediaMeasure {
		s.kind = string(mediaCreate) // with which it ends
	}
	return s
}

// ask asks the source of an image for its size, and begins the import.
func (w *worker) ask(ctx context.Context, k key) {
	m := w.backend.store.get(k)
	if m == nil || m.vm == nil {
		return
	}
	a, err := w.backend.nextMediaStep(ctx, m)
	if err != nil || a.do != mediaMeasure {
		w.queue.Add(k)
		return
	}
	if err := w.backend.measure(ctx, m, a.device); err != nil {
		w.again(w.sources, k, err)
		return
	}
	w.sources.Forget(k)
	w.queue.Add(k) // the other device may need something too
}

// forget drops a run strategy that was kept for a start which somebody else has done, or given another one to: after
// the next stop it would be wrong.
func (b *Backend) forget(ctx context.Context, m *machine) error {
	s := step{key: m.key, kind: string(forget), from: string(m.vm.annotations.StoppedRunStrategy)}
	if !m.keepsStale() || !m.vm.deleted.IsZero() || b.worker.waits(s) {
		return nil
	}
	err := b.actor.act(ctx, m, call{do: forget})
	switch {
	case err == nil:
		b.patience.took(s)
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case !overtaken(err) && (apierrors.IsInvalid(err) || apierrors.IsForbidden(err)):
		return nil // until somebody changes the machine
	default:
		return err //nolint:wrapcheck // only retried
	}
}

// recordObservation writes an annotation that no request asked for. VMs that are not exposed are left alone.
func (b *Backend) recordObservation(ctx context.Context, m *machine, name, value string) error {
	var e edit
	e.note(m, name, value)
	s := step{key: m.key, kind: name, from: value}
	if e.empty() || len(m.chassis) == 0 || !m.vm.deleted.IsZero() || b.worker.waits(s) {
		return nil
	}
	if err := b.actor.edit(ctx, m, e); err != nil {
		return fmt.Errorf("failed to write annotation %s: %w", name, err)
	}
	b.patience.took(s)
	return nil
}

// expand finds out what the VM's instance type and preference make of it.
func (b *Backend) expand(ctx context.Context, m *machine) error {
	if !m.needsExpansion() {
		return nil
	}
	if !b.rights.has(rightExpand, m.namespace) {
		b.worker.queue.AddAfter(m.key, denialRetry)
		return nil
	}
	path := "/apis/subresources.kubevirt.io/v1/namespaces/" + m.namespace + "/virtualmachines/" + m.name + "/expand-spec"
	text, err := answer(b.actor.raw.Get().AbsPath(path).Do(ctx))
	switch {
	case b.rights.observe(rightExpand, m.namespace, err):
		b.worker.queue.AddAfter(m.key, denialRetry)
		return nil
	case apierrors.IsNotFound(err):
		return nil
	case err != nil:
		return fmt.Errorf("expanding the instance type: %w", err)
	}
	var object wireVM
	if err := json.Unmarshal(text, &object); err != nil {
		return fmt.Errorf("decoding an expanded VM: %w", err)
	}
	h := object.Spec.Template.Spec.hardware()
	h.templatesTell(object.Spec.DataVolumeTemplates)
	b.store.setExpanded(m.vm, &h)
	return nil
}

var _ redfish.Backend = (*Backend)(nil)
