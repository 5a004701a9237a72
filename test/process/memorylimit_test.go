package process

import (
	"testing"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestServerKnowsItsContainersMemoryLimitUnlessTheUserSetsOne(t *testing.T) {
	t.Parallel()
	c := startCluster(t, configYAML("password-A"))
	for variable, want := range map[string]string{"GOMEMLIMIT=": "8e+08", "GOMEMLIMIT=900000000": "9e+08"} {
		s := harness.Product(t).ListenWithMemoryLimit(t, 1e9, []string{variable}, "serve", "--config", c.config, "--kubeconfig", c.kubeconfig)
		s.WaitReady(t)
		waitForMetric(t, s, "\ngo_gc_gomemlimit_bytes "+want)
	}
}
