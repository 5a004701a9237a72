package model

import (
	"math"
	"time"
)

// powerCutRetention is how long a power cut is reported. It covers the start that follows in a restart.
const powerCutRetention = 10 * time.Minute

// RecentPowerCut returns when a guest of the VM was killed at the end of its grace period. It returns zero if that was long
// ago, or if this replica has not seen it.
func (m *Machine) RecentPowerCut(now time.Time) time.Time {
	if at := m.powerCut.time(); now.Sub(at) < powerCutRetention {
		return at
	}
	return time.Time{}
}

// trackPowerCut ignores a VMI without a grace period, which is what a forced reset leaves.
func (m *Machine) trackPowerCut() {
	if m.VMI.outlastedGrace && m.VMI.HasRun() && m.HasGracePeriod() {
		m.powerCut = unixTime(m.VMI.graceEnd().Unix())
	}
}

// isGraceOver tells a guest that was killed from a clean shutdown, which KubeVirt sometimes reports as Failed too.
func (r *VMI) isGraceOver(at time.Time) bool {
	const precision = time.Second // of the API's timestamps
	return !r.Deleted.IsZero() && r.graceEnd().Sub(at) <= precision
}

// graceEnd returns when KubeVirt kills the guest of a VMI that is being deleted.
func (r *VMI) graceEnd() time.Time { return r.Deleted.Add(r.graceDuration()) }

func (r *VMI) graceDuration() time.Duration {
	return time.Duration(min(r.GraceSeconds(), math.MaxInt32)) * time.Second
}
