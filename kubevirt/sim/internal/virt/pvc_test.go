package virt

import (
	"testing"

	"github.com/stretchr/testify/require"
)

// The values are in MiB: a volume's size, and the smaller free space of a new XFS and a new ext4 on it.
func TestFreeSpaceIsCloseToRealFileSystems(t *testing.T) {
	for size, measured := range map[float64]int64{335: 252, 441: 352, 759: 657, 1077: 955, 1395: 1251, 2137: 1910, 8497: 7807} {
		require.InEpsilon(t, measured<<20, freeSpace(size*(1<<20)), 0.03, "%v MiB", size)
	}
}
