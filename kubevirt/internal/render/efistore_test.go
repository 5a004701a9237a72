package render

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

func TestSecureBootOfAnOlderStoreIsMarkedAsAssumed(t *testing.T) {
	m := equipped(modeltest.Machine(model.Always, "running"))
	m.VM.Template.Present.Persistent, m.VMI.Hardware.Present.Persistent = true, true
	m.StatePVC = &model.Meta{UID: "pvc-1", Created: m.VMI.Created}
	require.Empty(t, secureBootConditions(m))
	m.StatePVC.Created = m.VMI.Created.Add(-time.Hour)
	require.Contains(t, fmt.Sprint(secureBootConditions(m)), "assumed")
}
