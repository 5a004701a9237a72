//go:build linux

package main

import (
	"context"
	"errors"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/podspec"
)

// probeTimeout replaces the timeouts of all probes, which are not meant for a machine that is busy with emulation.
const probeTimeout = 30 * time.Second

// probeReadiness keeps p.ready up to date until the process exits. It skips the initial delay and probes often until the first success.
func (p *process) probeReadiness(ctx context.Context, spec corev1.Container, ip string) {
	period, failures := 2*time.Second, int32(0)
	for time.Sleep(time.Second); !p.exited.Load(); time.Sleep(period) {
		if p.probe(ctx, spec, ip) == nil {
			period, failures = time.Duration(spec.ReadinessProbe.PeriodSeconds)*time.Second, 0
			p.ready.Store(true)
		} else if failures++; failures >= spec.ReadinessProbe.FailureThreshold {
			p.ready.Store(false)
		}
	}
}

func (p *process) probe(ctx context.Context, spec corev1.Container, ip string) error {
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	switch probe := spec.ReadinessProbe; {
	case probe.Exec != nil:
		return run(ctx, "nsenter", append([]string{"--target", strconv.Itoa(p.Process.Pid), "--mount", "--net", "--pid"}, probe.Exec.Command...)...)
	case probe.HTTPGet != nil:
		return podspec.ProbeHTTP(ctx, ip, &spec, probe.HTTPGet)
	}
	return errors.ErrUnsupported
}
