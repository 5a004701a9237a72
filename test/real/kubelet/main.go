//go:build linux

// Command kubelet runs the pods of one node of the real lab, in namespaces and without cgroups. test/lab/real/node.sh starts it, and
// the scripts that it calls are in test/lab/real/files. Node 1 also provisions volumes, and resolves and forwards Services.
package main

import (
	"context"
	"flag"
	"fmt"
	"log"
	"log/slog"
	"os/exec"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/fields"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/apimachinery/pkg/util/sets"
	"k8s.io/apimachinery/pkg/util/wait"
	typedcorev1 "k8s.io/client-go/kubernetes/typed/core/v1"
	"k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/clientcmd"
)

// syncPeriod is how often the cached objects are reconciled.
const syncPeriod = 250 * time.Millisecond

func main() {
	n := node{started: sets.New[types.UID]()}
	flag.IntVar(&n.number, "node", 1, "number of the node")
	flag.StringVar(&n.handlerPort, "handler-port", "", "port at which virt-api expects virt-handler")
	flag.Parse()
	config, err := clientcmd.BuildConfigFromFlags("", "/state/kubeconfig")
	if err != nil {
		log.Fatal(err)
	}
	config.QPS = -1
	n.api = typedcorev1.NewForConfigOrDie(config)

	ctx := context.Background()
	n.pods = watch(ctx, n.api, "pods", &corev1.Pod{})
	go repeat(ctx, 10*time.Second, n.heartbeat)
	go repeat(ctx, syncPeriod, n.startPods)
	if n.number == 1 {
		go repeat(ctx, syncPeriod, newProvisioner(ctx, n.api).sync)
		services := newProxy(ctx, n.api, n.pods)
		go repeat(ctx, syncPeriod, services.sync)
		go repeat(ctx, time.Second, services.serveDNS)
	}
	log.Fatal(acceptDevicePlugins(ctx))
}

func repeat(ctx context.Context, period time.Duration, step func(context.Context) error) {
	wait.UntilWithContext(ctx, func(ctx context.Context) {
		if err := step(ctx); err != nil {
			slog.Error("sync failed", "err", err)
		}
	}, period)
}

// watched is a cache of all objects of one kind.
type watched[T runtime.Object] struct{ cache.Store }

func watch[T runtime.Object](ctx context.Context, api typedcorev1.CoreV1Interface, resource string, kind T) watched[T] {
	store := cache.NewStore(cache.MetaNamespaceKeyFunc)
	go cache.NewReflector(cache.NewListWatchFromClient(api.RESTClient(), resource, "", fields.Everything()), kind, store, 0).RunWithContext(ctx)
	return watched[T]{store}
}

func (w watched[T]) all() []T {
	var objects []T
	for _, o := range w.List() {
		objects = append(objects, o.(T))
	}
	return objects
}

func run(ctx context.Context, program string, args ...string) error {
	if out, err := exec.CommandContext(ctx, program, args...).CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", program, err, out)
	}
	return nil
}
