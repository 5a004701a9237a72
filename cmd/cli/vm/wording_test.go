package vm

import (
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// rewriteResponses takes pairs of old and new texts. Call it before the first request.
func (s *testEnv) rewriteResponses(pairs ...string) {
	service := s.service
	s.service = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		response := httptest.NewRecorder()
		service.ServeHTTP(response, r)
		maps.Copy(w.Header(), response.Header())
		w.Header().Del("Content-Length")
		w.WriteHeader(response.Code)
		_, _ = strings.NewReplacer(pairs...).WriteString(w, response.Body.String())
	})
}

func TestPendingBootIsRecognizedWithoutItsCondition(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.rewriteResponses(`"Conditions"`, `"Hidden"`)
	s.beginSlowBoot(t)
	require.Contains(t, s.run(t, "list -n default"), "BootPending")
	require.Contains(t, s.run(t, "eject vm/prod-0"), "prod-0: cancelled the pending boot\n")
}

func TestPowerOnWaitsForAShutdownWithoutItsCondition(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.rewriteResponses(`"Conditions"`, `"Hidden"`)
	patch := fmt.Appendf(nil, `{"spec":{"template":{"metadata":{"annotations":{%q:"true"}}}}}`, guest.KeyIgnoreACPI)
	require.NoError(t, s.cluster.Patch(t.Context(), s.VMs[0].DeepCopy(), client.RawPatch(types.MergePatchType, patch)))
	require.Contains(t, s.run(t, "power on vm/prod-0"), "prod-0: On\n")
	s.sendAsScript(t, http.MethodPost, "/Actions/ComputerSystem.Reset", `{"ResetType":"GracefulShutdown"}`)
	const waiting = "waiting; the power state is On"
	require.Contains(t, s.runUntil(t.Context(), t, "power on vm/prod-0", waiting), waiting)
}

func TestUncheckedImageIsRecognizedInOtherWords(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.rewriteResponses("The image could not be checked", "No check")
	s.iso = "http://127.0.0.1:1/agent.iso"
	require.Contains(t, s.boot(t, "vm/prod-0 --dry-run"), "warning: No check")
}
