package vm

import (
	"context"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// pollMany waits for VMs that share a server, each of which is done after its duration. It returns the number of polls, and
// how long after the end of its duration the worst VM was seen to be done.
func pollMany(t *testing.T, vms int, duration func(vm int) time.Duration) (polls int, worstDelay time.Duration) {
	t.Helper()
	synctest.Test(t, func(t *testing.T) {
		pool := bmcclient.NewPool("https://bmc.example.test", bmcclient.Transport{})
		started := time.Now()
		var mu sync.Mutex
		var running sync.WaitGroup
		for vm := range vms {
			waiting := &tracker{targetBMC: targetBMC{client: pool.Client("")}}
			running.Go(func() {
				_ = waiting.poll(t.Context(), func(context.Context) (bool, error) { // only an error of this could end it early
					mu.Lock()
					defer mu.Unlock()
					polls++
					delay := time.Since(started) - duration(vm)
					worstDelay = max(worstDelay, delay)
					return delay >= 0, nil
				})
			})
		}
		running.Wait()
	})
	return polls, worstDelay
}

func TestPollsGrowLinearlyIfMoreVMsTakeLonger(t *testing.T) {
	oneAfterAnother := func(vm int) time.Duration { return time.Duration(vm) * pollInterval / 10 }
	few, _ := pollMany(t, 5*parallel.Limit, oneAfterAnother)
	many, _ := pollMany(t, 50*parallel.Limit, oneAfterAnother)
	require.Less(t, many, 12*few)
}

func TestManyVMsThatFinishTogetherAreSeenWithinOneInterval(t *testing.T) {
	const vms, intervals = 20 * parallel.Limit, 30
	polls, delay := pollMany(t, vms, func(int) time.Duration { return intervals*pollInterval + 1 })
	require.Less(t, delay, pollInterval)
	require.LessOrEqual(t, polls, vms+(intervals+1)*parallel.Limit)
}

func TestVMsThatHangKeepNoOtherFromBeingPolled(t *testing.T) {
	const vms = 3 * parallel.Limit
	_, delay := pollMany(t, vms, func(vm int) time.Duration {
		if vm < vms-1 {
			return 100 * pollInterval
		}
		return 5 * pollInterval
	})
	require.LessOrEqual(t, delay, 3*pollInterval)
}

func TestBootReadsTheFirmwaresWordEvenIfNoTurnCameInTime(t *testing.T) {
	s := newTestEnv(t, passThrough) // firmwareTimeout is 0
	s.rewriteResponses(`"State":"Pending"`, `"State":"PassedOver"`, `"State":"Started"`, `"State":"PassedOver"`)
	require.Contains(t, s.boot(t, "vm/prod-0"), "error: failed to boot prod-0")
}
