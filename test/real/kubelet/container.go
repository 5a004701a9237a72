//go:build linux

package main

import (
	"context"
	"fmt"
	"os"
	"os/exec"
	"sync/atomic"
	"syscall"
	"time"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// minimumGrace is the time between SIGTERM and SIGKILL when a pod has no grace period left.
const minimumGrace = 2 * time.Second

type container struct {
	pod       *pod
	spec      corev1.Container
	status    corev1.ContainerStatus
	process   *process // nil while the container does not run
	starts    int32
	backOff   time.Duration
	restartAt time.Time
}

// process is one run of a container.
type process struct {
	*exec.Cmd
	exited, ready atomic.Bool
	signaled      time.Time
}

func newContainer(p *pod, spec corev1.Container) *container {
	return &container{pod: p, spec: spec, status: corev1.ContainerStatus{
		Name: spec.Name, Image: spec.Image, ImageID: spec.Image, ContainerID: "lab://" + string(p.UID),
		State: corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "ContainerCreating"}},
	}}
}

func (c *container) dir() string {
	return fmt.Sprintf("%s/%s-%d", c.pod.dir(), c.spec.Name, c.status.RestartCount)
}

func (c *container) succeeded() bool {
	return c.status.State.Terminated != nil && c.status.State.Terminated.ExitCode == 0
}

func (c *container) isSidecar() bool { return c.spec.RestartPolicy != nil }

// mustStop keeps a sidecar running until the other containers have finished, so that it logs a guest's last lines.
func (c *container) mustStop() bool {
	if c.isSidecar() {
		return allFinished(c.pod.containers)
	}
	return c.pod.terminating()
}

// finished reports whether the container has stopped for good.
func (c *container) finished() bool {
	policy := c.pod.Spec.RestartPolicy
	if c.isSidecar() {
		policy = corev1.RestartPolicyAlways
	}
	return c.process == nil &&
		(c.mustStop() || policy == corev1.RestartPolicyNever && c.starts > 0 || policy == corev1.RestartPolicyOnFailure && c.succeeded())
}

func (c *container) sync(ctx context.Context) error {
	switch last := c.status.State.Terminated; {
	case c.process != nil && c.process.exited.Load():
		c.recordExit()
	case c.process != nil && c.mustStop():
		c.stop()
	case c.process != nil:
		c.status.Ready = c.process.ready.Load()
	case c.finished():
	case last != nil && time.Since(last.FinishedAt.Time) < time.Second: // so that controllers see the state
	case last != nil:
		c.scheduleRestart()
	case time.Now().After(c.restartAt):
		return c.start(ctx)
	}
	return nil
}

func (c *container) start(ctx context.Context) error {
	if err := c.pod.prepareVolumes(ctx); err != nil {
		return err
	}
	env, err := c.environment(ctx)
	if err != nil {
		return err
	}
	c.status.RestartCount = c.starts
	out, err := c.openLog()
	if err != nil {
		return err
	}
	defer func() { _ = out.Close() }()
	p := &process{Cmd: c.command(ctx)}
	p.Env, p.Stdout, p.Stderr = env, out, out
	if err := p.Start(); err != nil {
		return err
	}
	go func() { _ = p.Wait(); p.exited.Store(true) }()
	if c.spec.ReadinessProbe == nil || c.pod.isHandler() {
		p.ready.Store(true)
	} else {
		go p.probeReadiness(ctx, c.spec, c.pod.ip)
	}
	c.process, c.status.State = p, corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: metav1.Now()}}
	c.starts++
	return nil
}

func (c *container) stop() {
	p := c.process
	if p.signaled.IsZero() {
		p.signaled = time.Now()
		_ = p.Process.Signal(syscall.SIGTERM)
	} else if time.Since(p.signaled) > minimumGrace && (c.isSidecar() || c.pod.removed || time.Now().After(c.pod.DeletionTimestamp.Time)) {
		_ = p.Process.Kill()
	}
}

func (c *container) recordExit() {
	code := c.process.ProcessState.ExitCode()
	if status := c.process.ProcessState.Sys().(syscall.WaitStatus); status.Signaled() {
		code = 128 + int(status.Signal())
	}
	message, _ := os.ReadFile(c.dir() + "/message")
	reason := "Completed"
	if code != 0 {
		reason = "Error"
	}
	if code != 0 && len(message) == 0 && c.spec.TerminationMessagePolicy == corev1.TerminationMessageFallbackToLogsOnError {
		message, _ = os.ReadFile(c.plainLog())
		message = message[max(0, len(message)-2048):]
	}
	c.process, c.status.Ready = nil, false
	c.status.State = corev1.ContainerState{Terminated: &corev1.ContainerStateTerminated{
		ExitCode: int32(code), Reason: reason, Message: string(message), StartedAt: c.status.State.Running.StartedAt, FinishedAt: metav1.Now(),
	}}
}

// scheduleRestart backs off as Kubernetes does: not at all, then 10 s, doubling up to 5 minutes.
func (c *container) scheduleRestart() {
	c.status.LastTerminationState = c.status.State
	c.status.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{
		Reason: "CrashLoopBackOff", Message: fmt.Sprintf("back-off %s restarting failed container=%s", c.backOff, c.spec.Name),
	}}
	c.restartAt = time.Now().Add(c.backOff)
	c.backOff = min(max(2*c.backOff, 10*time.Second), 5*time.Minute)
}
