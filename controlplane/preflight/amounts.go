package preflight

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

// amounts holds resource quantities as millicores, bytes or counts.
type amounts map[corev1.ResourceName]int64

func amountsOf(list corev1.ResourceList) amounts {
	a := amounts{}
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

// plus returns a + times × b in a new map.
func (a amounts) plus(times int, b amounts) amounts {
	sum := amounts{}
	maps.Copy(sum, a)
	for name, n := range b {
		sum[name] += int64(times) * n
	}
	return sum
}

func (a amounts) names() []corev1.ResourceName { return slices.Sorted(maps.Keys(a)) }

// format renders one amount, clamped at 0.
func (a amounts) format(name corev1.ResourceName) string {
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

// shortfalls describes each amount that exceeds free.
func (a amounts) shortfalls(free amounts) (texts []string) {
	for _, name := range a.names() {
		if a[name] > max(free[name], 0) {
			texts = append(texts, fmt.Sprintf("%s (%s free, %s needed)", name, free.format(name), a.format(name)))
		}
	}
	return texts
}
