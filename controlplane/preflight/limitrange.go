package preflight

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/quota"
)

func (f *Facts) checkLimitRanges() (r Report) {
	if len(f.limitRanges) == 0 {
		return r.orPassed("The namespace has no LimitRange.")
	}
	r = f.reportUnread(sizingKinds...)
	for _, l := range f.limitRanges {
		for _, item := range l.Spec.Limits {
			subjects := f.subjects(item.Type)
			for _, name := range slices.Sorted(maps.Keys(subjects)) {
				if found := subjects[name].violations(item); found != nil {
					r = append(r, Failed.Because("LimitRange %s rejects %s: %s.", l.Name, name, joinTruncated(found)).WithFix("widen the LimitRange, or change the sizes in the spec"))
				}
			}
		}
	}
	r = append(r, reportFrom(f.request().CheckLimitRanges(f.cluster.storage(), f.limitRanges))...)
	return r.orPassed("Each LimitRange admits members, importers and disks.")
}

// subjects returns the pods or containers that a limit type applies to, by display name.
func (f *Facts) subjects(limitType corev1.LimitType) map[string]resources {
	subjects := map[string]resources{}
	switch limitType {
	case corev1.LimitTypeContainer:
		subjects["a member"], subjects["an importer"] = f.compute(), f.importer()
	case corev1.LimitTypePod:
		subjects["a member"], subjects["an importer"] = f.launcher(), f.importer()
	}
	return subjects
}

func (n resources) violations(item corev1.LimitRangeItem) (found []string) {
	minimum, maximum, defaults := quota.Of(item.Min), quota.Of(item.Max), quota.Of(item.Default)
	for _, name := range n.requests.Names() {
		request, limit, ratio := n.requests[name], cmp.Or(n.limits[name], defaults[name]), item.MaxLimitRequestRatio[name]
		switch higher := (quota.Amounts{name: max(request, limit)}); {
		case request < minimum[name]:
			found = append(found, fmt.Sprintf("%s %s is below the minimum %s", name, n.requests.Format(name), minimum.Format(name)))
		case maximum[name] > 0 && higher[name] > maximum[name]:
			found = append(found, fmt.Sprintf("%s %s is above the maximum %s", name, higher.Format(name), maximum.Format(name)))
		case n.limits[name] == 0 && limit > 0 && request > limit:
			found = append(found, fmt.Sprintf("%s %s is above the default limit %s", name, n.requests.Format(name), defaults.Format(name)))
		case !ratio.IsZero() && (limit == 0 || float64(limit) > float64(request)*ratio.AsApproximateFloat64()):
			found = append(found, fmt.Sprintf("%s has no limit within %s times its request", name, &ratio))
		}
	}
	return found
}
