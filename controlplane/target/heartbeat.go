package target

import (
	"crypto/sha256"
	"time"
)

// heartbeat is the Lease of a component that writes a status, as one poll has read it.
type heartbeat struct {
	// writer tells it from the other heartbeats of its cluster.
	writer string
	// renewal changes whenever the Lease is renewed. It is empty if the Lease is missing.
	renewal string
	// period is the time between two renewals.
	period time.Duration
	// silence is what it means if the renewals stop.
	silence result
}

// defaultPeriod is that of a kubelet, and of every API server.
const defaultPeriod = 10 * time.Second

// heartbeatOf is for a writer that renews at least four times within its Lease's duration, as kubelets and OpenShift's
// operators do.
func heartbeatOf(writer string, lease *item, silence result) *heartbeat {
	duration := time.Duration(lease.Spec.LeaseDurationSeconds) * time.Second
	return &heartbeat{writer: writer, renewal: lease.Spec.RenewTime, period: max(defaultPeriod, duration/4), silence: silence}
}

// patience allows for a slow write. With the default interval of polls, a writer is missed within 24 s of its last renewal.
func (h *heartbeat) patience() time.Duration { return h.period + h.period/3 }

// liveness is what is known about a writer.
type liveness int

const (
	// unproven means that its Lease has not been watched for long enough.
	unproven liveness = iota
	alive
	silent
)

// sighting is what is remembered about a heartbeat.
type sighting struct {
	// renewal is a hash, so that a target cannot choose its size.
	renewal [sha256.Size]byte
	// since is when that value was first seen, by our clock.
	since time.Time
	// changed is false for the first value, which may be of any age.
	changed bool
}

// sightings are by writer.
type sightings map[string]sighting

// livenessCheck compares the heartbeats of a poll with those of the previous one. It never interprets a time of the target, whose
// clocks may be wrong.
type livenessCheck struct {
	previous, current sightings
	// The poll has read the Leases between start and end.
	start, end time.Time
	// due is when the first heartbeat that has not changed would become silent, or zero. Another poll must look then.
	due time.Time
}

// observe records a heartbeat. If there is none to read, h is nil and its writer's status counts as it is.
func (c *livenessCheck) observe(h *heartbeat) liveness {
	if h == nil {
		return alive
	}
	renewal := sha256.Sum256([]byte(h.renewal))
	seen, known := c.previous[h.writer]
	isNew := seen.renewal != renewal
	if isNew {
		seen = sighting{renewal: renewal, since: c.end, changed: known}
	}
	c.current[h.writer] = seen

	deadline := seen.since.Add(h.patience())
	if h.renewal == "" || !c.start.Before(deadline) {
		return silent
	}
	if isNew && seen.changed {
		return alive
	}
	if c.due.IsZero() || deadline.Before(c.due) {
		c.due = deadline
	}
	if seen.changed {
		return alive
	}
	return unproven
}
