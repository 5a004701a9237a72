package plan

import (
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/render"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// renderSystem returns the system as a client reads it. pvcs holds the cached PVC sizes in bytes.
func renderSystem(m *model.Machine, pvcs map[string]int64, change ...func(*render.Input)) *redfish.System {
	in := render.Input{ID: "cp1.node-0", Now: modeltest.Noon, PVCSize: func(k model.Key) int64 { return pvcs[k.Name] }}
	for _, f := range change {
		f(&in)
	}
	return render.System(m, in)
}

var (
	emptyTrayCaps     = model.Capabilities{EmptyTray: true}
	allowAnyURL       = func(string) string { return "" }
	defaultMediaInput = MediaInput{
		Now: modeltest.Noon, Timeout: 30 * time.Minute, CheckURL: allowAnyURL, Caps: emptyTrayCaps, NodeOf: func(string) string { return "" },
	}
)

func formatStep(step MediaStep) string {
	text := strings.ReplaceAll(string(step.Verb), " ", "-")
	if step.Hotpluggable {
		text += "-hot"
	}
	return text
}

func bootNext(enabled redfish.BootOverrideEnabled, kind redfish.BootSource, name string) redfish.Change {
	change := modeltest.BootOverride(enabled, redfish.BootNext)
	change.Next = &redfish.BootDevice{ID: name, Source: kind}
	return change
}

var allPermissions = PowerPermissions{Start: true, Stop: true, Restart: true, DeletePods: true}

var defaultResetInput = ResetInput{Allowed: allPermissions, Now: modeltest.Noon, TaskID: "new"}

// inputAt returns the input of the rules some time after noon.
func inputAt(d time.Duration) Input {
	in := Input{
		MediaInput: defaultMediaInput, VolumesSynced: true, Allowed: allPermissions, TaskID: "new",
		IsBound: func(string) bool { return true }, TemplatePatch: func() Patch { return Patch{} },
	}
	in.Now = in.Now.Add(d)
	return in
}

// formatCalls returns a step's calls in the notation of testdata/reset.txt.
func formatCalls(step Step) string { return formatPlan(Plan{Calls: step.Calls}) }

func stoppedWithCD(medium *model.Medium, volumes ...*model.Volume) *model.Machine {
	return modeltest.WithCD(modeltest.MediaMachine("off"), medium, volumes...)
}

// formatPlan returns a plan in the notation of testdata/reset.txt.
func formatPlan(p Plan) string {
	if p.Rejection.Exists() {
		return "409"
	}
	if p.Postponement != "" {
		return "503"
	}
	var calls []string
	for _, c := range p.Calls {
		calls = append(calls, formatCall(c))
	}
	text := strings.Join(calls, "+")
	switch {
	case p.Task != "":
		return "~" + text
	case text == "":
		return "-"
	default:
		return text
	}
}

func formatCall(c Call) string {
	text := map[Verb]string{RequestStart: "request", RequestStop: "requeststop", DeleteLauncher: "kill"}[c.Verb]
	switch {
	case text != "":
	case c.Verb == SetStrategy:
		text = string(c.RunStrategy)
	case c.Verb == Annotate && c.Optional:
		return "release"
	case c.Verb == Annotate && c.PendingStart.IsWaiting():
		return "pending"
	case c.Verb == Annotate && c.PendingStart != nil:
		return map[record.StartState]string{record.StartCancelled: "cancel", record.StartDone: "done", record.StartFailed: "fail"}[c.PendingStart.State]
	case c.Verb == ClearRequests:
		text = "withdraw"
	default:
		text = string(c.Verb)
	}
	if c.Force {
		text += "0"
	}
	if c.SavedStrategy != "" {
		text += "(" + string(c.SavedStrategy) + ")"
	}
	switch {
	case c.PendingStart.IsWaiting():
		text += "!"
	case c.PendingStart != nil && c.PendingStart.State == record.StartCancelled:
		text += "x"
	case c.PendingStart != nil:
		text += "."
	}
	return text
}

// renderSystemAfter returns the system as a client reads it some time after noon.
func renderSystemAfter(m *model.Machine, d time.Duration) *redfish.System {
	return renderSystem(m, nil, func(in *render.Input) { in.Now = modeltest.Noon.Add(d) })
}
