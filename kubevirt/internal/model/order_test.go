package model

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
)

// The user's boot orders are kept where possible. 0 stands for the virtual CD.
func TestBootOrdersIncreaseWithoutOverflow(t *testing.T) {
	const last = math.MaxInt64
	for name, tc := range map[string]struct{ base, want []int64 }{
		"user's devices only":  {[]int64{3, 1 << 40}, []int64{3, 1 << 40}},
		"CD last":              {[]int64{3, 7, 0}, []int64{3, 7, 8}},
		"CD first":             {[]int64{0, 1, 7}, []int64{1, 2, 7}},
		"maximum order":        {[]int64{3, last}, []int64{3, last}},
		"CD after the maximum": {[]int64{3, last, 0}, []int64{1, 2, 3}},
		"maximum twice":        {[]int64{last, last}, []int64{1, 2}},
	} {
		t.Run(name, func(t *testing.T) {
			var l BootDevices
			for _, base := range tc.base {
				l = append(l, &BootDevice{UserOrder: base})
			}
			require.Equal(t, tc.want, l.IncreasingOrders())
		})
	}
}

func TestKeysSortByNamespaceThenName(t *testing.T) {
	keys := []Key{{"b", "a"}, {"a", "b"}, {"a", "a"}, {"a-b", "a"}}
	slices.SortFunc(keys, Key.Compare)
	require.Equal(t, []Key{{"a", "a"}, {"a", "b"}, {"a-b", "a"}, {"b", "a"}}, keys)
}
