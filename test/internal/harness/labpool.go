package harness

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"os"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
)

// LAB_KUBECONFIG selects a running lab. Otherwise, setting LAB starts labs, with an older KubeVirt's feature gates if
// LAB_GATES is off. With neither, tests that need a lab are skipped.
const (
	LabVariable           = "LAB"
	LabKubeconfigVariable = "LAB_KUBECONFIG"
	labGatesVariable      = "LAB_GATES"
)

// Of the four nodes, only VMs that tolerate SpareTaint run on SpareNode.
const (
	SpareNode  = "node-4"
	SpareTaint = "e2e-spare"
)

// LabIsRequested reports whether the environment selects a lab.
func LabIsRequested() bool {
	return os.Getenv(LabVariable) != "" || os.Getenv(LabKubeconfigVariable) != ""
}

func skipWithoutLab(t testing.TB) {
	t.Helper()
	if !LabIsRequested() {
		t.Skip("needs a real control plane: make test-lab")
	}
	disableTestCache()
}

// OpenSharedLab is [SharedLab] for TestMain, which must ask [LabIsRequested] first.
var OpenSharedLab = sync.OnceValues(openLab)

// SharedLab returns the lab that all tests of the package share.
func SharedLab(t testing.TB) *Lab {
	t.Helper()
	skipWithoutLab(t)
	lab, err := OpenSharedLab()
	require.NoError(t, err)
	return lab
}

func openLab() (lab *Lab, err error) {
	if kubeconfig := os.Getenv(LabKubeconfigVariable); kubeconfig != "" {
		lab, err = ConnectLab(kubeconfig)
	} else {
		lab, err = StartLab("--nodes", "4", "--gates", cmp.Or(os.Getenv(labGatesVariable), "on"))
	}
	if err != nil {
		return nil, err
	}
	return lab, lab.taintSpareNode()
}

var strategicMerge = http.Header{"Content-Type": {"application/strategic-merge-patch+json"}}

// taintSpareNode does nothing on a smaller lab.
func (l *Lab) taintSpareNode() error {
	const patch = `{"spec": {"taints": [{"key": "` + SpareTaint + `", "effect": "NoSchedule"}]}}`
	r, err := l.api.With(strategicMerge).Send(context.Background(), "PATCH /api/v1/nodes/"+SpareNode, Raw(patch))
	if err != nil || r.Status == http.StatusOK || r.Status == http.StatusNotFound {
		return err
	}
	return fmt.Errorf("failed to taint %s: %s", SpareNode, r.Text)
}
