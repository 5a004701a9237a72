package kubeapi

import (
	"net/http"
	"net/http/httptest"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
)

func TestAnyRequestThatMayWriteIsNotedEvenIfItFails(t *testing.T) {
	vm := VMPath("cp1") + "/a"
	notFound := http.NewFileTransportFS(fstest.MapFS{})
	for name, c := range map[string]struct {
		method, path string
		writes       bool
	}{
		"a read":                   {http.MethodGet, vm, false},
		"a dry run":                {http.MethodPatch, vm + "?dryRun=All", false},
		"an access review":         {http.MethodPost, "/apis/authorization.k8s.io/v1/subjectaccessreviews", false},
		"a patch":                  {http.MethodPatch, vm, true},
		"a subresource":            {http.MethodPut, vm + "/stop", true},
		"a creation":               {http.MethodPost, PodPath("cp1"), true},
		"a deletion":               {http.MethodDelete, PodPath("cp1") + "/a", true},
		"a VM named like a review": {http.MethodPatch, VMPath("cp1") + "/subjectaccessreviews", true},
	} {
		t.Run(name, func(t *testing.T) {
			ctx, writes := audit.TrackWrites(t.Context())
			response, err := NoteWrites(notFound).RoundTrip(httptest.NewRequestWithContext(ctx, c.method, c.path, nil))
			require.NoError(t, err)
			require.NoError(t, response.Body.Close())
			require.Equal(t, c.writes, !writes.None())
		})
	}
}
