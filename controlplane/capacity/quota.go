package capacity

import (
	"fmt"
	"maps"
	"math"
	"slices"
	"strconv"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/resource"
)

const mebibyte, gibibyte = 1 << 20, 1 << 30

// overheadPercent is the room that CDI reserves by default when it creates a disk as a file.
const overheadPercent = 6

// Amounts holds resource quantities as millicores, bytes or counts.
type Amounts map[corev1.ResourceName]int64

// AmountsOf converts a list.
func AmountsOf(list corev1.ResourceList) Amounts {
	a := Amounts{}
	for name, q := range list {
		if a[name] = q.Value(); isCPU(name) {
			a[name] = q.MilliValue()
		}
	}
	return a
}

func isCPU(name corev1.ResourceName) bool {
	return name == corev1.ResourceCPU || name == corev1.ResourceRequestsCPU || name == corev1.ResourceLimitsCPU
}

// Plus returns a + times × b in a new map.
func (a Amounts) Plus(times int, b Amounts) Amounts {
	sum := Amounts{}
	maps.Copy(sum, a)
	for name, n := range b {
		sum[name] += int64(times) * n
	}
	return sum
}

// Names returns the resources in order.
func (a Amounts) Names() []corev1.ResourceName { return slices.Sorted(maps.Keys(a)) }

// Format renders one amount, clamped at 0.
func (a Amounts) Format(name corev1.ResourceName) string {
	switch n := max(a[name], 0); {
	case isCPU(name):
		return resource.NewMilliQuantity(n, resource.DecimalSI).String()
	case n >= gibibyte:
		return fmt.Sprintf("%gGi", math.Round(float64(n)/gibibyte*100)/100)
	case n >= mebibyte:
		return fmt.Sprintf("%dMi", n/mebibyte)
	default:
		return strconv.FormatInt(n, 10)
	}
}

// Shortfalls describes each amount that exceeds free.
func (a Amounts) Shortfalls(free Amounts) (texts []string) {
	for _, name := range a.Names() {
		if a[name] > max(free[name], 0) {
			texts = append(texts, fmt.Sprintf("%s (%s free, %s needed)", name, free.Format(name), a.Format(name)))
		}
	}
	return texts
}

// QuotaLacks describes the part of needed that does not fit into the quota, once freed has been released.
func QuotaLacks(q *corev1.ResourceQuota, needed, freed Amounts) []string {
	limited := Amounts{}
	for name := range q.Spec.Hard {
		limited[name] = needed[name]
	}
	return limited.Shortfalls(AmountsOf(q.Spec.Hard).Plus(-1, AmountsOf(q.Status.Used)).Plus(1, freed))
}

// IsScopedQuota reports whether the quota counts only some of a namespace's objects.
func IsScopedQuota(q *corev1.ResourceQuota) bool {
	return len(q.Spec.Scopes) > 0 || q.Spec.ScopeSelector != nil
}

// ClaimUsage returns the usage of a PersistentVolumeClaim. class may be "".
func ClaimUsage(class string, bytes int64) Amounts {
	usage := Amounts{corev1.ResourcePersistentVolumeClaims: 1, "count/persistentvolumeclaims": 1, corev1.ResourceRequestsStorage: bytes}
	if class != "" {
		prefix := corev1.ResourceName(class + ".storageclass.storage.k8s.io/")
		usage[prefix+corev1.ResourcePersistentVolumeClaims], usage[prefix+corev1.ResourceRequestsStorage] = 1, bytes
	}
	return usage
}

// StorageRequest returns the storage request for a disk of that size. It is for callers that do not know CDI's
// configuration, and assumes the default overhead. mode may be nil.
func StorageRequest(size *resource.Quantity, mode *corev1.PersistentVolumeMode) resource.Quantity {
	if mode != nil && *mode == corev1.PersistentVolumeBlock {
		return *size
	}
	mebibytes := size.Value() / mebibyte * (100 + overheadPercent) / 100
	return *resource.NewQuantity(mebibytes*mebibyte, resource.BinarySI)
}
