package capacity

import (
	"testing"

	"github.com/stretchr/testify/require"
)

func TestDedicatedCPUsNeedEitherLabelOfTheCPUManager(t *testing.T) {
	pod := newPod(memberPod(memberOf("cp", 0), "", "", 1, 1))
	pod.needsCPUManager = true
	for label, want := range map[string]string{"kubevirt.io/cpumanager": "", "cpumanager": "", "other": "has no CPU manager"} {
		node := testNode("a", 4, 4)
		node.Labels[label] = "true"
		require.Equal(t, want, pod.Rejection(node), label)
	}
}
