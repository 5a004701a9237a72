package kubevirt

import (
	"maps"
	"slices"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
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
