package kubevirt

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// ambiguityInterval is how soon a VM name that becomes ambiguous is reported.
const ambiguityInterval = 2 * time.Second

// reportAmbiguousNames logs and counts the VM names that are exposed in several namespaces, until ctx ends. As a legacy
// ID, such a name moves to another VM when one is created or deleted.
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
