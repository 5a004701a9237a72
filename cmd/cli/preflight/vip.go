package preflight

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

const dialTimeout = 3 * time.Second

// checkVIPs is skipped once members run, because they may own the VIPs, and for a user-managed load balancer, which
// answers without them.
func (p *Prober) checkVIPs(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) (r preflight.Report) {
	if plane.Spec.Cluster.LoadBalancer == v1alpha1.UserManaged ||
		slices.ContainsFunc(plane.Status.Members, func(m v1alpha1.MemberStatus) bool { return m.Host != "" || m.Installed }) {
		return nil
	}
	for _, ip := range plane.Spec.Cluster.APIVIPs {
		r = append(r, p.checkUnused(ctx, net.JoinHostPort(string(ip), "6443")))
	}
	for _, ip := range plane.Spec.Cluster.IngressVIPs {
		r = append(r, p.checkUnused(ctx, net.JoinHostPort(string(ip), "443")))
	}
	return r
}

func (p *Prober) checkUnused(ctx context.Context, address string) preflight.Result {
	const fix = "choose an unused address in spec.cluster, or set its loadBalancer to UserManaged"
	ctx, cancel := context.WithTimeout(ctx, dialTimeout)
	defer cancel()
	switch conn, err := p.Dial(ctx, "tcp", address); {
	case err == nil:
		_ = conn.Close()
		return preflight.Failed.Because("%s accepts connections although no member is running.", address).WithFix(fix)
	case errors.Is(err, syscall.ECONNREFUSED):
		return preflight.Warning.Because("%s refuses connections: the address is in use or behind a firewall.", address).WithFix(fix)
	case os.IsTimeout(err), errors.Is(err, syscall.EHOSTUNREACH):
		return preflight.Passed.Because("No response from %s.", address)
	default:
		return preflight.NotChecked.Because("%v.", err).WithFix("run preflight with access to the members' network")
	}
}
