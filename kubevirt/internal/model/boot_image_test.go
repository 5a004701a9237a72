package model

import (
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

func TestBlankDisksCountOnlyForTheVMIOfTheirAction(t *testing.T) {
	started := time.Date(2026, 7, 1, 12, 0, 0, 0, time.UTC)
	for name, tc := range map[string]struct {
		action           *BootAction
		isConsumed, want bool
	}{
		"no action":                       {},
		"done":                            {action: &BootAction{State: ActionDone, Blank: true, Ended: started}, want: true},
		"done on used disks":              {action: &BootAction{State: ActionDone, Ended: started}},
		"done with an earlier VMI":        {action: &BootAction{State: ActionDone, Blank: true, Ended: started.Add(-time.Minute)}},
		"the reconciler is late":          {action: &BootAction{State: ActionStarting, Blank: true}, isConsumed: true, want: true},
		"the action's VMI is yet to come": {action: &BootAction{State: ActionStarting, Blank: true}},
	} {
		m := &Machine{VMI: &VMI{RunningSince: started}, Media: &MediaSet{action: tc.action}}
		if tc.isConsumed {
			m.Boot, m.bootObserved = OnceFromCD, true
		}
		require.Equal(t, tc.want, m.BootedBlankDisks(), name)
	}
}
