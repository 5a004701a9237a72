package parallel

import (
	"fmt"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
)

func TestEachOverlapsUpToTheLimitAndReturnsTheErrorOfTheFirstItem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var done atomic.Int32
		started := time.Now()
		err := Each(make([]struct{}, Limit+1), func(i int, _ struct{}) error {
			if i == 0 {
				time.Sleep(time.Millisecond) // it fails later than the second
			}
			time.Sleep(time.Second)
			done.Add(1)
			return fmt.Errorf("item %d", i)
		})
		require.EqualError(t, err, "item 0")
		require.EqualValues(t, Limit+1, done.Load())
		require.Equal(t, 2*time.Second, time.Since(started))
	})
}
