package model

import (
	"math"
	"testing"

	"github.com/stretchr/testify/require"
)

// The user's numbers stay, and none is made that does not exist.
func TestBootOrdersGrow(t *testing.T) {
	const last = math.MaxInt64
	for name, tc := range map[string]struct{ base, want []int64 }{
		"the user's":            {[]int64{3, 1 << 40}, []int64{3, 1 << 40}},
		"ours behind":           {[]int64{3, 7, 0}, []int64{3, 7, 8}},
		"ours in front":         {[]int64{0, 1, 7}, []int64{1, 2, 7}},
		"the last there is":     {[]int64{3, last}, []int64{3, last}},
		"ours behind the last":  {[]int64{3, last, 0}, []int64{1, 2, 3}},
		"two that are the last": {[]int64{last, last}, []int64{1, 2}},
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
