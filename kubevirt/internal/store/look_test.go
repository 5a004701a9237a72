package store

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// What a late watch brings after a look is left aside until the watch is as far as the look was; a look that is late
// itself changes nothing.
func TestALookAndALateWatchDoNotContradict(t *testing.T) {
	instance := func(uid string, version uint64) *model.VMI {
		return &model.VMI{Meta: model.Meta{Key: model.Key{Namespace: "cp1", Name: "node-0"}, UID: uid, ResourceVersion: version}, Phase: model.PhaseRunning}
	}
	old, fresh := instance("old", 10), instance("fresh", 40)
	k := model.Key{Namespace: "cp1", Name: "node-0"}
	for name, tc := range map[string]struct {
		events func(s *Store)
		want   *model.VMI
	}{
		"none is found, then an event of it":           {func(s *Store) { s.SetLiveVMI(k, nil, 30); s.SetVMI(k, instance("old", 20)) }, nil},
		"none is found, then its end":                  {func(s *Store) { s.SetLiveVMI(k, nil, 30); s.DeleteVMI(k, 25) }, nil},
		"none is found, then the next one":             {func(s *Store) { s.SetLiveVMI(k, nil, 30); s.DeleteVMI(k, 25); s.SetVMI(k, fresh) }, fresh},
		"the next one is found, then the end of this":  {func(s *Store) { s.SetLiveVMI(k, fresh, 45); s.DeleteVMI(k, 25) }, fresh},
		"the next one is found, then its end":          {func(s *Store) { s.SetLiveVMI(k, fresh, 45); s.DeleteVMI(k, 50) }, nil},
		"the watch was faster with the next one":       {func(s *Store) { s.DeleteVMI(k, 25); s.SetVMI(k, fresh); s.SetLiveVMI(k, old, 20) }, fresh},
		"the watch was faster with the end":            {func(s *Store) { s.MarkStale(k); s.DeleteVMI(k, 25); s.SetLiveVMI(k, old, 20) }, nil},
		"versions go backwards after it has caught up": {func(s *Store) { s.SetLiveVMI(k, nil, 30); s.SetVMI(k, instance("fresh", 50)); s.SetVMI(k, fresh) }, fresh},
	} {
		t.Run(name, func(t *testing.T) {
			s := New(auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}}))
			s.SetVM(k, &model.VM{Meta: model.Meta{Key: k, UID: "vm-1", ResourceVersion: 5}})
			s.SetVMI(k, old)
			tc.events(s)
			require.Equal(t, tc.want, s.Get(k).VMI)
		})
	}
}
