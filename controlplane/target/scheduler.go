package target

import (
	"context"
	"fmt"
	"log/slog"
	"runtime/debug"
	"sync"
	"time"

	"k8s.io/client-go/util/workqueue"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"
)

const (
	// pollsPerNamespace bounds the connections, memory and API calls that one tenant's targets can take.
	pollsPerNamespace = 16
	// pollTimeout ends a poll that the hosting cluster holds up. The target cluster has only queryTimeout for each attempt.
	pollTimeout = time.Minute
	retryAfter  = 10 * time.Second
)

// scheduler gives each due poll a goroutine, so that a poll waits only for others in its namespace. With a controller's
// fixed pool of workers, enough silent targets would delay every tenant's polls until their verdicts expire.
type scheduler struct {
	poller reconcile.Reconciler
	logger *slog.Logger
	// queue hands out a control plane only once at a time.
	queue workqueue.TypedDelayingInterface[reconcile.Request]
}

func newScheduler(poller reconcile.Reconciler, logger *slog.Logger) *scheduler {
	return &scheduler{poller: poller, logger: logger, queue: workqueue.NewTypedDelayingQueue[reconcile.Request]()}
}

// Reconcile implements [reconcile.Reconciler]. It makes a poll due and returns at once.
func (s *scheduler) Reconcile(_ context.Context, request reconcile.Request) (reconcile.Result, error) {
	s.queue.Add(request)
	return reconcile.Result{}, nil
}

// Start implements [manager.Runnable]. It runs on the leader only.
func (s *scheduler) Start(ctx context.Context) error {
	context.AfterFunc(ctx, s.queue.ShutDown)
	var polls sync.WaitGroup
	defer polls.Wait()
	namespaces := map[string]semaphore{} // an entry is too small to be worth removing
	for {
		request, stopped := s.queue.Get()
		if stopped {
			return nil
		}
		if namespaces[request.Namespace] == nil {
			namespaces[request.Namespace] = make(semaphore, pollsPerNamespace)
		}
		slots := namespaces[request.Namespace]
		polls.Go(func() {
			defer s.queue.Done(request)
			slots.acquire()
			defer slots.release()
			s.pollAndRequeue(ctx, request)
		})
	}
}

func (s *scheduler) pollAndRequeue(ctx context.Context, request reconcile.Request) {
	switch result, err := s.poll(ctx, request); {
	case ctx.Err() != nil:
	case err != nil:
		s.logger.Warn("failed to check target health", "namespace", request.Namespace, "controlPlane", request.Name, "err", err)
		s.queue.AddAfter(request, retryAfter)
	case result.RequeueAfter > 0:
		s.queue.AddAfter(request, result.RequeueAfter)
	}
}

// poll recovers from a panic, as a controller does. It handles tenants' input in the process that serves the guard.
func (s *scheduler) poll(ctx context.Context, request reconcile.Request) (result reconcile.Result, err error) {
	defer func() {
		if cause := recover(); cause != nil {
			err = fmt.Errorf("panic: %v\n%s", cause, debug.Stack())
		}
	}()
	ctx, cancel := context.WithTimeout(ctx, pollTimeout)
	defer cancel()
	return s.poller.Reconcile(ctx, request)
}

// semaphore admits as many holders as its capacity. Waiting needs no context, because every holder has a deadline.
type semaphore chan struct{}

func (s semaphore) acquire() { s <- struct{}{} }
func (s semaphore) release() { <-s }
