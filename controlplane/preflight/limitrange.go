package preflight

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"
)

func (f *Facts) limitRange() (r Report) {
	if len(f.limitRanges) == 0 {
		return r.orPassed("The namespace has no LimitRange.")
	}
	r = f.lacks(sizing...)
	for _, l := range f.limitRanges {
		for _, item := range l.Spec.Limits {
			subjects := f.subjects(item.Type)
			for _, what := range slices.Sorted(maps.Keys(subjects)) {
				if broken := subjects[what].breaks(item); broken != nil {
					r = append(r, Failed.Because("LimitRange %s refuses %s: %s.", l.Name, what, few(broken)).WithFix("widen the LimitRange, or change the sizes in the spec"))
				}
			}
		}
	}
	return r.orPassed("Each LimitRange admits members, importers and disks.")
}

// subjects are what limits of a type apply to, by what users are told.
func (f *Facts) subjects(of corev1.LimitType) map[string]needs {
	subjects := map[string]needs{}
	switch of {
	case corev1.LimitTypeContainer:
		subjects["a member"], subjects["an importer"] = f.compute(), f.importer()
	case corev1.LimitTypePod:
		subjects["a member"], subjects["an importer"] = f.launcher(), f.importer()
	case corev1.LimitTypePersistentVolumeClaim:
		for _, d := range f.disks() {
			if d.missing > 0 {
				subjects["disk "+d.Name] = needs{requests: amounts{corev1.ResourceStorage: f.claimed(d)}}
			}
		}
	}
	return subjects
}

func (n needs) breaks(item corev1.LimitRangeItem) (broken []string) {
	least, most, defaults := amountsOf(item.Min), amountsOf(item.Max), amountsOf(item.Default)
	for _, name := range n.requests.names() {
		request, limit, ratio := n.requests[name], cmp.Or(n.limits[name], defaults[name]), item.MaxLimitRequestRatio[name]
		switch higher := (amounts{name: max(request, limit)}); {
		case request < least[name]:
			broken = append(broken, fmt.Sprintf("%s %s is below the minimum %s", name, n.requests.text(name), least.text(name)))
		case most[name] > 0 && higher[name] > most[name]:
			broken = append(broken, fmt.Sprintf("%s %s is above the maximum %s", name, higher.text(name), most.text(name)))
		case n.limits[name] == 0 && limit > 0 && request > limit:
			broken = append(broken, fmt.Sprintf("%s %s is above the default limit %s", name, n.requests.text(name), defaults.text(name)))
		case !ratio.IsZero() && (limit == 0 || float64(limit) > float64(request)*ratio.AsApproximateFloat64()):
			broken = append(broken, fmt.Sprintf("%s has no limit within %s times its request", name, &ratio))
		}
	}
	return broken
}
