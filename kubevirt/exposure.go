package kubevirt

import (
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// exposureState holds the configured chassis and the declared VMs, which are those for which the controller stores
// credentials. Declaring a VM takes write access to Secrets in the service's namespace, as changing the configuration
// does.
type exposureState struct {
	mu         sync.Mutex // held until the store and the informer have the change
	configured *auth.Exposure
	declared   map[auth.MachineRef]bool
}

// Expose replaces the configured chassis. New namespaces sync in the background.
func (b *Backend) Expose(exposure *auth.Exposure) {
	b.exposed.mu.Lock()
	defer b.exposed.mu.Unlock()
	b.exposed.configured = exposure
	b.applyExposure()
}

// declare replaces the declared VMs.
func (b *Backend) declare(machines map[auth.MachineRef]bool) {
	b.exposed.mu.Lock()
	defer b.exposed.mu.Unlock()
	if !maps.Equal(machines, b.exposed.declared) {
		b.exposed.declared = machines
		b.applyExposure()
	}
}

func (b *Backend) applyExposure() {
	all := b.exposed.configured.With(slices.Collect(maps.Keys(b.exposed.declared)))
	b.store.Expose(all)
	b.informer.SetNamespaces(all.Namespaces())
}

// isSyncedFor reports whether a system that the principal does not find is really absent. It waits for declared VMs
// only at startup.
func (b *Backend) isSyncedFor(principal auth.Principal) bool {
	seesDeclared := b.Credentials != nil && principal.Grants.All()
	return b.store.IsSyncedFor(principal) && (!seesDeclared || b.Ready())
}

// ambiguityInterval is how soon a VM name that becomes ambiguous is reported.
const ambiguityInterval = 2 * time.Second

// reportAmbiguousNames logs and counts the VM names that are exposed in several namespaces, until ctx ends. As a legacy
// ID, such a name may stop working when one of them is created or deleted.
func (b *Backend) reportAmbiguousNames(ctx context.Context) {
	if b.Convention != Legacy {
		return
	}
	var checked redfish.Version
	var reported map[string][]string
	for tick := time.Tick(ambiguityInterval); ; {
		select {
		case <-ctx.Done():
			return
		case <-tick:
		}
		version := b.store.ListVersion(auth.Principal{Grants: auth.NewGrants(auth.AllChassis)}, auth.AllChassis, Legacy)
		if version == checked {
			continue
		}
		ambiguous := b.store.AmbiguousNames()
		for _, name := range slices.Sorted(maps.Keys(ambiguous)) {
			if !slices.Equal(ambiguous[name], reported[name]) {
				b.Logger.Warn("VM name is exposed in several namespaces; users who see more than one should use enhanced system IDs",
					"system", name, "namespaces", ambiguous[name])
			}
		}
		b.metrics.ambiguousNames.Set(float64(len(ambiguous)))
		checked, reported = version, ambiguous
	}
}
