//go:build linux

package main

import (
	"context"
	"crypto/tls"
	"errors"
	"net"
	"net/http"
	"strconv"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/util/intstr"
)

// probeTimeout replaces the timeouts of all probes, which are not meant for a machine that is busy with emulation.
const probeTimeout = 30 * time.Second

var probeTransport = &http.Transport{DisableKeepAlives: true, TLSClientConfig: &tls.Config{InsecureSkipVerify: true}}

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
		return probeURL(ctx, string(probe.HTTPGet.Scheme)+"://"+address(ip, spec, probe.HTTPGet.Port)+probe.HTTPGet.Path)
	}
	return errors.ErrUnsupported
}

func probeURL(ctx context.Context, url string) error {
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, url, nil)
	if err != nil {
		return err
	}
	response, err := probeTransport.RoundTrip(request)
	if err != nil {
		return err
	}
	_ = response.Body.Close()
	if response.StatusCode >= http.StatusBadRequest {
		return errors.New(response.Status)
	}
	return nil
}

// address resolves a port of a container, which may be given by name.
func address(ip string, spec corev1.Container, port intstr.IntOrString) string {
	for _, named := range spec.Ports {
		if named.Name == port.String() {
			port = intstr.FromInt32(named.ContainerPort)
		}
	}
	return net.JoinHostPort(ip, port.String())
}
