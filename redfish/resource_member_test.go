package redfish_test

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
)

func TestPendingResetHasItsWarningInTheTask(t *testing.T) {
	f := newBackend()
	f.machines[3].warning = "No quorum."
	f.machines[3].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "cp1.held.a1", nil }
	resp := serve(redfish.New(options(f)), request(http.MethodPost, "/redfish/v1/Systems/cp1.held"+reset, "operator", resetOn))
	require.Equal(t, http.StatusAccepted, resp.Code)
	var task struct{ Messages []redfish.Message }
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &task))
	require.Len(t, task.Messages, 2)
	require.Equal(t, "No quorum.", task.Messages[1].Message)
	require.Equal(t, redfish.HealthWarning, task.Messages[1].MessageSeverity)
	t.Run("conforms", func(t *testing.T) { require.NoError(t, conformance.FromEnv(t).Validate(resp.Body.Bytes())) })
}

func TestCompletedResetWithAWarningIsASuccessWithABody(t *testing.T) {
	f := newBackend()
	f.machines[0].warning = "No quorum."
	resp := serve(redfish.New(options(f)), request(http.MethodPost, node0+reset, "operator", resetOn))
	require.Equal(t, http.StatusOK, resp.Code)
	var body struct {
		Error struct {
			Code string
			Info []redfish.Message `json:"@Message.ExtendedInfo"`
		}
	}
	require.NoError(t, json.Unmarshal(resp.Body.Bytes(), &body))
	require.Equal(t, "Base.1.22.Success", body.Error.Code)
	require.Len(t, body.Error.Info, 1)
	require.Equal(t, "No quorum.", body.Error.Info[0].Message)
	require.Equal(t, redfish.HealthWarning, body.Error.Info[0].MessageSeverity)
	t.Run("conforms", func(t *testing.T) { require.NoError(t, conformance.FromEnv(t).ErrorBody(resp.Body.Bytes())) })
}
