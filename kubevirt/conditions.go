package kubevirt

import (
	"time"
	"unique"
)

// condition is a condition of a VM, VMI or DataVolume.
type condition struct {
	kind, status, reason, message string
	since                         time.Time
}

// is reports whether the condition exists and has that status.
func (c *condition) is(status string) bool { return c != nil && c.status == status }

// changed returns the time of the last transition, or zero without the condition.
func (c *condition) changed() time.Time {
	if c == nil {
		return time.Time{}
	}
	return c.since
}

// conditions are kept in little room: what they say is a few texts that all machines share.
type conditions []keptCondition

type keptCondition struct {
	text unique.Handle[conditionText]
	// since is Unix time in seconds, as exact as the API tells it.
	since int64
}

type conditionText struct{ kind, status, reason, message string }

// keep packs conditions.
func keep(list ...condition) conditions {
	kept := make(conditions, len(list))
	for i, c := range list {
		kept[i] = keptCondition{unique.Make(conditionText{c.kind, c.status, c.reason, c.message}), c.since.Unix()}
	}
	return kept
}

// find returns a condition by its type; nil when it is not there.
func (l conditions) find(kind string) *condition {
	for _, kept := range l {
		if c := kept.text.Value(); c.kind == kind {
			return &condition{c.kind, c.status, c.reason, c.message, time.Unix(kept.since, 0).UTC()}
		}
	}
	return nil
}

// isTrue reports whether the condition is there with status True.
func (l conditions) isTrue(kind string) bool {
	for _, kept := range l {
		if c := kept.text.Value(); c.kind == kind {
			return c.status == "True"
		}
	}
	return false
}
