package redfish

import (
	"encoding/json"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
)

// sendActionResult responds to an accepted action: 202 if it has a task, else 200 if it has a warning, else 204. The
// body of the 200 has the format of an error with the code Success (DSP0266, section "POST (action)").
func (req *request) sendActionResult(task TaskID, disruption string, warnings ...Message) error {
	if disruption != "" {
		req.auditAttrs = append(req.auditAttrs, slog.String("warning", disruption))
		warnings = slices.Insert(warnings, 0, warningMessage(disruption, "Bring all members of the control plane back before you disrupt another."))
	}
	if task != "" {
		return req.sendAccepted(task, warnings...)
	}
	if len(warnings) == 0 {
		req.sendNoContent()
		return nil
	}
	success := newMessage(msgSuccess, nil)
	detail := errorDetail{Code: success.MessageID, Message: success.Message}
	for _, warning := range warnings {
		detail.Info = append(detail.Info, errorMessage{Message: warning})
	}
	body, err := json.Marshal(errorBody{detail})
	if err != nil {
		return fmt.Errorf("failed to render warning: %w", err)
	}
	req.send(http.StatusOK, headerJSON, body)
	return nil
}

// warningMessage keeps the ID Success, so that a client that reads only IDs does not repeat the action.
func warningMessage(warning, resolution string) Message {
	m := newMessage(msgSuccess, nil)
	m.Message = warning
	m.MessageSeverity = HealthWarning
	m.Severity = HealthWarning
	m.Resolution = resolution
	return m
}
