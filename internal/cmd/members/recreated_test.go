package members

import (
	"net/http"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// recreate gives the name plain to a new VM, which the service shows as part of the control plane generation.
func (s *testEnv) recreate(t *testing.T, generation string) {
	t.Helper()
	labels := map[string]string{"redfish-enabled": "true", "vcp-cluster": generation}
	vm := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: "plain", Labels: labels}, Spec: s.vms[0].Spec}
	_ = s.cluster.Delete(t.Context(), vm) // the first has no predecessor
	poll.Until(t, func() bool { return s.cluster.Create(t.Context(), vm.DeepCopy()) == nil }, testwait.Timeout, pollInterval)
	s.awaitSystem(t, vm.Name, func(r resource) bool { return r.Oem.KubeVirt.ControlPlane == generation })
}

func TestACommandFailsIfItsVMIsRecreated(t *testing.T) {
	for name, c := range map[string]struct {
		line string
		// status answers the first change, during which the VM is recreated.
		status     int
		isReleased bool
	}{
		"repeated reset":  {"power on vm/plain", http.StatusServiceUnavailable, false},
		"repeated eject":  {"eject vm/plain", http.StatusServiceUnavailable, false},
		"wait":            {"power off vm/plain --all", http.StatusNoContent, false},
		"released server": {"eject vm/plain", http.StatusServiceUnavailable, true},
	} {
		t.Run(name, func(t *testing.T) {
			var s *testEnv
			var isRecreated atomic.Bool
			s = newTestEnv(t, func(r *http.Request) int {
				if !isWrite(r) || isRecreated.Swap(true) {
					return 0
				}
				s.recreate(t, "second")
				return c.status
			})
			s.isReleased.Store(c.isReleased)
			s.recreate(t, "first")
			require.Regexp(t, "plain: failed: .*another VM of that name", s.run(t, c.line))
			require.EqualValues(t, 1, s.writes.Load())
		})
	}
}
