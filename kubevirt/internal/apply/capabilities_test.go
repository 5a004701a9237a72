package apply

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/apitest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
)

// admitted is the response to a successful dry run.
const admitted = `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},
	"spec":{"template":{"spec":{"domain":{"rebootPolicy":"Terminate"}}}}}`

var allCapabilities = model.Capabilities{RebootPolicy: true, EmptyTray: true}

// The API server also reports a failed JSON patch test as Invalid.
func TestConflictDuringADryRunIsNotAMissingCapability(t *testing.T) {
	for conflictAt := 1; conflictAt <= 3; conflictAt++ {
		run := 0
		server := apitest.NewServer(t, func(_ *http.Request, _ string) (int, any) {
			if run++; run == conflictAt {
				return http.StatusUnprocessableEntity, apitest.StatusJSON(422, metav1.StatusReasonInvalid,
					"the server rejected our request due to an error in our request")
			}
			return http.StatusOK, admitted
		})
		c := newTestClient(t, server.URL, modeltest.Machine(model.Always, "running"))
		caps, err := c.Capabilities(t.Context(), c.Store.Get(modeltest.Node0))
		require.NoError(t, err)
		require.Equal(t, withLogs(allCapabilities), caps, "conflict at dry run %d", conflictAt)
	}
}

// admissionRejection returns the response of KubeVirt's webhook to an invalid VM.
func admissionRejection(field, message string) string {
	return `{"kind":"Status","apiVersion":"v1","status":"Failure","code":422,"reason":"Invalid","message":` + apitest.QuoteJSON(`admission webhook "v" denied the request: `+message) +
		`,"details":{"causes":[{"reason":"FieldValueInvalid","field":` + apitest.QuoteJSON(field) + `,"message":` + apitest.QuoteJSON(message) + `}]}}`
}

// Any other rejection is inconclusive, even if it quotes text that a tenant has put in the VM. Detection then tries
// another VM.
func TestOnlyFeatureGateRejectionsRuleOutACapability(t *testing.T) {
	tests := map[string]struct {
		rejectAt   int // number of the rejected dry run
		message    string
		want       model.Capabilities
		conclusive bool // no other VM is tried
	}{
		"invalid VM": {1, "spec.template.spec.domain.devices.disks[0].bootOrder already set for a different device.", allCapabilities, false},
		"tenant's value imitates the gate message": {
			2, `Unsupported value: "` + policyGateOff + `": supported values: "Reboot", "Terminate"`, allCapabilities, false,
		},
		"duplicate boot order": {
			3, "Boot order for spec.template.spec.domain.devices.disks[0].bootOrder already set for a different device.", allCapabilities, false,
		},
		"RebootPolicy gate disabled": {2, policyGateOff, model.Capabilities{EmptyTray: true}, true},
		"empty drive gate disabled":  {3, trayGateOff, model.Capabilities{RebootPolicy: true}, true},
		"release without empty drives": {
			3, "spec.template.spec.domain.devices.disks[1].Name 'kubevirt-redfish-cd' not found.", model.Capabilities{RebootPolicy: true}, true,
		},
	}
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			dryRuns, others := 0, 0
			server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
				if !strings.HasSuffix(r.URL.Path, "/node-0") {
					others += strings.Count(r.URL.Path, "/virtualmachines/")
					return http.StatusOK, admitted
				}
				if dryRuns++; dryRuns == tc.rejectAt {
					return http.StatusUnprocessableEntity, admissionRejection("spec.template.spec.domain.x", tc.message)
				}
				return http.StatusOK, admitted
			})
			c := newTestClient(t, server.URL, modeltest.Machine(model.Always, "running"))
			other := *modeltest.Machine(model.Halted, "ended").VM
			other.Key = model.Key{Namespace: "cp2", Name: "node-1"}
			c.Store.SetVM(other.Key, &other)
			caps, err := c.Capabilities(t.Context(), c.Store.Get(modeltest.Node0))
			require.NoError(t, err)
			require.Equal(t, withLogs(tc.want), caps)
			require.Equal(t, tc.conclusive, others == 0)
		})
	}
}

// The last result stays until a rejection names a feature gate.
func TestCapabilitiesSurviveInconclusiveDetection(t *testing.T) {
	response, now := admitted, modeltest.Noon
	code := http.StatusOK
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) { return code, response })
	c := newTestClient(t, server.URL, modeltest.Machine(model.Always, "running"))
	c.Now = func() time.Time { return now }
	caps := func() model.Capabilities {
		found, err := c.Capabilities(t.Context(), c.Store.Get(modeltest.Node0))
		require.NoError(t, err)
		return found
	}
	require.Equal(t, withLogs(allCapabilities), caps())
	code, response, now = http.StatusUnprocessableEntity, admissionRejection("spec.x", "invalid value"), now.Add(time.Hour)
	require.Equal(t, withLogs(allCapabilities), caps())
	code, response, now = http.StatusServiceUnavailable, apitest.StatusJSON(503, "", "down"), now.Add(time.Hour)
	require.Equal(t, withLogs(allCapabilities), caps())
	unrelated := &apierrors.StatusError{ErrStatus: metav1.Status{Reason: metav1.StatusReasonInvalid, Message: `Unsupported value: "feature gate"`}}
	require.False(t, c.CorrectCapabilities(unrelated))
	gate := &apierrors.StatusError{ErrStatus: metav1.Status{
		Reason: metav1.StatusReasonInvalid, Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Message: trayGateOff}}},
	}}
	require.True(t, c.CorrectCapabilities(gate))
	require.Equal(t, withLogs(model.Capabilities{RebootPolicy: true}), caps())
}

// withLogs adds what every cluster offers unless it is configured otherwise.
func withLogs(caps model.Capabilities) model.Capabilities {
	caps.ConsoleLog, caps.ReadLogs = true, true
	return caps
}
