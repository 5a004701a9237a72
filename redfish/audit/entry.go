// Package audit defines the entry of a VM's audit log, and its format on the Kubernetes Event through which replicas
// share it. They share who has a console in the same way.
//
// It imports only the standard library and internal/text.
package audit

import (
	"encoding/json"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Annotation holds an [Entry] on the Kubernetes Event of an accepted change, or of access to a console.
const Annotation = "kubevirt-redfish.io/audit"

const (
	// MaxEntries is how many accepted changes a VM's log keeps, and how many requests that have changed nothing.
	MaxEntries = 32
	// MaxConsoleEntries is how many entries about consoles it keeps besides. Each visit to a console adds two or three.
	MaxConsoleEntries = 500
)

// Entry records a write request or a console connection.
type Entry struct {
	// At, in nanoseconds, is also the entry's ID.
	At time.Time `json:"at"`
	// Request has the method, the path and details. It contains no secret.
	Request string `json:"request"`
	Status  int    `json:"status"`
	User    string `json:"user,omitempty"`
	// Owner is the auth.Owner who may see User and From, besides administrators.
	Owner string `json:"owner,omitempty"`
	// From is the client's IP address.
	From string `json:"from,omitempty"`
	// Console is the console that the request had access to, or "" for any other request.
	Console string `json:"console,omitempty"`
}

// Limits in bytes. Anyone who may create Events in a VM's namespace can write the annotation.
const (
	maxRequest = 1024
	maxName    = 256
	maxAddress = 64
	maxConsole = 32
)

// Bounded returns the entry with its texts cut to size.
func (e Entry) Bounded() Entry {
	e.Request, e.User, e.From = cut(e.Request, maxRequest), cut(e.User, maxName), cut(e.From, maxAddress)
	e.Console = cut(e.Console, maxConsole)
	if len(e.Owner) > maxName {
		e.Owner = "" // a prefix could be another user's name
	}
	return e
}

// cut copies the prefix, which would otherwise keep all of s in memory.
func cut(s string, maxBytes int) string { return strings.Clone(text.Prefix(s, maxBytes)) }

const version = 1

type annotation struct {
	Version int `json:"v"`
	Entry
}

// String returns the value of [Annotation].
func (e Entry) String() string {
	value, _ := json.Marshal(annotation{version, e}) // fails only after the year 9999
	return string(value)
}

// Parse reads a value of [Annotation]. It returns false for an absent or invalid value, or one of another version.
func Parse(value string) (Entry, bool) {
	var parsed annotation
	if json.Unmarshal([]byte(value), &parsed) != nil || parsed.Version != version || parsed.At.Unix() <= 0 {
		return Entry{}, false
	}
	if _, err := parsed.At.MarshalJSON(); err != nil { // Go reads the zone +24:00, which is not valid RFC 3339
		return Entry{}, false
	}
	return parsed.Bounded(), true
}
