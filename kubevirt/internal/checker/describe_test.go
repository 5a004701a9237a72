package checker

import (
	"encoding/json"
	"fmt"
	"path"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/plan"
)

// describeCall returns a call and its outcome, for a trace.
func describeCall(call plan.Call, ops []plan.Operation, err error, f fault) string {
	text := string(call.Verb)
	if call.Force {
		text += " without a grace period"
	}
	if ops != nil {
		text = "a patch: " + describePatch(ops)
	}
	switch {
	case f == failedWrite:
		return text + " (the write fails)"
	case f == lostResponse:
		return text + " (the response is lost)"
	case err != nil:
		return text + " (conflict)"
	default:
		return text
	}
}

// describePatch names what a patch writes, and the states of the records among that.
func describePatch(ops []plan.Operation) string {
	var changes []string
	for _, op := range ops {
		name := path.Base(strings.ReplaceAll(op.Path, "~1", "/"))
		switch {
		case op.Op == "test", strings.HasPrefix(op.Path, "/spec/template"):
		case op.Op == "remove":
			changes = append(changes, "no "+name)
		case strings.HasPrefix(fmt.Sprint(op.Value), "{"):
			record := decode[struct{ State, Enabled, Target string }]([]byte(op.Value.(string)))
			changes = append(changes, strings.Join(strings.Fields(name+" "+record.State+" "+record.Enabled+" "+record.Target), " "))
		case name == "stateChangeRequests":
			changes = append(changes, fmt.Sprint("requests ", *decode[[]model.ChangeRequest](must(json.Marshal(op.Value)))))
		default:
			changes = append(changes, fmt.Sprint(name, " ", op.Value))
		}
	}
	return strings.Join(changes, ", ")
}
