package e2e

import (
	"os"
	"testing"

	"github.com/go-logr/logr"
	"k8s.io/klog/v2"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestMain(m *testing.M) {
	klog.SetLogger(logr.Discard()) // client-go logs every watch that ends with its test, which buries failures
	os.Exit(RunWithLab(m))
}

// forBothRoles runs test under the shipped and the legacy ClusterRole.
func forBothRoles(t *testing.T, test func(*testing.T, *Space)) {
	t.Parallel()
	for _, role := range []ClusterRole{ShippedRole, LegacyRole} {
		t.Run(string(role), func(t *testing.T) {
			t.Parallel()
			test(t, NewSpace(t, role))
		})
	}
}

func TestLabGofishReadsAndPowerCycles(t *testing.T) {
	forBothRoles(t, func(t *testing.T, s *Space) {
		id := s.createVM(t, "node-0", vmSpec{})
		p := s.Serve(t)
		harness.Eventually(t, func() bool { return p.Do(t, Admin, "GET", "/redfish/v1/Systems/"+id, nil).Status == 200 }, "the system exists")
		gofishReadsAndPowerCycles(t, p, id)
	})
}
