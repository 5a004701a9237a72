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

// A dry run that fails because somebody changes the machine at that moment says nothing about KubeVirt, although the
// API server calls it invalid, too.
func TestAChangeDuringADryRunIsNotTakenForAMissingAbility(t *testing.T) {
	for overtake := 1; overtake <= 3; overtake++ {
		run := 0
		server := apitest.NewServer(t, func(_ *http.Request, _ string) (int, any) {
			if run++; run == overtake {
				return http.StatusUnprocessableEntity, apitest.Status(422, metav1.StatusReasonInvalid, "the server rejected our request due to an error in our request")
			}
			return http.StatusOK, `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},"spec":{"template":{"spec":{"domain":{"rebootPolicy":"Terminate"}}}}}`
		})
		c := clientOn(t, server.URL, modeltest.Machine(model.Always, "running"))
		caps, err := c.Capabilities(t.Context(), c.Store.Get(modeltest.Node0))
		require.NoError(t, err)
		require.Equal(t, model.Capabilities{RebootPolicy: true, EmptyTray: true}, caps, "overtaken at dry run %d", overtake)
	}
}

// refusal is what KubeVirt answers to a VM that it does not admit.
func refusal(field, message string) string {
	return `{"kind":"Status","apiVersion":"v1","status":"Failure","code":422,"reason":"Invalid","message":` + apitest.Quote(`admission webhook "v" denied the request: `+message) +
		`,"details":{"causes":[{"reason":"FieldValueInvalid","field":` + apitest.Quote(field) + `,"message":` + apitest.Quote(message) + `}]}}`
}

// Only KubeVirt's own words about a feature gate say that it cannot do something. A machine that is refused for
// another reason says nothing, whatever its tenant has written into it: another one is asked.
func TestAnOddMachineSaysNothingOfWhatKubeVirtCanDo(t *testing.T) {
	tests := map[string]struct {
		at      int // the dry run that is refused
		message string
		want    model.Capabilities
		knows   bool // nobody else is asked
	}{
		"it is invalid":                    {1, "spec.template.spec.domain.devices.disks[0].bootOrder already set for a different device.", model.Capabilities{RebootPolicy: true, EmptyTray: true}, false},
		"it has the policy of its tenant":  {2, `Unsupported value: "` + policyGateOff + `": supported values: "Reboot", "Terminate"`, model.Capabilities{RebootPolicy: true, EmptyTray: true}, false},
		"its order is taken":               {3, "Boot order for spec.template.spec.domain.devices.disks[0].bootOrder already set for a different device.", model.Capabilities{RebootPolicy: true, EmptyTray: true}, false},
		"the gate of the policy is closed": {2, policyGateOff, model.Capabilities{EmptyTray: true}, true},
		"the gate of trays is closed":      {3, trayGateOff, model.Capabilities{RebootPolicy: true}, true},
		"trays are not known yet":          {3, "spec.template.spec.domain.devices.disks[1].Name 'kubevirt-redfish-cd' not found.", model.Capabilities{RebootPolicy: true}, true},
	}
	const admitted = `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},"spec":{"template":{"spec":{"domain":{"rebootPolicy":"Terminate"}}}}}`
	for name, tc := range tests {
		t.Run(name, func(t *testing.T) {
			odd, others := 0, 0
			server := apitest.NewServer(t, func(r *http.Request, _ string) (int, any) {
				if !strings.HasSuffix(r.URL.Path, "/node-0") {
					others += strings.Count(r.URL.Path, "/virtualmachines/")
					return http.StatusOK, admitted
				}
				if odd++; odd == tc.at {
					return http.StatusUnprocessableEntity, refusal("spec.template.spec.domain.x", tc.message)
				}
				return http.StatusOK, admitted
			})
			c := clientOn(t, server.URL, modeltest.Machine(model.Always, "running"))
			other := *modeltest.Machine(model.Halted, "ended").VM
			other.Key = model.Key{Namespace: "cp2", Name: "node-1"}
			c.Store.SetVM(other.Key, &other)
			caps, err := c.Capabilities(t.Context(), c.Store.Get(modeltest.Node0))
			require.NoError(t, err)
			require.Equal(t, tc.want, caps)
			require.Equal(t, tc.knows, others == 0)
		})
	}
}

// When no machine says anything any more, what was found out before holds on; a refusal that says more is believed.
func TestWhatIsKnownIsKept(t *testing.T) {
	answer, now := `{"metadata":{"name":"node-0","namespace":"cp1","uid":"vm-1","resourceVersion":"11"},"spec":{"template":{"spec":{"domain":{"rebootPolicy":"Terminate"}}}}}`, modeltest.Noon
	code := http.StatusOK
	server := apitest.NewServer(t, func(*http.Request, string) (int, any) { return code, answer })
	c := clientOn(t, server.URL, modeltest.Machine(model.Always, "running"))
	c.Now = func() time.Time { return now }
	caps := func() model.Capabilities {
		found, err := c.Capabilities(t.Context(), c.Store.Get(modeltest.Node0))
		require.NoError(t, err)
		return found
	}
	require.Equal(t, model.Capabilities{RebootPolicy: true, EmptyTray: true}, caps())
	code, answer, now = http.StatusUnprocessableEntity, refusal("spec.x", "It is odd."), now.Add(time.Hour)
	require.Equal(t, model.Capabilities{RebootPolicy: true, EmptyTray: true}, caps())
	code, answer, now = http.StatusServiceUnavailable, apitest.Status(503, "", "down"), now.Add(time.Hour)
	require.Equal(t, model.Capabilities{RebootPolicy: true, EmptyTray: true}, caps())
	odd := &apierrors.StatusError{ErrStatus: metav1.Status{Reason: metav1.StatusReasonInvalid, Message: `Unsupported value: "feature gate"`}}
	require.False(t, c.CorrectCapabilities(odd))
	gate := &apierrors.StatusError{ErrStatus: metav1.Status{Reason: metav1.StatusReasonInvalid, Details: &metav1.StatusDetails{Causes: []metav1.StatusCause{{Message: trayGateOff}}}}}
	require.True(t, c.CorrectCapabilities(gate))
	require.Equal(t, model.Capabilities{RebootPolicy: true}, caps())
}
