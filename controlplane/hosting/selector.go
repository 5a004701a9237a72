package hosting

import (
	"maps"
	"slices"
	"strings"

	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
)

// A namespace can hold many control planes, each with a PDB, so no selector may be compared with every pod. Instead a PDB is
// indexed by the values that its selector requires, and a pod is looked up once for each shape of selector that is in use.
// Whatever else a selector requires is left out, so the result may have too many PDBs, but never too few.

// terms holds, by the key of a label, the values of which a selector requires one.
type terms map[string][]string

// shape is the sorted keys of some terms, each followed by a comma.
type shape string

// maxCombinations limits the index entries of a selector with several long lists of values.
const maxCombinations = 64

func termsOf(pdb *policyv1.PodDisruptionBudget) terms {
	all := terms{}
	if pdb.Spec.Selector == nil {
		return all
	}
	for key, value := range pdb.Spec.Selector.MatchLabels {
		all[key] = []string{value}
	}
	combinations := 1
	for _, e := range pdb.Spec.Selector.MatchExpressions {
		isUsable := e.Operator == metav1.LabelSelectorOpIn && all[e.Key] == nil
		isAffordable := combinations == 1 || len(e.Values) == 1 || combinations*len(e.Values) <= maxCombinations
		if isUsable && isAffordable {
			all[e.Key] = e.Values
			combinations *= len(e.Values)
		}
	}
	return all
}

func (t terms) shape() (s shape) {
	for _, key := range slices.Sorted(maps.Keys(t)) {
		s += shape(key) + ","
	}
	return s
}

// indexKeys returns a key for each combination of values.
func (t terms) indexKeys(namespace string) []string {
	all := []string{inNamespace(namespace, "")}
	for _, key := range slices.Sorted(maps.Keys(t)) {
		var longer []string
		for _, prefix := range all {
			for _, value := range t[key] {
				longer = append(longer, string(appendTerm([]byte(prefix), key, value)))
			}
		}
		all = longer
	}
	return all
}

func appendTerm(indexKey []byte, key, value string) []byte {
	indexKey = append(append(indexKey, key...), '=')
	return append(append(indexKey, value...), ',')
}

// appendTerms completes the key of the selectors of this shape that may match the labels. It returns nil if a label is missing.
func (s shape) appendTerms(indexKey []byte, set labels.Set) []byte {
	for rest := string(s); rest != ""; {
		var key string
		key, rest, _ = strings.Cut(rest, ",")
		value, found := set[key]
		if !found {
			return nil
		}
		indexKey = appendTerm(indexKey, key, value)
	}
	return indexKey
}

// keysToLookUp returns the index keys of all selectors that have one of the shapes and may match one of the sets.
func keysToLookUp(namespace string, shapes []string, sets []labels.Set) (keys []string) {
	prefix := append(make([]byte, 0, 256), inNamespace(namespace, "")...) // most keys are the same, so they share a buffer
	for _, s := range shapes {
		for _, set := range sets {
			key := shape(s).appendTerms(prefix, set)
			if key != nil && !slices.ContainsFunc(keys, func(known string) bool { return known == string(key) }) {
				keys = append(keys, string(key))
			}
		}
	}
	return keys
}
