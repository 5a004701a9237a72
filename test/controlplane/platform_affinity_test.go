package controlplane

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/platform"
)

func inPools(pools ...string) string {
	var terms []string
	for _, pool := range pools {
		terms = append(terms, poolTerm(pool))
	}
	return inTemplate("affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [" + strings.Join(terms, ", ") + "]}}}")
}

func poolTerm(pool string) string {
	return "{matchExpressions: [{key: " + pool + ", operator: Exists}]}"
}

// waitNodeTerms waits until the spec is rolled out, and the keys of each member's required node terms are these.
func (p plane) waitNodeTerms(want ...string) {
	p.Helper()
	p.eventually(fmt.Sprint("the members have the terms ", want), func() bool {
		for i := range 3 {
			var terms []string
			affinity := p.vm(fmt.Sprint(p.name, "-", i)).Spec.Template.Spec.Affinity
			for _, term := range affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms {
				var keys []string
				for _, requirement := range term.MatchExpressions {
					keys = append(keys, requirement.Key)
				}
				terms = append(terms, strings.Join(keys, " "))
			}
			if !slices.Equal(terms, want) {
				return false
			}
		}
		return true
	})
	p.waitCondition(v1alpha1.Progressing, "False", v1alpha1.ReasonUpToDate)
	p.waitHealthy()
}

func TestMembersOnHarvesterHaveOnlyTheNodeTermsOfTheSpec(t *testing.T) {
	const cpuManager = kubevirtv1.CPUManager
	e := newEnv(t)
	platform.Named("harvester-1.10").Apply(t, e.client, e.namespace)
	for _, node := range hosts {
		e.patch(e.node(node), "metadata: {labels: {%s: 'true', etcd: '', fast: '', large: ''}}", cpuManager)
		t.Cleanup(func() {
			e.patch(e.node(node), "metadata: {labels: {%s: null, etcd: null, fast: null, large: null}}", cpuManager)
		})
	}
	p := e.createHealthyPlane("cp", "{dedicatedCPUs: true, terminationGracePeriodSeconds: 1}", inPools("etcd"))
	p.waitNodeTerms("etcd " + cpuManager)

	t.Log("the copies that 0.7.0 has left go without a restart")
	before := e.vmi("cp-0").UID
	var copies []string
	for _, pool := range []string{"old", "old", "etcd"} {
		const terms = "/spec/template/spec/affinity/nodeAffinity/requiredDuringSchedulingIgnoredDuringExecution/nodeSelectorTerms/-"
		copies = append(copies, "{op: add, path: "+terms+", value: "+poolTerm(pool)+"}")
	}
	require.NoError(t, e.client.Patch(e.ctx(), e.vm("cp-0"), client.RawPatch(types.JSONPatchType, e.json("["+strings.Join(copies, ", ")+"]"))))
	p.waitNodeTerms("etcd " + cpuManager)
	require.Equal(t, before, e.vmi("cp-0").UID)

	p.patchSpec(inPools("fast", "large"))
	p.waitNodeTerms("fast "+cpuManager, "large "+cpuManager)
	p.patchSpec(inTemplate("affinity: null"))
	p.waitNodeTerms(cpuManager)
}
