// Command fakenode runs the simulated parts of the lab: kubelets, virt-handlers and guests (package node), and a
// storage provisioner, a snapshotter and CDI (package storage). Package kubevirt/guest lists the annotations that
// control it.
package main

import (
	"context"
	"flag"
	"log/slog"
	"os"
	"os/signal"
	"sync"
	"syscall"
	"time"

	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/informers"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/node"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/lab/programs/storage"
)

func main() {
	ctx, cancel := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer cancel()
	if err := run(ctx); err != nil {
		slog.Error("fakenode failed", "err", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) error {
	var o node.Options
	kubeconfig := flag.String("kubeconfig", "", "administrator's kubeconfig, also used to impersonate virt-handler")
	importRetry := flag.Duration("import-retry", time.Second, "first delay before retrying a failed import")
	flag.StringVar(&o.PKI, "pki", "", "directory with virt-handler's certificates")
	flag.IntVar(&o.Nodes, "nodes", 3, "number of nodes")
	flag.IntVar(&o.HandlerPort, "handler-port", 0, "port of node-N's virt-handler on 127.0.1.N")
	flag.DurationVar(&o.Heartbeat, "heartbeat", 3*time.Second, "interval between node heartbeats")
	flag.DurationVar(&o.Delays.PodStart, "pod-start", 100*time.Millisecond, "time for a pod to go from Pending to Running")
	flag.DurationVar(&o.Delays.Launch, "launch", 200*time.Millisecond, "time for a VMI to go from Scheduled to Running")
	flag.DurationVar(&o.Delays.Boot, "boot", 100*time.Millisecond, "guest boot time")
	flag.DurationVar(&o.Delays.Agent, "agent", 500*time.Millisecond, "time from boot until the guest agent connects")
	flag.DurationVar(&o.Delays.Shutdown, "shutdown", 500*time.Millisecond, "guest shutdown time")
	flag.DurationVar(&o.Delays.Hotplug, "hotplug", 200*time.Millisecond, "duration of each hotplug phase")
	flag.Parse()
	config, err := clientcmd.BuildConfigFromFlags("", *kubeconfig)
	if err != nil {
		return err
	}
	config.QPS, config.Burst = 200, 400
	return serve(ctx, config, o, *importRetry)
}

func serve(ctx context.Context, config *rest.Config, o node.Options, importRetry time.Duration) error {
	kube, err := kubernetes.NewForConfig(config)
	if err != nil {
		return err
	}
	dyn, err := dynamic.NewForConfig(config)
	if err != nil {
		return err
	}
	factory := informers.NewSharedInformerFactory(kube, 0)
	fleet, err := node.New(config, kube, factory, o)
	if err != nil {
		return err
	}
	provisioner, err := storage.NewProvisioner(kube, dyn, factory)
	if err != nil {
		return err
	}
	snapshotter, err := storage.NewSnapshotter(dyn)
	if err != nil {
		return err
	}
	cdi, err := storage.NewCDI(kube, dyn, factory, importRetry, fleet.Up)
	if err != nil {
		return err
	}
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	factory.Start(ctx.Done())
	defer factory.Shutdown()
	var wg sync.WaitGroup
	defer wg.Wait()
	wg.Go(func() { provisioner.Run(ctx) })
	wg.Go(func() { snapshotter.Run(ctx) })
	wg.Go(func() { cdi.Run(ctx) })
	err = fleet.Run(ctx)
	cancel()
	return err
}
