package preflight

import (
	"context"
	"errors"
	"net"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Resolver has the signature of [net.Resolver.LookupHost].
type Resolver func(ctx context.Context, name string) ([]string, error)

const lookupTimeout = 5 * time.Second

// dnsRecord is a DNS name that matters to the target cluster, and its lookup result.
type dnsRecord struct {
	name  string
	want  []v1alpha1.IP
	found []string
	err   error
	// mustBeAbsent is true for the wildcard of the whole domain.
	mustBeAbsent bool
}

func resolveRecords(ctx context.Context, resolve Resolver, c v1alpha1.Cluster) []dnsRecord {
	if c.Domain == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	records := []dnsRecord{
		{name: "api." + c.Domain, want: c.APIVIPs},
		{name: "api-int." + c.Domain, want: c.APIVIPs},
		{name: "*.apps." + c.Domain, want: c.IngressVIPs},
		{name: "*." + c.Domain, mustBeAbsent: true},
	}
	var lookups sync.WaitGroup
	for i := range records {
		r := &records[i]
		// The trailing dot disables search domains.
		lookups.Go(func() { r.found, r.err = resolve(ctx, strings.Replace(r.name, "*", "preflight", 1)+".") })
	}
	lookups.Wait()
	return records
}

func (f *Facts) checkDNS() (r Report) {
	for _, record := range f.records {
		r = append(r, record.check())
	}
	return r
}

// check puts resolved addresses in Detail only: a crafted domain could reveal another tenant's Service IP.
func (r dnsRecord) check() Result {
	const fix = "point the name to its VIPs in DNS, or correct spec.cluster"
	unexpected := func(found string) bool {
		return !slices.ContainsFunc(r.want, func(ip v1alpha1.IP) bool { return canonical(string(ip)) == canonical(found) })
	}
	failure, ok := errors.AsType[*net.DNSError](r.err)
	switch unknown := ok && failure.IsNotFound; {
	case r.mustBeAbsent && unknown:
		return Passed.Because("%s is not in DNS.", r.name)
	case r.mustBeAbsent && r.err == nil:
		return Warning.Because("%s is in DNS, so OpenShift's Agent-based Installer and ZTP never start the installation.", r.name).
			WithFix("keep the wildcard for *.apps only, and use a domain that is not below another wildcard").withDetail(joinTruncated(r.found))
	case unknown && len(r.want) > 0 && strings.HasPrefix(r.name, "api-int."):
		return Warning.Because("%s is not in DNS, so the target cluster must resolve it internally, as OpenShift does on platform baremetal.", r.name).WithFix(fix)
	case unknown:
		return Failed.Because("%s is not in DNS.", r.name).WithFix(fix)
	case r.err != nil:
		return NotChecked.Because("DNS lookup of %s failed.", r.name).WithFix("run preflight where the domain's DNS is reachable").withDetail(r.err.Error())
	case len(r.want) > 0 && slices.ContainsFunc(r.found, unexpected):
		return Failed.Because("%s resolves to addresses other than %v.", r.name, r.want).WithFix(fix).withDetail(joinTruncated(r.found))
	default:
		return Passed.Because("%s resolves.", r.name).withDetail(joinTruncated(r.found))
	}
}
