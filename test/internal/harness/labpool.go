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

// KubeVirtRelease returns the minor version that labs are built with. The lab's command reads the same variable.
func KubeVirtRelease() string { return cmp.Or(os.Getenv("LAB_KUBEVIRT"), "1.9") }

// LabIsRequested reports whether the environment selects a lab.
func LabIsRequested() bool {
	return os.Getenv(LabVariable) != "" || os.Getenv(LabKubeconfigVariable) != ""
}

func skipWithoutLab(t testing.TB) {
	t.Helper()
	if !LabIsRequested() {
		t.Skip("needs a real control plane: make test-full")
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

// idleLabs holds the labs that [ExclusiveLab] has started and no test uses.
var idleLabs struct {
	sync.Mutex
	labs []*Lab
}

// ExclusiveLab returns a lab that no other test uses until this one has cleaned up, so that it may drain nodes or change
// cluster-wide objects. It calls [ParallelOnLabs], and starts a lab if none is idle. So -parallel sets the number of labs.
func ExclusiveLab(t testing.TB) *Lab {
	t.Helper()
	ParallelOnLabs(t)
	if !canStartLabs() {
		return SharedLab(t)
	}
	lab := takeIdleLab()
	if lab == nil {
		var err error
		lab, err = openLab()
		require.NoError(t, err)
	}
	t.Cleanup(func() {
		if t.Failed() {
			t.Log("the test ran on the lab in", lab.State())
		}
		idleLabs.Lock()
		defer idleLabs.Unlock()
		idleLabs.labs = append(idleLabs.labs, lab)
	})
	return lab
}

// ParallelOnLabs runs the test beside others, unless they must take turns on the lab of LAB_KUBECONFIG. Call it in a test whose
// subtests call [ExclusiveLab].
func ParallelOnLabs(t testing.TB) {
	t.Helper()
	skipWithoutLab(t)
	if test, ok := t.(*testing.T); ok && canStartLabs() {
		test.Parallel()
	}
}

func canStartLabs() bool { return os.Getenv(LabKubeconfigVariable) == "" }

func takeIdleLab() *Lab {
	idleLabs.Lock()
	defer idleLabs.Unlock()
	if len(idleLabs.labs) == 0 {
		return nil
	}
	lab := idleLabs.labs[0]
	idleLabs.labs = idleLabs.labs[1:]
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
