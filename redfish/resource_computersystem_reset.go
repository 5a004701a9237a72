package redfish

import (
	"errors"
	"log/slog"
	"net/http"
	"slices"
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
	value, err := params.required("ResetType")
	if err != nil {
		return err
	}
	resetType := ResetType(value)
	if allowed := m.Describe().Resets; !slices.Contains(allowed, resetType) {
		return params.notInList("ResetType", toStrings(allowed)...)
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("reset", value))
	task, err := m.Reset(req.r.Context(), resetType)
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
