package apply

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/validation"
	"k8s.io/apimachinery/pkg/util/wait"
	corev1client "k8s.io/client-go/kubernetes/typed/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

const (
	// queueSize holds the three changes with which installers boot each of 1,000 VMs at once.
	queueSize = 4096
	// maxOthers is the length of the queue from which it takes only accepted changes, so that consoles cannot fill it.
	maxOthers      = 1024
	workers        = 8
	requestTimeout = 10 * time.Second
	// flushTimeout bounds how long queued Events delay a shutdown.
	flushTimeout = 3 * time.Second
	// warningInterval limits the log entries about dropped Events.
	warningInterval = time.Minute
)

// eventRetries makes five attempts within about 15 s.
var eventRetries = wait.Backoff{Steps: 5, Duration: time.Second, Factor: 2}

var errQueueFull = errors.New("the queue is full")

// Event is an Event about a VM.
type Event struct {
	Namespace, Name, UID string // of the VM
	Reason, Message      string
	At                   time.Time
	// IsWarning selects the type Warning instead of Normal.
	IsWarning bool
	// Audit is set for an accepted change, and for access to a console.
	Audit *audit.Entry
	// Console is set too for a connection to a console that serves one client.
	Console *audit.ConsoleUse
}

// Recorder queues Kubernetes Events on VMs, and creates them while Run runs. Unlike client-go's recorders, it neither merges
// similar Events nor drops those after a burst, and it can be flushed.
type Recorder struct {
	// OnChange, if set, receives each audit entry with the name of its Event, before that is queued.
	OnChange func(event model.Key, change *model.AcceptedChange)

	client      corev1client.EventsGetter
	permissions *kubeapi.Permissions
	logger      *slog.Logger
	queue       chan queuedEvent
	serial      atomic.Int64

	mu       sync.Mutex
	dropped  int
	warnedAt time.Time
}

type queuedEvent struct {
	Event
	serial int64
}

func NewRecorder(client corev1client.EventsGetter, permissions *kubeapi.Permissions, logger *slog.Logger) *Recorder {
	return &Recorder{client: client, permissions: permissions, logger: logger, queue: make(chan queuedEvent, queueSize)}
}

// Record never blocks. It drops the Event if the queue is full.
func (r *Recorder) Record(e Event) {
	q := queuedEvent{e, r.nextSerial(e.At)}
	if e.Audit != nil && r.OnChange != nil {
		r.OnChange(model.Key{Namespace: e.Namespace, Name: q.name()}, &model.AcceptedChange{VMUID: e.UID, Entry: *e.Audit})
	}
	isChange := e.Audit != nil && e.Audit.Console == ""
	if !isChange && len(r.queue) >= maxOthers {
		r.reportDropped(e, errQueueFull)
		return
	}
	select {
	case r.queue <- q:
	default:
		r.reportDropped(e, errQueueFull)
	}
}

// nextSerial returns the time in nanoseconds, raised if necessary to be unique. Names end with it, so they sort by time.
func (r *Recorder) nextSerial(at time.Time) int64 {
	for {
		last := r.serial.Load()
		if next := max(at.UnixNano(), last+1); r.serial.CompareAndSwap(last, next) {
			return next
		}
	}
}

// Run creates Events until ctx ends, and then those that are still queued, for at most flushTimeout.
func (r *Recorder) Run(ctx context.Context) {
	sending, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	var wg sync.WaitGroup
	for range workers {
		wg.Go(func() {
			for q, ok := r.next(ctx); ok; q, ok = r.next(ctx) {
				if err := r.create(sending, q); err != nil {
					r.reportDropped(q.Event, err)
				}
			}
		})
	}
	<-ctx.Done()
	defer time.AfterFunc(flushTimeout, cancel).Stop()
	wg.Wait()
}

// next waits for an Event. It returns false once ctx has ended and the queue is empty.
func (r *Recorder) next(ctx context.Context) (queuedEvent, bool) {
	select {
	case q := <-r.queue:
		return q, true
	case <-ctx.Done():
	}
	select {
	case q := <-r.queue:
		return q, true
	default:
		return queuedEvent{}, false
	}
}

// create retries transient failures. The Event's name is fixed, so a lost response causes no duplicate.
func (r *Recorder) create(ctx context.Context, q queuedEvent) error {
	if !r.permissions.ShouldTry(kubeapi.CreateEvents, q.Namespace) {
		return nil
	}
	err := ctx.Err()
	_ = wait.ExponentialBackoffWithContext(ctx, eventRetries, func(ctx context.Context) (bool, error) { // err says more
		ctx, cancel := context.WithTimeout(ctx, requestTimeout)
		defer cancel()
		_, err = r.client.Events(q.Namespace).Create(ctx, q.object(), metav1.CreateOptions{})
		return !isTransient(err), nil
	})
	if r.permissions.Observe(kubeapi.CreateEvents, q.Namespace, err) || apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}

func isTransient(err error) bool {
	if status, ok := errors.AsType[*apierrors.StatusError](err); ok {
		return status.ErrStatus.Code >= http.StatusInternalServerError || apierrors.IsTooManyRequests(err)
	}
	return err != nil
}

func (q queuedEvent) name() string {
	suffix := fmt.Sprintf(".%x", q.serial)
	prefix := strings.TrimRight(q.Name[:min(len(q.Name), validation.DNS1123SubdomainMaxLength-len(suffix))], ".-")
	return prefix + suffix
}

func (q queuedEvent) object() *corev1.Event {
	annotations := map[string]string{}
	if q.Audit != nil {
		annotations[audit.Annotation] = q.Audit.String()
	}
	if q.Console != nil {
		annotations[audit.ConsoleAnnotation] = q.Console.String()
	}
	eventType := corev1.EventTypeNormal
	if q.IsWarning {
		eventType = corev1.EventTypeWarning
	}
	apiVersion, kind := kubevirtv1.VirtualMachineGroupVersionKind.ToAPIVersionAndKind()
	return &corev1.Event{
		ObjectMeta:     metav1.ObjectMeta{Namespace: q.Namespace, Name: q.name(), Annotations: annotations},
		InvolvedObject: corev1.ObjectReference{APIVersion: apiVersion, Kind: kind, Namespace: q.Namespace, Name: q.Name, UID: types.UID(q.UID)},
		Type:           eventType, Reason: q.Reason, Message: q.Message,
		Count: 1, FirstTimestamp: metav1.NewTime(q.At), LastTimestamp: metav1.NewTime(q.At),
		Source: corev1.EventSource{Component: markers.Product}, ReportingController: markers.Product,
	}
}

func (r *Recorder) reportDropped(e Event, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.dropped++
	if time.Since(r.warnedAt) >= warningInterval {
		r.warnedAt = time.Now()
		r.logger.Warn("dropped a Kubernetes Event", "namespace", e.Namespace, "vm", e.Name, "total", r.dropped, "err", err)
	}
}
