package render

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

func TestRiskSaysWhyTheDisksMayContainData(t *testing.T) {
	for want, change := range map[string]func(*plainVM, *Input){
		"disk root does not come from a blank dataVolumeTemplate": func(p *plainVM, _ *Input) { p.Spec.DataVolumeTemplates = nil },
		"the volume of disk root is not known": func(_ *plainVM, in *Input) {
			in.Claims = func(model.Key) record.ClaimOrigin { return record.ClaimOrigin{Exists: true} }
		},
		"the VM has been started before": func(p *plainVM, _ *Input) { p.Status.ObservedGeneration = 1 },
		"the VM is being restored":       func(p *plainVM, _ *Input) { p.Status.RestoreInProgress = new("restore") },
		"the controller has no record":   func(p *plainVM, _ *Input) { p.Labels[markers.ManagedBy] = markers.Product },
		"permission to read the PVCs":    func(_ *plainVM, in *Input) { in.Claims = nil },
		"the Kubernetes API server":      func(_ *plainVM, in *Input) { in.UnreachableSince = modeltest.Noon },
	} {
		t.Run(want, func(t *testing.T) {
			p := newPlainVM()
			setDevices(&p.Spec.Template.Spec, "root nic")
			var in Input
			withoutClaims(&in)
			change(p, &in)
			m := asServerSees(t, p.VirtualMachine, nil)
			m.Boot = &model.BootState{Enabled: redfish.BootOnce, Target: redfish.BootPxe}
			risks := dataRisks(m, in)
			require.Len(t, risks, 2, "one for a boot, and one for a start")
			for _, r := range risks {
				require.Equal(t, risk.DataOverwritten, r.ID)
				require.Contains(t, r.Message, want)
			}
		})
	}
}
