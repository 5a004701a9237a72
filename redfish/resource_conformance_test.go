package redfish_test

import (
	"net/http"
	"net/http/httptest"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/conformance"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func TestEveryResourceConforms(t *testing.T) {
	schemas := conformance.FromEnv(t)
	for _, name := range tier.Size([]string{"admin", "nobody"}, []string{"admin", "operator", "reader", "nobody"}) {
		t.Run(name, func(t *testing.T) {
			server := httptest.NewServer(redfish.New(options(newBackend())))
			defer server.Close()
			r := request(http.MethodGet, "/", name, "")
			report, err := conformance.Crawl(t.Context(), conformance.Client{Base: server.URL, Header: r.Header}, "/redfish/v1/", conformance.Options{Schemas: schemas})
			require.NoError(t, err)
			require.Empty(t, report.Unexpected())
			t.Logf("%d resources", len(report.Types))
		})
	}
}
