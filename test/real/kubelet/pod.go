//go:build linux

package main

import (
	"context"
	"errors"
	"log/slog"
	"slices"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/podspec"
)

// unmountTime is left to virt-handler to unmount the hotplugged volumes of a pod that has ended.
const unmountTime = 5 * time.Second

// pod is owned by the goroutine that calls run.
type pod struct {
	*corev1.Pod // the latest version; read-only
	node        *node
	ip          string
	started     metav1.Time
	volumes     map[string]string // directories and devices by volume name; nil until all are ready
	containers  []*container
	sidecars    []*container // the restartable init containers
	reported    corev1.PodStatus
	removed     bool // from the API server
}

func newPod(n *node, object *corev1.Pod, ip string) *pod {
	p := &pod{Pod: object, node: n, ip: ip, started: metav1.Now()}
	if p.isHandler() {
		p.ip = n.ip()
	}
	for _, spec := range object.Spec.Containers {
		p.containers = append(p.containers, newContainer(p, spec))
	}
	for _, spec := range object.Spec.InitContainers {
		if spec.RestartPolicy != nil {
			p.sidecars = append(p.sidecars, newContainer(p, spec))
		}
	}
	return p
}

// isHandler is true of virt-handler, which runs directly on the node.
func (p *pod) isHandler() bool   { return p.Labels["kubevirt.io"] == "virt-handler" }
func (p *pod) terminating() bool { return p.removed || p.DeletionTimestamp != nil }
func (p *pod) dir() string       { return "/var/lib/kubelet/pods/" + string(p.UID) }

func (p *pod) resolver() podspec.Resolver {
	return podspec.Resolver{API: p.node.api, Pod: p.Pod, PodIP: p.ip, HostIP: p.node.ip()}
}

// logFile is named so that the logs of a namespace sort by the start of their pods.
func (p *pod) logFile(extension string) string {
	return "/state/logs/pods/" + p.Namespace + p.started.UTC().Format("_20060102T150405_") + p.Name + extension
}

func (p *pod) finished() bool { return allFinished(p.containers) && allFinished(p.sidecars) }

func allFinished(containers []*container) bool {
	return !slices.ContainsFunc(containers, func(c *container) bool { return !c.finished() })
}

func (p *pod) run(ctx context.Context) {
	if !p.isHandler() {
		p.logError(run(ctx, "create-pod-network", string(p.UID), p.ip))
		defer func() { p.logError(run(ctx, "ip", "netns", "delete", string(p.UID))) }()
	}
	p.syncUntil(ctx, p.finished)
	// The source pod of a migration stays in the API. Its socket would keep the VM from returning to this node.
	removeLater(ctx, p.dir()+"/volumes")
	p.syncUntil(ctx, func() bool { return p.removed })
	removeLater(ctx, p.dir())
}

func (p *pod) syncUntil(ctx context.Context, done func() bool) {
	for ; !done(); time.Sleep(syncPeriod) {
		if err := p.sync(ctx); err != nil {
			p.logError(err)
			time.Sleep(time.Second)
		}
	}
}

func removeLater(ctx context.Context, dir string) {
	time.AfterFunc(unmountTime, func() {
		if err := run(ctx, "rm", "-rf", "--one-file-system", dir); err != nil {
			slog.Error("pod cleanup failed", "err", err)
		}
	})
}

func (p *pod) logError(err error) {
	if err != nil {
		slog.Error("pod sync failed", "namespace", p.Namespace, "pod", p.Name, "err", err)
	}
}

func (p *pod) sync(ctx context.Context) error {
	cached, _, _ := p.node.pods.Get(p.Pod)
	if latest, ok := cached.(*corev1.Pod); ok && latest.UID == p.UID {
		p.Pod = latest
	} else {
		p.removed = true
	}
	var errs []error
	for _, c := range slices.Concat(p.sidecars, p.containers) {
		errs = append(errs, c.sync(ctx))
	}
	if !p.removed {
		errs = append(errs, p.reportStatus(ctx), p.confirmDeletion(ctx))
	}
	return errors.Join(errs...)
}

func (p *pod) confirmDeletion(ctx context.Context) error {
	if !p.terminating() || !p.finished() || *p.DeletionGracePeriodSeconds == 0 {
		return nil
	}
	err := p.node.api.Pods(p.Namespace).Delete(ctx, p.Name, metav1.DeleteOptions{GracePeriodSeconds: new(int64), Preconditions: &metav1.Preconditions{UID: &p.UID}})
	if apierrors.IsNotFound(err) {
		return nil
	}
	return err
}
