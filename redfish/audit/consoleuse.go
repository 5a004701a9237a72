package audit

import (
	"encoding/json"
	"time"
)

// ConsoleAnnotation holds a [ConsoleUse] on a Kubernetes Event.
const ConsoleAnnotation = "kubevirt-redfish.io/console"

const (
	// ConsoleRenewal is how often an open connection is recorded again. Events expire, and a replica that crashes
	// records no end.
	ConsoleRenewal = 15 * time.Minute
	consoleExpiry  = ConsoleRenewal + time.Minute
)

// ConsoleUse records that a connection to a console has begun, goes on, or has ended. KubeVirt does not tell who has a
// console, so replicas tell each other. It is advice for users, and never grants or denies access.
type ConsoleUse struct {
	Console string `json:"console"`
	User    string `json:"user"`
	// Session is a hash of the session's ID, or "" without a session.
	Session string `json:"session,omitempty"`
	// Since, in nanoseconds, also identifies the connection.
	Since time.Time `json:"since"`
	// At is the time of this record.
	At time.Time `json:"at"`
	// TakesOver is true if the connection has ended all earlier ones.
	TakesOver bool `json:"takesOver,omitempty"`
	Closed    bool `json:"closed,omitempty"`
}

type consoleAnnotation struct {
	Version int `json:"v"`
	ConsoleUse
}

// String returns the value of [ConsoleAnnotation].
func (u ConsoleUse) String() string {
	value, _ := json.Marshal(consoleAnnotation{version, u}) // fails only after the year 9999
	return string(value)
}

// ParseConsoleUse reads a value of [ConsoleAnnotation]. It returns false for an absent or invalid value, or one of
// another version.
func ParseConsoleUse(value string) (ConsoleUse, bool) {
	const maxValue = 2048
	var parsed consoleAnnotation
	if len(value) > maxValue || json.Unmarshal([]byte(value), &parsed) != nil || parsed.Version != version {
		return ConsoleUse{}, false
	}
	return parsed.ConsoleUse, true
}

// CurrentUse returns the newest connection to a console that has neither ended, expired nor been taken over. The
// records may be in any order.
func CurrentUse(records []ConsoleUse, console string, now time.Time) (current ConsoleUse, found bool) {
	var recent []ConsoleUse
	var lastTakeover time.Time
	closed := map[int64]bool{}
	for _, use := range records {
		if use.Console != console || now.Sub(use.At).Abs() > consoleExpiry {
			continue
		}
		recent = append(recent, use)
		if use.Closed {
			closed[use.Since.UnixNano()] = true
		}
		if use.TakesOver && use.Since.After(lastTakeover) {
			lastTakeover = use.Since
		}
	}
	for _, use := range recent {
		if !closed[use.Since.UnixNano()] && !use.Since.Before(lastTakeover) && use.Since.After(current.Since) {
			current, found = use, true
		}
	}
	return current, found
}
