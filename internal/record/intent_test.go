package record

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestIntentFollowsFromTheRecords(t *testing.T) {
	waiting := func(start PendingStart) *PendingStart {
		start.State = StartWaiting
		return &start
	}
	hold := &Hold{VMI: "installer"}
	for name, tc := range map[string]struct {
		facts PowerFacts
		want  Intent
	}{
		"running":                  {PowerFacts{RunStrategy: Manual, KubeVirtRuns: true}, Intent{On, Manual}},
		"halted":                   {PowerFacts{RunStrategy: Halted}, Intent{Off, Always}},
		"saved before preferred":   {PowerFacts{RunStrategy: Halted, Saved: Once, Preferred: Manual}, Intent{Off, Once}},
		"invalid values":           {PowerFacts{RunStrategy: Halted, Saved: Halted, Preferred: "Sometimes"}, Intent{Off, Always}},
		"stale saved run strategy": {PowerFacts{RunStrategy: Manual, Saved: Once}, Intent{Off, Manual}},
		"pending start":            {PowerFacts{RunStrategy: Halted, PendingStart: waiting(PendingStart{})}, Intent{Later, Always}},
		"failed start":             {PowerFacts{RunStrategy: Halted, PendingStart: &PendingStart{State: StartFailed}}, Intent{Off, Always}},
		"halted since":             {PowerFacts{RunStrategy: Halted, PendingStart: waiting(PendingStart{Baseline: Baseline{Strategy: Manual}})}, Intent{Off, Always}},
		"halted by the server":     {PowerFacts{RunStrategy: Halted, Saved: Manual, PendingStart: waiting(PendingStart{Baseline: Baseline{Strategy: Manual}})}, Intent{Later, Manual}},
		"cut off since":            {PowerFacts{RunStrategy: Manual, PendingStart: waiting(PendingStart{Baseline: Baseline{Graceful: "a"}}), CutOffVMI: "a"}, Intent{Off, Manual}},
		"asked to stop since":      {PowerFacts{RunStrategy: Manual, PendingStart: waiting(PendingStart{Baseline: Baseline{NoStopRequest: true}}), HasStopRequest: true}, Intent{Off, Manual}},
		"asked to stop before":     {PowerFacts{RunStrategy: Manual, PendingStart: waiting(PendingStart{}), HasStopRequest: true}, Intent{Later, Manual}},
		"another VMI was cut off":  {PowerFacts{RunStrategy: Manual, PendingStart: waiting(PendingStart{Baseline: Baseline{Graceful: "b"}}), CutOffVMI: "a"}, Intent{Later, Manual}},
		"installer's reboot":       {PowerFacts{RunStrategy: Manual, IsRestartDue: true}, Intent{Later, Manual}},
		"held, installer runs":     {PowerFacts{RunStrategy: Manual, Hold: hold, KubeVirtRuns: true}, Intent{On, Always}},
		"held, installer ended":    {PowerFacts{RunStrategy: Manual, Hold: hold}, Intent{Held, Always}},
		"held, installer stopped":  {PowerFacts{RunStrategy: Manual, Hold: hold, IsStoppedDuringHold: true}, Intent{Off, Always}},
		"hold after another value": {PowerFacts{RunStrategy: RerunOnFailure, Hold: hold}, Intent{Off, RerunOnFailure}},
	} {
		t.Run(name, func(t *testing.T) { require.Equal(t, tc.want, tc.facts.Intent()) })
	}
}
