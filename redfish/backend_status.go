package redfish

import "time"

// State is Resource.Status.State.
type State string

// The reported states.
const (
	StateEnabled            State = "Enabled"
	StateDisabled           State = "Disabled"
	StateStarting           State = "Starting"
	StateUnavailableOffline State = "UnavailableOffline"
)

// Health is Resource.Health; it is also the severity of a [Condition].
type Health string

// The values of Resource.Health.
const (
	HealthOK       Health = "OK"
	HealthWarning  Health = "Warning"
	HealthCritical Health = "Critical"
)

// Worst returns the more severe value.
func (h Health) Worst(other Health) Health {
	rank := map[Health]int{HealthOK: 0, HealthWarning: 1, HealthCritical: 2}
	if rank[other] > rank[h] {
		return other
	}
	return h
}

// Status is a VM's state and health, with conditions that explain problems.
type Status struct {
	State      State
	Health     Health
	Conditions []Condition
}

// Condition explains a Status. It becomes a member of Status.Conditions.
type Condition struct {
	Severity Health
	// Message is shown to clients and must not contain secrets.
	Message string
	// Since is when the condition began; zero when that is unknown.
	Since time.Time
}
