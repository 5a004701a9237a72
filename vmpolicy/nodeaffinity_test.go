package vmpolicy_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// In these tests, a node term is written as the keys of its requirements, and M stands for the CPU manager's label.

func specWithTerms(terms ...string) string {
	if len(terms) == 0 {
		return "dedicatedCPUs: true"
	}
	var items []string
	for _, term := range terms {
		keys := strings.Fields(strings.ReplaceAll(term, "M", kubevirtv1.CPUManager))
		items = append(items, "{matchExpressions: [{operator: Exists, key: "+strings.Join(keys, "}, {operator: Exists, key: ")+"}]}")
	}
	return "{dedicatedCPUs: true, template: {spec: {affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: " +
		"{nodeSelectorTerms: [" + strings.Join(items, ", ") + "]}}}}}}"
}

func termsOf(affinity *corev1.Affinity) (terms []string) {
	if affinity.NodeAffinity == nil {
		return nil
	}
	for _, term := range affinity.NodeAffinity.RequiredDuringSchedulingIgnoredDuringExecution.NodeSelectorTerms {
		var keys []string
		for _, requirement := range term.MatchExpressions {
			keys = append(keys, strings.ReplaceAll(requirement.Key, kubevirtv1.CPUManager, "M"))
		}
		terms = append(terms, strings.Join(keys, " "))
	}
	return terms
}

func TestPatchOfNodeTermsKeepsTheNumberOfHarvestersRequirements(t *testing.T) {
	type terms = []string
	for name, c := range map[string]struct{ applied, have, spec, want terms }{
		"no change":                {terms{"a"}, terms{"a M"}, terms{"a"}, terms{"a M"}},
		"the label before 1.9":     {terms{"a"}, terms{"a cpumanager M"}, terms{"a"}, terms{"a cpumanager M"}},
		"another term":             {terms{"a"}, terms{"a M"}, terms{"b"}, terms{"b M"}},
		"one more term":            {terms{"a"}, terms{"a M"}, terms{"a", "b"}, terms{"a M", "b"}},
		"one term less":            {terms{"a", "b"}, terms{"a M", "b M"}, terms{"b"}, terms{"b M M"}},
		"no term":                  {terms{"a"}, terms{"a M"}, nil, terms{"M"}},
		"copies":                   {terms{"a"}, terms{"a M", "a M", "a M"}, terms{"a"}, terms{"a M M M"}},
		"copies of an old term":    {terms{"b"}, terms{"a M", "a M", "b M", "b M"}, terms{"b"}, terms{"b M M M M"}},
		"copies of a removed term": {nil, terms{"a M", "a M"}, nil, terms{"M M"}},
		"a user's term stays":      {terms{"a"}, terms{"a M", "a M", "own M"}, terms{"a"}, terms{"a M M M", "own"}},
		"adopted by 0.7.0":         {terms{"a M"}, terms{"a M"}, terms{"b"}, terms{"b M"}},
	} {
		t.Run(name, func(t *testing.T) {
			have := buildVM(t, specWithTerms(c.applied...))
			have.Spec.Template.Spec.Affinity = buildVM(t, specWithTerms(c.have...)).Spec.Template.Spec.Affinity
			want := buildVM(t, specWithTerms(c.spec...))
			patched, err := applyPatch(t, have, vmpolicy.ForHarvester(have, vmpolicy.Drift(want, have)))
			require.NoError(t, err)
			require.Equal(t, c.want, termsOf(patched.Spec.Template.Spec.Affinity))
			require.Equal(t, have.Spec.Template.Spec.Affinity.PodAntiAffinity, patched.Spec.Template.Spec.Affinity.PodAntiAffinity)
			require.Empty(t, vmpolicy.Drift(want, patched))
		})
	}
}

func TestHarvestersRequirementsAreNeitherAdoptedNorSentInANewVM(t *testing.T) {
	spec := specWithTerms("a M network.harvesterhci.io/mgmt", "M")
	require.Equal(t, []string{"a"}, termsOf(vmpolicy.AdoptedTemplate(buildVM(t, spec)).Spec.Affinity))

	shared := buildVM(t, strings.Replace(specWithTerms("a M"), "true", "false", 1))
	require.Equal(t, []string{"a M"}, termsOf(vmpolicy.AdoptedTemplate(shared).Spec.Affinity), "only its user can have added that")

	vm, err := vmpolicy.Machine(newPlane(t, specWithTerms("a M")), 0, vmpolicy.Capabilities{Harvester: true})
	require.NoError(t, err)
	require.Equal(t, []string{"a"}, termsOf(vm.Spec.Template.Spec.Affinity))
}
