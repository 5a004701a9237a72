package probe

import (
	"context"
	"errors"
	"net"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

const knockTimeout = 3 * time.Second

// vips has nothing to say once members run: who answers may be they.
func (p *Prober) vips(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) (r preflight.Report) {
	if slices.ContainsFunc(plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Host != "" || m.Installed }) {
		return nil
	}
	for _, ip := range plane.Spec.Cluster.APIVIPs {
		r = append(r, p.knock(ctx, net.JoinHostPort(string(ip), "6443")))
	}
	for _, ip := range plane.Spec.Cluster.IngressVIPs {
		r = append(r, p.knock(ctx, net.JoinHostPort(string(ip), "443")))
	}
	return r
}

func (p *Prober) knock(ctx context.Context, address string) preflight.Result {
	const fix = "choose an unused address in spec.cluster; leave that of a load balancer of your own out"
	ctx, cancel := context.WithTimeout(ctx, knockTimeout)
	defer cancel()
	switch conn, err := p.Dial(ctx, "tcp", address); {
	case err == nil:
		_ = conn.Close()
		return preflight.Failed.Because("%s answers although no member runs.", address).WithFix(fix)
	case errors.Is(err, syscall.ECONNREFUSED):
		return preflight.Warning.Because("%s refuses connections: a machine has the address, or a firewall answers for it.", address).WithFix(fix)
	case os.IsTimeout(err), errors.Is(err, syscall.EHOSTUNREACH):
		return preflight.Passed.Because("Seen from here, nothing answers at %s.", address)
	default:
		return preflight.NotChecked.Because("%v.", err).WithFix("run it where the members' network is reached")
	}
}
