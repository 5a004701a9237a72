package kubevirt

import (
	"maps"
	"slices"
	"sync"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// exposed is what is served: what the configuration selects, and the declared machines, for which a controller keeps
// credentials. Only who may write Secrets of our namespace, and so the configuration too, can declare one.
type exposed struct {
	mu         sync.Mutex // held until store and cache have a change
	configured *auth.Exposure
	declared   map[auth.MachineRef]bool
}

// Expose replaces the configured chassis, within a moment.
func (b *Backend) Expose(exposure *auth.Exposure) {
	b.exposed.mu.Lock()
	defer b.exposed.mu.Unlock()
	b.exposed.configured = exposure
	b.serveExposed()
}

// declare replaces the declared machines.
func (b *Backend) declare(machines map[auth.MachineRef]bool) {
	b.exposed.mu.Lock()
	defer b.exposed.mu.Unlock()
	if !maps.Equal(machines, b.exposed.declared) {
		b.exposed.declared = machines
		b.serveExposed()
	}
}

func (b *Backend) serveExposed() {
	all := b.exposed.configured.With(slices.Collect(maps.Keys(b.exposed.declared)))
	b.store.expose(all)
	b.cache.follow(all.Namespaces())
}

// knowsAll reports whether what the caller does not find is absent. Declared machines are waited for at the start alone.
func (b *Backend) knowsAll(who auth.Principal) bool {
	seesDeclared := b.Credentials != nil && who.Grants.All()
	return b.store.knowsAll(who) && (!seesDeclared || b.Ready())
}
