package preflight

import (
	"context"
	"net"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

const requestTimeout = 30 * time.Second

// Options configures the optional checks.
type Options struct {
	BMC bmcclient.Transport
	// IsCertificateHidden is true if the user cannot read the server's certificate from the installation.
	IsCertificateHidden bool
	// Roots holds additional CAs for the image server in PEM.
	Roots []byte
	// ISO is the optional installer image URL. ISOMaxSize is its limit in bytes; 0 is no limit.
	ISO        string
	ISOMaxSize int64
	Latency    LatencyOptions
	Management ManagementOptions
	Rehearsal  RehearsalOptions
}

// Prober checks a control plane or a management cluster from the local machine.
type Prober struct {
	Options
	// Applied is Client, but also finds the other objects in the control plane's file.
	Client, Applied client.Client
	Resolve         preflight.Resolver
	Dial            func(ctx context.Context, network, address string) (net.Conn, error)
}

// Run runs all checks on control planes returned by [Admit], which are to run together.
func (p *Prober) Run(ctx context.Context, planes ...*v1alpha1.VirtualizedControlPlane) (preflight.Report, error) {
	user := &preflight.User{Writer: p.Applied, FindController: install.ControllerIdentity}
	facts, err := preflight.Read(ctx, preflight.Source{Reader: p.Applied, Resolve: p.Resolve, User: user}, planes...)
	if err != nil {
		return nil, err
	}
	var all preflight.Report
	for i, plane := range planes {
		for _, result := range p.check(ctx, plane, facts[i]) {
			if len(planes) > 1 {
				result.ControlPlane = client.ObjectKeyFromObject(plane).String()
			}
			all = append(all, result)
		}
		if ctx.Err() != nil {
			break
		}
	}
	return all, ctx.Err()
}

func (p *Prober) check(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, facts *preflight.Facts) preflight.Report {
	report := preflight.CheckController(ctx, p.Client)
	report.Add("vip-in-use", p.checkVIPs(ctx, plane)...)
	report.Add(checkLoadBalancer, p.checkLoadBalancers(ctx, plane.Namespace)...)
	report.Add("bmc", p.checkBMC(ctx, plane))
	if p.ISO != "" {
		result, size := p.checkISO(ctx)
		report.Add("iso", result)
		facts.ISO = &preflight.ISO{Size: size}
	}
	if p.Latency.Image != "" {
		report.Add(checkStorageLatency, p.checkLatency(ctx, plane, facts)...)
	}
	report = append(facts.Check(), report...)
	if p.Rehearsal.Enabled {
		report = append(report, p.rehearse(ctx, plane, report.With(preflight.Failed))...)
	}
	return report
}
