package model

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

func TestBootAnnotationIsValidated(t *testing.T) {
	position := 1
	full := BootState{
		Version: 1, Enabled: redfish.BootOnce, Target: redfish.BootCd, VMI: "vmi-1", Since: 1<<60 + 1, Generation: 7, AfterDisk: true, CDPosition: &position,
		Disks: map[string]OrderChange{"root": {Original: 1, Applied: 2}}, NICs: map[string]OrderChange{"net": {Applied: 3}},
	}
	disabled := BootState{Version: 1, Enabled: redfish.BootDisabled, Target: redfish.BootCd}
	tests := map[string]struct {
		text string
		want *BootState
	}{
		"none":                  {"", nil},
		"not JSON":              {"Cd", nil},
		"no version":            {`{"enabled":"Once","target":"Cd"}`, nil},
		"full":                  {full.String(), &full},
		"not armed":             {disabled.String(), &disabled},
		"unknown target":        {`{"v":1,"enabled":"Once","target":"Tape"}`, nil},
		"unknown enabled value": {`{"v":1,"enabled":"Twice","target":"Cd"}`, nil},
		"negative order":        {`{"v":1,"enabled":"Once","target":"Cd","disks":{"root":{"was":-1}}}`, nil},
		"unknown policy":        {`{"v":1,"enabled":"Once","target":"Cd","policy":"feature gate"}`, nil},
		"newer format":          {`{"v":9,"enabled":["Once"],"target":"Cd"}`, &BootState{Version: 9, Enabled: redfish.BootDisabled, Target: redfish.BootNone}},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, tc.want, ParseBootState(tc.text))
		})
	}
	require.Empty(t, noOverride.String(), "a machine without an override carries no annotation")
}
