package preflight

import (
	"context"
	"net/netip"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// addressPool summarizes a MetalLB IPAddressPool.
type addressPool struct {
	name string
	// addresses holds CIDRs and ranges.
	addresses []string
	// autoAssign is false if a Service has to request an address.
	autoAssign bool
}

// readPools tolerates any error, so that a broken MetalLB cannot prevent the other checks.
func (c *cluster) readPools(ctx context.Context, reader client.Reader) {
	l := &lister{reader: reader, unread: c.unread}
	empty := &unstructured.UnstructuredList{Object: map[string]any{"apiVersion": "metallb.io/v1beta1", "kind": "IPAddressPoolList"}}
	forEach(ctx, l, listOf(kindPools, empty), func(o *unstructured.Unstructured) {
		addresses, _, _ := unstructured.NestedStringSlice(o.Object, "spec", "addresses")
		autoAssign, set, _ := unstructured.NestedBool(o.Object, "spec", "autoAssign")
		c.pools = append(c.pools, addressPool{"IPAddressPool " + client.ObjectKeyFromObject(o).String(), addresses, autoAssign || !set})
	})
	if l.err != nil {
		c.unread[kindPools] = "cannot be listed: the request failed"
	}
}

func (p addressPool) contains(address string) bool {
	return slices.ContainsFunc(p.addresses, func(entry string) bool { return inCIDR(address, entry) || inRange(address, entry) })
}

// inRange reports whether an address is in FIRST-LAST. It is false if either is invalid.
func inRange(address, entry string) bool {
	parse := func(s string) netip.Addr {
		ip, _ := netip.ParseAddr(strings.TrimSpace(s))
		return ip.Unmap()
	}
	from, to, _ := strings.Cut(entry, "-")
	ip, first, last := parse(address), parse(from), parse(to)
	return first.IsValid() && first.Compare(ip) <= 0 && ip.Compare(last) <= 0
}

// checkPools finds addresses that MetalLB could give to a Service of the hosting cluster.
func (f *Facts) checkPools() (r Report) {
	if addressesOf(f.plane) == nil {
		return nil
	}
	if r = f.reportUnread(kindPools, kindServices); r != nil {
		return r
	}
	for _, pool := range f.cluster.pools {
		for _, vip := range slices.Compact(vipsOf(f.plane)) {
			if pool.contains(vip) && !f.isServed(vip) {
				r = append(r, pool.conflict(vip, f.isUserManaged())...)
			}
		}
		for _, address := range staticAddressesOf(f.plane) {
			if pool.contains(address) {
				r = append(r, pool.conflict(address, false)...)
			}
		}
	}
	return r.orPassed("MetalLB cannot assign the addresses to an unrelated Service.")
}

// conflict reports an address in the pool. wantsService is true if a Service is meant to get it.
func (p addressPool) conflict(address string, wantsService bool) Report {
	const fix = "choose another address, or remove it from the IPAddressPool"
	var result Result
	switch {
	case wantsService && !p.autoAssign:
		return nil
	case wantsService:
		result = Warning.Because("%s is in a MetalLB pool and no Service holds it, so another Service may get it.", address).
			WithFix("create the load balancer's Service with this address, or remove it from the IPAddressPool")
	case p.autoAssign:
		result = Failed.Because("%s is in a MetalLB pool, so any Service of the hosting cluster can get it.", address).WithFix(fix)
	default:
		result = Warning.Because("%s is in a MetalLB pool, so a Service that requests it gets it.", address).WithFix(fix)
	}
	return Report{result.withDetail(p.name)}
}
