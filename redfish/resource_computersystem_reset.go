package redfish

import (
	"errors"
	"log/slog"
	"net/http"
)

const resetAction = "ComputerSystem.Reset"

// resetSystem handles ComputerSystem.Reset. It responds 204, or 202 with a task if the action is pending.
func resetSystem(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	params, err := req.parseParameters(resetAction, "ResetType")
	if err != nil {
		return err
	}
	value, err := params.oneOf("ResetType", toStrings(m.Describe().Resets)...)
	if err != nil {
		return err
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("reset", value))
	task, err := m.Reset(req.r.Context(), ResetType(value))
	if err == nil {
		req.auditChange(ReasonReset, "requested reset "+value)
	}
	switch {
	case errors.Is(err, ErrConflict):
		return &Error{Status: http.StatusConflict, Message: MsgActionParameterValueConflict, Args: []string{"ResetType", value}, Err: err}
	case err != nil:
		return err
	case task != "":
		return req.sendAccepted(task)
	}
	req.sendNoContent()
	return nil
}
