package redfish_test

import (
	"context"
	"encoding/json"
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// refusalMessage is the first message of an error response.
type refusalMessage struct {
	Message string
	Oem     oem.Object[oem.Refusal]
}

func refusalIn(t *testing.T, body []byte) refusalMessage {
	t.Helper()
	var response struct {
		Error struct {
			Info []refusalMessage `json:"@Message.ExtendedInfo"`
		}
	}
	require.NoError(t, json.Unmarshal(body, &response))
	require.NotEmpty(t, response.Error.Info, string(body))
	return response.Error.Info[0]
}

func TestRefusalHasItsRemedyInTheMessageAndApartFromIt(t *testing.T) {
	joined := "It is on. " + remedy.Restart.Text()
	for name, tc := range map[string]struct {
		failure remedy.Failure
		message string
		id      remedy.ID
	}{
		"known remedy":                 {remedy.Restart.For("It is on."), joined, remedy.Restart},
		"stored by an earlier release": {remedy.Without(joined), joined, ""},
		"remedy of a later release":    {remedy.ID("Later").For("It is on."), "It is on.", ""},
	} {
		t.Run(name, func(t *testing.T) {
			f := newBackend()
			f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) {
				return "", redfish.Refuse(redfish.ErrConflict, tc.failure)
			}
			resp := serve(redfish.New(options(f)), request(http.MethodPost, node0+reset, "operator", resetOn))
			got := refusalIn(t, resp.Body.Bytes())
			require.Contains(t, got.Message, tc.message+" Parameter ")
			require.Equal(t, tc.failure.Reason, got.Oem.KubeVirt.Detail)
			require.Equal(t, tc.id, got.Oem.KubeVirt.RemedyID)
			require.Equal(t, tc.id.Text(), got.Oem.KubeVirt.Remedy)
		})
	}
}
