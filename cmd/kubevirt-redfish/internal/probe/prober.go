package probe

import (
	"context"
	"net"
	"time"

	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

const requestTimeout = 30 * time.Second

// Options are what a user asks for beside the checks that always run.
type Options struct {
	// Roots are certificates in PEM that are trusted beside the system's.
	Roots []byte
	// ISO is the URL of the installer's image, if any; ISOMaxSize the bytes that its volume may have, 0 for any.
	ISO        string
	ISOMaxSize int64
	Latency    LatencyOptions
}

// Prober checks a control plane from where it runs.
type Prober struct {
	Options
	Client  client.Client
	Resolve preflight.Resolver
	Dial    func(ctx context.Context, network, address string) (net.Conn, error)
}

// Run makes all checks of a control plane that [Admit] has returned.
func (p *Prober) Run(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) (preflight.Report, error) {
	facts, err := preflight.Read(ctx, p.Client, p.Resolve, plane)
	if err != nil {
		return nil, err
	}
	var report preflight.Report
	report.Add("vip-in-use", p.vips(ctx, plane)...)
	report.Add("bmc", p.bmc(ctx, plane))
	if p.ISO != "" {
		result, size := p.iso(ctx)
		report.Add("iso", result)
		facts.ImageSize = size
	}
	if p.Latency.Image != "" {
		report.Add("storage-latency", p.latencies(ctx, plane, facts)...)
	}
	return append(facts.Check(), report...), ctx.Err()
}
