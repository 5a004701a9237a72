package e2e

import (
	"net/http"
	"net/url"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

func TestOtherModulesCanRunAndReachTheProgram(t *testing.T) {
	tier.Full(t, "starts a subprocess")
	t.Parallel()
	require.Zero(t, Run(t, nil, "version").Exit(t))
	require.Zero(t, Endpoint{URL: "https://" + FreeAddress(t)}.Status(t, "/", "", ""))

	process, endpoint := Serving(t, nil, "--simulate", "--admin-password-file", harness.File(t, Password))
	require.Equal(t, http.StatusUnauthorized, endpoint.Status(t, "/Systems", "", ""))
	require.Equal(t, http.StatusOK, endpoint.Status(t, "/Systems", Admin, Password))
	status, text := endpoint.Do(t, url.UserPassword(string(Admin), Password), "PATCH /Systems/cp1.node-1", `{"AssetTag": "tagged"}`)
	require.Equal(t, http.StatusOK, status, text)
	require.Contains(t, text, "tagged")
	require.Zero(t, process.Terminate(t))
}

func TestLabOtherModulesCanReachTheLabAndBuildARelease(t *testing.T) {
	t.Parallel()
	require.FileExists(t, LabKubeconfig(t))
	programs, err := LabPrograms()
	require.NoError(t, err)
	require.FileExists(t, filepath.Join(programs, "kubectl"))
	source, program := BuildRelease(t, "cec4f179")
	require.FileExists(t, filepath.Join(source, "go.mod"))
	require.FileExists(t, program)
}
