package preflight

import (
	"cmp"
	"fmt"
	"maps"
	"slices"

	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/capacity"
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
				if found := violations(subjects[name], item); found != nil {
					r = append(r, Failed.Because("LimitRange %s rejects %s: %s.", l.Name, name, joinTruncated(found)).WithFix("widen the LimitRange, or change the sizes in the spec"))
				}
			}
		}
	}
	r = append(r, f.checkClaimSizes()...)
	return r.orPassed("Each LimitRange admits members, importers and disks.")
}

// subjects returns the pods or containers that a limit type applies to, by display name.
func (f *Facts) subjects(limitType corev1.LimitType) map[string]capacity.Resources {
	subjects := map[string]capacity.Resources{}
	switch limitType {
	case corev1.LimitTypeContainer:
		subjects["a member"], subjects["an importer"] = f.launcher().Compute(), f.importer()
	case corev1.LimitTypePod:
		subjects["a member"], subjects["an importer"] = f.launcher().Resources(), f.importer()
	}
	return subjects
}

func violations(n capacity.Resources, item corev1.LimitRangeItem) (found []string) {
	minimum, maximum, defaults := capacity.AmountsOf(item.Min), capacity.AmountsOf(item.Max), capacity.AmountsOf(item.Default)
	for _, name := range n.Requests.Names() {
		request, limit, ratio := n.Requests[name], cmp.Or(n.Limits[name], defaults[name]), item.MaxLimitRequestRatio[name]
		switch higher := (capacity.Amounts{name: max(request, limit)}); {
		case request < minimum[name]:
			found = append(found, fmt.Sprintf("%s %s is below the minimum %s", name, n.Requests.Format(name), minimum.Format(name)))
		case maximum[name] > 0 && higher[name] > maximum[name]:
			found = append(found, fmt.Sprintf("%s %s is above the maximum %s", name, higher.Format(name), maximum.Format(name)))
		case n.Limits[name] == 0 && limit > 0 && request > limit:
			found = append(found, fmt.Sprintf("%s %s is above the default limit %s", name, n.Requests.Format(name), defaults.Format(name)))
		case !ratio.IsZero() && (limit == 0 || float64(limit) > float64(request)*ratio.AsApproximateFloat64()):
			found = append(found, fmt.Sprintf("%s has no limit within %s times its request", name, &ratio))
		}
	}
	return found
}

// checkClaimSizes returns a result for each LimitRange that rejects a new disk, or the volume for the ISO.
func (f *Facts) checkClaimSizes() (r Report) {
	storage := f.cluster.storage()
	for i := range f.limitRanges {
		l := &f.limitRanges[i]
		for _, disk := range f.newDisks() {
			if violation := sizeViolation(l, storage.Resolve(disk.Spec.Storage).Request); violation != "" {
				r = append(r, Failed.Because("LimitRange %s rejects the disk %s: %s.", l.Name, disk.Name, violation).
					WithFix("widen the LimitRange, or change the sizes in the spec"))
				break // the other members have the same disks
			}
		}
		if !f.needsISO() {
			continue
		}
		if violation := sizeViolation(l, storage.Resolve(f.isoVolume().Spec.Storage).Request); violation != "" {
			r = append(r, Failed.Because("LimitRange %s rejects the volume for the ISO: %s.", l.Name, violation).WithFix("widen the LimitRange"))
		}
	}
	return r
}

// sizeViolation returns "" if the LimitRange admits a claim of that many bytes.
func sizeViolation(l *corev1.LimitRange, bytes int64) string {
	size := capacity.Amounts{corev1.ResourceStorage: bytes}.Format(corev1.ResourceStorage)
	for _, item := range l.Spec.Limits {
		minimum, maximum := item.Min.Storage(), item.Max.Storage()
		switch {
		case item.Type != corev1.LimitTypePersistentVolumeClaim:
		case bytes < minimum.Value():
			return size + " is below the minimum " + minimum.String()
		case !maximum.IsZero() && bytes > maximum.Value():
			return size + " is above the maximum " + maximum.String()
		}
	}
	return ""
}
