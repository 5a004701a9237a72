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

// Resolver finds the addresses of a name, as LookupHost of [net.Resolver] does.
type Resolver func(ctx context.Context, name string) ([]string, error)

const lookupTimeout = 5 * time.Second

// record is a name that the target cluster needs, and what DNS says of it.
type record struct {
	name  string
	want  []v1alpha1.IP
	found []string
	err   error
}

func lookUp(ctx context.Context, resolve Resolver, c v1alpha1.Cluster) []record {
	if c.Domain == "" {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, lookupTimeout)
	defer cancel()
	records := []record{{name: "api." + c.Domain, want: c.APIVIPs}, {name: "api-int." + c.Domain, want: c.APIVIPs}, {name: "*.apps." + c.Domain, want: c.IngressVIPs}}
	var lookups sync.WaitGroup
	for i := range records {
		r := &records[i]
		// The last dot keeps search domains out.
		lookups.Go(func() { r.found, r.err = resolve(ctx, strings.Replace(r.name, "*", "preflight", 1)+".") })
	}
	lookups.Wait()
	return records
}

func (f *Facts) dns() (r Report) {
	for _, record := range f.records {
		r = append(r, record.check())
	}
	return r
}

// check keeps what was found in the detail: a domain can be chosen so that it is the address of somebody's Service.
func (r record) check() Result {
	const fix = "point the name to its VIPs in DNS, or correct spec.cluster"
	stray := func(found string) bool {
		return !slices.ContainsFunc(r.want, func(ip v1alpha1.IP) bool { return canonical(string(ip)) == canonical(found) })
	}
	failure, ok := errors.AsType[*net.DNSError](r.err)
	switch unknown := ok && failure.IsNotFound; {
	case unknown && len(r.want) > 0 && strings.HasPrefix(r.name, "api-int."):
		return Warning.Because("%s is not in DNS: the target has to answer for it itself, as OpenShift does on the platform baremetal.", r.name).WithFix(fix)
	case unknown:
		return Failed.Because("%s is not in DNS.", r.name).WithFix(fix)
	case r.err != nil:
		return NotChecked.Because("DNS gave no answer for %s.", r.name).WithFix("run it where the domain's DNS is reached").withDetail(r.err.Error())
	case len(r.want) > 0 && slices.ContainsFunc(r.found, stray):
		return Failed.Because("%s has other addresses than %v.", r.name, r.want).WithFix(fix).withDetail(few(r.found))
	default:
		return Passed.Because("%s resolves.", r.name).withDetail(few(r.found))
	}
}
