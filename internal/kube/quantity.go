package kube

import (
	"math"
	"regexp"

	"k8s.io/apimachinery/pkg/api/resource"
)

// hugeExponent matches a quantity that apimachinery could take hours to parse or compare.
var hugeExponent = regexp.MustCompile(`[eE][-+]?0*[1-9][0-9]{3}`)

// ParseQuantity is [resource.ParseQuantity], but rejects exponents of 1,000 and more. It caps the result at the largest int64,
// because a quantity's Value overflows beyond that.
func ParseQuantity(text string) (resource.Quantity, error) {
	if hugeExponent.MatchString(text) {
		return resource.Quantity{}, resource.ErrSuffix
	}
	parsed, err := resource.ParseQuantity(text)
	if parsed.CmpInt64(math.MaxInt64) > 0 {
		parsed.Set(math.MaxInt64)
	}
	return parsed, err
}
