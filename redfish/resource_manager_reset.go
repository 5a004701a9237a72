package redfish

import (
	"log/slog"
	"slices"
)

const managerResetAction = "Manager.Reset"

// managerResets are both graceful: all managers share one service, and other users' requests must finish.
var managerResets = []ResetType{ResetGracefulRestart, ResetForceRestart}

var managerResetParameters = []actionParameter{{Name: "ResetType", DataType: typeString, Allowed: toStrings(managerResets)}}

func managerResetInfo(_ *Service, m *System, _ map[string]string) (resource, error) {
	return newActionInfo(managerURI(m.ID)+resetInfo, "Parameters of Reset", managerResetParameters), nil
}

// resetManager handles Manager.Reset: it responds, then restarts this replica. Clients often omit the type or body.
func resetManager(req *request) error {
	if _, err := req.machine(); err != nil {
		return err
	}
	p, err := req.parseParameters(managerResetAction, "ResetType")
	if err != nil {
		return err
	}
	resetType := ResetGracefulRestart
	if err := p.optional("ResetType", &resetType); err != nil {
		return err
	}
	if !slices.Contains(managerResets, resetType) {
		return p.notInList("ResetType", toStrings(managerResets)...)
	}
	req.auditAttrs = append(req.auditAttrs, slog.String("reset", string(resetType)))
	req.sendNoContent()
	req.service.Restart()
	return nil
}
