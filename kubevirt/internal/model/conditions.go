package model

import (
	"time"
	"unique"
)

// Condition is a condition of a VM, VMI or DataVolume.
type Condition struct {
	Kind, Status, Reason, Message string
	Since                         time.Time
}

// HasStatus reports whether the condition exists and has that status.
func (c *Condition) HasStatus(status string) bool { return c != nil && c.Status == status }

// LastTransition returns the time of the last transition, or zero without the condition.
func (c *Condition) LastTransition() time.Time {
	if c == nil {
		return time.Time{}
	}
	return c.Since
}

// Conditions stores conditions compactly. Their texts are interned, since most VMs have the same few.
type Conditions []packedCondition

type packedCondition struct {
	text unique.Handle[conditionText]
	// Since is in Unix seconds, the precision of the API.
	Since int64
}

type conditionText struct{ kind, status, reason, message string }

func PackConditions(list ...Condition) Conditions {
	packed := make(Conditions, len(list))
	for i, c := range list {
		packed[i] = packedCondition{unique.Make(conditionText{c.Kind, c.Status, c.Reason, c.Message}), c.Since.Unix()}
	}
	return packed
}

func (p packedCondition) Unpack() Condition {
	c := p.text.Value()
	return Condition{c.kind, c.status, c.reason, c.message, time.Unix(p.Since, 0).UTC()}
}

// Find returns the condition of a type, or nil.
func (l Conditions) Find(kind string) *Condition {
	for _, packed := range l {
		if packed.text.Value().kind == kind {
			return new(packed.Unpack())
		}
	}
	return nil
}

func (l Conditions) IsTrue(kind string) bool {
	for _, packed := range l {
		if c := packed.text.Value(); c.kind == kind {
			return c.status == "True"
		}
	}
	return false
}
