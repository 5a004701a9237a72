package redfish_test

import (
	"context"
	"encoding/json"
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
)

// requestWithRisks is a request that takes a list of accepted risks.
type requestWithRisks struct{ method, uri, members string }

var requestsWithRisks = []requestWithRisks{
	{http.MethodPost, node0 + reset, `"ResetType":"ForceOff"`},
	{http.MethodPost, bootImageURI, imageURL},
	{http.MethodPost, node0 + "/VirtualMedia/Cd" + insertMedia, imageURL},
	{http.MethodPost, node0 + "/VirtualMedia/Cd/Actions/VirtualMedia.EjectMedia", `"MediaType":"CD"`},
	{http.MethodPatch, node0 + "/VirtualMedia/Cd", imageURL},
	{http.MethodPatch, node0 + "/VirtualMedia/Cd", `"Image":null`},
	{http.MethodPatch, node0, `"Boot":{"BootSourceOverrideTarget":"Cd"}`},
}

func (r requestWithRisks) send(f *fakeBackend, oem string) *httptest.ResponseRecorder {
	return serve(redfish.New(options(f)), request(r.method, r.uri, "operator", "{"+r.members+`,"Oem":`+oem+"}"))
}

func TestAcceptedRisksReachTheBackend(t *testing.T) {
	for oem, want := range map[string]risk.Accepted{
		`null`:     nil,
		`"vendor"`: nil,
		`{"Other":{"AcceptedRisks":["QuorumLoss"]}}`:                                                 nil,
		`{"KubeVirt":{"AcceptedRisks":null}}`:                                                        nil,
		`{"KubeVirt":{"AcceptedRisks":[]}}`:                                                          {},
		`{"KubeVirt":{"AcceptedRisks":["quorumloss"]}}`:                                              {},
		`{"Other":1,"KubeVirt":{"AcceptedRisks":["QuorumLoss","Later","DiskDeleted","QuorumLoss"]}}`: {risk.DiskDeleted, risk.QuorumLoss},
	} {
		for _, r := range requestsWithRisks {
			f := newBackend()
			resp := r.send(f, oem)
			require.Less(t, resp.Code, http.StatusMultipleChoices, resp.Body.String())
			require.Equal(t, want, f.machines[0].accepted, r.uri+" "+oem)
		}
	}
}

func TestAcceptedRisksMustBeAListOfStrings(t *testing.T) {
	for _, list := range []string{`"QuorumLoss"`, `true`, `[1]`, `{"QuorumLoss":true}`} {
		for _, r := range requestsWithRisks {
			f := newBackend()
			resp := r.send(f, `{"KubeVirt":{"AcceptedRisks":`+list+"}}")
			require.Equal(t, http.StatusBadRequest, resp.Code, list)
			require.Contains(t, resp.Body.String(), "AcceptedRisks must be an array of strings")
			require.Empty(t, f.machines[0].records)
		}
	}
}

// Ignoring it would turn the check off.
func TestMisspelledOrMisplacedListOfRisksIsRejected(t *testing.T) {
	for _, oem := range []string{
		`{"KubeVirt":{"AcceptedRisk":[]}}`, `{"KubeVirt":{"acceptedRisks":[]}}`, `{"Kubevirt":{"AcceptedRisks":[]}}`,
		`{"AcceptedRisks":[]}`, `{},"AcceptedRisks":[]`, `{},"oem":{"KubeVirt":{"AcceptedRisks":[]}}`,
	} {
		for _, r := range requestsWithRisks {
			f := newBackend()
			resp := r.send(f, oem)
			require.Equal(t, http.StatusBadRequest, resp.Code, r.uri+" "+oem)
			require.Contains(t, resp.Body.String(), "Oem", r.uri+" "+oem)
			require.Empty(t, f.machines[0].records)
		}
	}
}

func TestAcceptedRisksAreNoPropertyOfAPatchAndAreAudited(t *testing.T) {
	for _, r := range requestsWithRisks {
		f := newBackend()
		resp := r.send(f, `{"KubeVirt":{"AcceptedRisks":["DataOverwritten"]}}`)
		require.NotContains(t, resp.Body.String(), "ExtendedInfo", r.uri)
		entries, err := json.Marshal(f.machines[0].entries)
		require.NoError(t, err)
		require.Contains(t, string(entries), "DataOverwritten", r.uri)
	}
}

func TestRefusalListsTheUnacceptedRisks(t *testing.T) {
	unaccepted := []risk.Risk{risk.New(risk.DataOverwritten, "It has data.", "")}
	refusal := &redfish.Refusal{Kind: redfish.ErrConsent, Reason: "It has data.", Remedy: remedy.AcceptRisks, Risks: unaccepted}
	for _, r := range requestsWithRisks {
		f := newBackend()
		f.machines[0].writeErr = refusal
		f.machines[0].reset = func(context.Context, redfish.ResetType) (redfish.TaskID, error) { return "", refusal }
		resp := r.send(f, `{"KubeVirt":{"AcceptedRisks":[]}}`)
		require.Equal(t, http.StatusConflict, resp.Code, r.uri)
		require.NotContains(t, resp.Body.String(), "ResourceInUse")
		require.NotContains(t, resp.Body.String(), "ActionParameterValueConflict")
		got := refusalIn(t, resp.Body.Bytes()).Oem.KubeVirt
		require.Equal(t, "It has data.", got.Detail)
		require.Equal(t, remedy.AcceptRisks, got.RemedyID)
		require.Equal(t, unaccepted, got.Risks)
		t.Run("conforms", func(t *testing.T) { require.NoError(t, conformance.FromEnv(t).ErrorBody(resp.Body.Bytes())) })
	}
}
