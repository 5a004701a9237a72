// Package reconcile is a minimal controller loop on a rate-limited work queue.
package reconcile

import (
	"context"
	"log/slog"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/util/workqueue"
)

// Func reconciles the object "namespace/name". A requeueAfter of 0 means no requeue. Errors are retried with backoff.
type Func func(ctx context.Context, key string) (requeueAfter time.Duration, err error)

// Loop is a work queue that feeds a Func.
type Loop struct {
	name  string
	sync  Func
	queue workqueue.TypedRateLimitingInterface[string]
}

// New returns a Loop. The name appears in log entries.
func New(name string, sync Func) *Loop {
	limiter := workqueue.NewTypedItemExponentialFailureRateLimiter[string](20*time.Millisecond, 2*time.Second)
	return &Loop{name: name, sync: sync, queue: workqueue.NewTypedRateLimitingQueue(limiter)}
}

// Add enqueues an informer's object or tombstone.
func (l *Loop) Add(object any) {
	if key, err := cache.DeletionHandlingMetaNamespaceKeyFunc(object); err == nil {
		l.queue.Add(key)
	}
}

// AddKey enqueues "namespace/name".
func (l *Loop) AddKey(key string) { l.queue.Add(key) }

// Handler returns an event handler that enqueues every object.
func (l *Loop) Handler() cache.ResourceEventHandler {
	return cache.ResourceEventHandlerFuncs{AddFunc: l.Add, UpdateFunc: func(_, o any) { l.Add(o) }, DeleteFunc: l.Add}
}

// Run processes the queue until ctx is done and then waits for the workers.
func (l *Loop) Run(ctx context.Context, workers int) {
	var wg sync.WaitGroup
	for range workers {
		wg.Go(func() {
			for l.processNext(ctx) {
			}
		})
	}
	<-ctx.Done()
	l.queue.ShutDown()
	wg.Wait()
}

func (l *Loop) processNext(ctx context.Context) bool {
	key, shutdown := l.queue.Get()
	if shutdown {
		return false
	}
	defer l.queue.Done(key)
	requeueAfter, err := l.sync(ctx, key)
	if err != nil {
		// A conflict only means that the cache is stale.
		if !apierrors.IsConflict(err) && !apierrors.IsNotFound(err) && ctx.Err() == nil {
			slog.Error("reconcile failed", "loop", l.name, "key", key, "err", err)
		}
		l.queue.AddRateLimited(key)
		return true
	}
	l.queue.Forget(key)
	if requeueAfter > 0 {
		l.queue.AddAfter(key, requeueAfter)
	}
	return true
}

// Sooner returns the shorter delay, where 0 means never.
func Sooner(a, b time.Duration) time.Duration {
	if a <= 0 || (b > 0 && b < a) {
		return max(b, 0)
	}
	return a
}
