package plan

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A plan that makes a new instance puts the template right, at the latest with the call before; others leave it.
func TestOnlyStartsPutTheTemplateRight(t *testing.T) {
	missing := Patch{Spec: []Operation{{Op: "add", Path: PolicyPath, Value: model.RebootPolicyTerminate}}}
	for _, run := range modeltest.Strategies {
		for state := range modeltest.States {
			for _, resetType := range model.ResetTypes {
				in := ResetInput{Allowed: allRights, Now: modeltest.Noon, TaskID: "new"}
				bare := Reset(modeltest.Machine(run, state), resetType, in)
				in.TemplatePatch = missing
				p := Reset(modeltest.Machine(run, state), resetType, in)
				starts := strings.Contains(brief(bare), "start") || strings.Contains(brief(bare), "request") && !strings.Contains(brief(bare), "unrequest")
				if starts {
					require.True(t, p.Calls[0].Verb == PatchTemplate || p.Calls[0].Verb == SetStrategy, "%s %s %s: %s", run, state, resetType, brief(bare))
					require.Equal(t, missing, p.Calls[0].Patch)
				}
				if starts && p.Calls[0].Verb == PatchTemplate {
					require.NotEqual(t, model.Halted, run, "a machine that its strategy starts is started by the call that puts it right: %s %s", state, resetType)
					p.Calls = p.Calls[1:]
				}
				if !strings.Contains(brief(bare), string(run)) && !starts {
					require.Equal(t, brief(bare), brief(p), "%s %s %s", run, state, resetType)
				}
			}
		}
	}
}

// FuzzBootAnnotation looks for values, which everybody who may change a VM can write, that make us panic or write
// what KubeVirt must refuse.
func FuzzBootAnnotation(f *testing.F) {
	f.Add(`{"v":1,"enabled":"Once","target":"Cd","disks":{"d0":{"was":1,"is":2,"added":true}},"nics":{"d2":{"is":1}},"rank":3,"policy":"Reboot"}`)
	f.Add(`{"v":2}`)
	f.Fuzz(func(t *testing.T, text string) {
		d := defined(t, strings.Fields("d0=disk:1 d1=implicit d2=nic iso=cd:4"))
		m := d.machine()
		m.VM.Annotations.Boot, m.VM.HasAnnotations, m.Boot = text, true, model.ParseBootState(text)
		patch := Template(m, nil, []model.DesiredDrive{{Device: redfish.MediaCd, Volume: "x"}}, d.can)
		for _, op := range patch.Spec {
			if order, next := op.Value.(int64); next {
				require.Positive(t, order)
			}
		}
		_ = described(m, nil)
	})
}
