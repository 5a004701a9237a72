package vmpolicy_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

func TestClaimVolumesCauseNoDriftAndLeaveMediaAlone(t *testing.T) {
	want, have := buildVM(t, "{}"), buildVM(t, "{}")
	medium := kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "iso"}}}
	have.Spec.Template.Spec.Volumes = append(have.Spec.Template.Spec.Volumes, medium)
	have, err := applyPatch(t, have, vmpolicy.Defaults{ClaimVolumes: true}.Patch(want, have))
	require.NoError(t, err)
	volumes := have.Spec.Template.Spec.Volumes
	require.Nil(t, volumes[0].DataVolume)
	require.Equal(t, vmpolicy.DiskClaims(want), vmpolicy.DiskClaims(have))
	require.Equal(t, medium, volumes[1])
	require.Empty(t, vmpolicy.Drift(want, have))
}

func TestDriftRecognizesANodeSelectorTermThatHarvesterHasExtended(t *testing.T) {
	const spec = `template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [
  {matchExpressions: [{key: %s, operator: Exists}]}]}}}}}`
	terms := func(vm *kubevirtv1.VirtualMachine) []corev1.NodeSelectorTerm {
		return vm.Spec.Template.Spec.Affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms
	}
	want, next := buildVM(t, fmt.Sprintf(spec, "fast")), buildVM(t, fmt.Sprintf(spec, "large"))
	have := want.DeepCopy()
	term := &terms(have)[0]
	term.MatchExpressions = append(term.MatchExpressions, corev1.NodeSelectorRequirement{Key: "network.harvesterhci.io/mgmt", Operator: "In", Values: []string{"true"}})
	require.Empty(t, vmpolicy.Drift(want, have))
	require.Equal(t, terms(next), terms(correctDrift(t, next, have)))
}
