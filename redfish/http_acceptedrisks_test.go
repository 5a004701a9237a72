package redfish_test

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var actionsWithRisks = map[string]string{
	node0 + "/Actions/ComputerSystem.Reset": `"ResetType":"ForceOff"`,
	bootImageURI:                            imageURL,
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
		for uri, parameters := range actionsWithRisks {
			f := newBackend()
			resp := serve(redfish.New(options(f)), post("operator", uri, "{"+parameters+`,"Oem":`+oem+"}"))
			require.Less(t, resp.Code, http.StatusMultipleChoices, resp.Body.String())
			require.Equal(t, want, f.machines[0].accepted, uri+" "+oem)
		}
	}
}

func TestAcceptedRisksMustBeAListOfStrings(t *testing.T) {
	for _, list := range []string{`"QuorumLoss"`, `true`, `[1]`, `{"QuorumLoss":true}`} {
		for uri, parameters := range actionsWithRisks {
			f := newBackend()
			resp := serve(redfish.New(options(f)), post("operator", uri, "{"+parameters+`,"Oem":{"KubeVirt":{"AcceptedRisks":`+list+"}}}"))
			require.Equal(t, http.StatusBadRequest, resp.Code, list)
			require.Contains(t, resp.Body.String(), "AcceptedRisks must be an array of strings")
			require.Empty(t, f.machines[0].records)
		}
	}
}
