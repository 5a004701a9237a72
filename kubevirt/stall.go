package kubevirt

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// stallAfter is how long an import, a start or a disc change may make no progress before the cause is reported.
// Conditions such as Unschedulable also appear briefly when all is well.
const stallAfter = time.Minute

func stalled(since, now time.Time) bool { return now.Sub(since) >= stallAfter }

func latest(times ...time.Time) time.Time { return slices.MaxFunc(times, time.Time.Compare) }

// deadlinesPassed counts the times up to now at which the status may have changed without a watch event. It must cover
// every time from which a stall is measured.
func (m *machine) deadlinesPassed(now time.Time) (n uint64) {
	count := func(after time.Duration, times ...time.Time) {
		for _, t := range times {
			if !t.IsZero() && now.Sub(t) >= after {
				n++
			}
		}
	}
	if m.live() && m.vmi.phase != phaseRunning {
		since, _ := m.unschedulable()
		count(unschedulableSoon, since)
		count(stallAfter, m.vmi.created)
	}
	if m.media == nil {
		return n
	}
	if m.vmi != nil {
		count(stallAfter, m.vmi.created, m.vmi.running)
	}
	if m.hold != nil {
		count(stallAfter, m.hold.Since)
	}
	for _, device := range mediaDevices {
		if i := m.medium(device); i != nil {
			count(stallAfter, i.Since, i.Ended, i.Ejected)
		}
	}
	for _, v := range m.media.volumes {
		count(stallAfter, v.created, v.progressed, v.running.changed(), v.bound.changed())
	}
	return n
}

// importStart returns the time from which the import into the device's volume could run, or zero while it waits for a
// consumer.
func (m *machine) importStart(device redfish.MediaID, v *volumeRecord) time.Time {
	i, consumed := m.medium(device), m.vmi != nil && m.vmi.hardware.holds(v.name)
	var since time.Time
	switch {
	case i.is(mediaImporting):
		return v.created
	case v.waitsForConsumer() && !(consumed && m.live()):
		return time.Time{}
	case consumed, m.vmi != nil && v.share == nil:
		since = m.vmi.created
	case m.hold.waiting(): // the VMI that began the import is gone
		since = m.hold.Since
	case !v.bound.is("True"):
		return time.Time{}
	}
	if v.bound.is("True") {
		since = latest(since, v.bound.since)
	}
	return latest(since, v.created, i.Ended)
}

// problem returns the error or the stall of an import that could run from begun, and since when it has lasted.
func (r *volumeRecord) problem(begun, now time.Time) (why string, since time.Time) {
	if why, since = r.trouble(); why != "" {
		return why, since
	}
	since = latest(begun, r.progressed, r.running.changed())
	if begun.IsZero() || r.phase == volumeSucceeded || !stalled(since, now) {
		return "", time.Time{}
	}
	if r.running.is("True") || r.running == nil && r.phase == "ImportInProgress" {
		if r.progressed.IsZero() {
			return "", time.Time{} // the importer reports no percentage
		}
		return "The import makes no progress at " + r.progress + ".", since
	}
	return sentence("The importer for volume "+r.name+" has not started", r.unmetConditions()), since
}

func (r *volumeRecord) unmetConditions() string {
	var causes []string
	for _, c := range []*condition{r.running, r.bound} {
		if c.is("False") && c.message+c.reason != "" {
			causes = append(causes, cmp.Or(c.message, c.reason))
		}
	}
	return strings.Join(causes, "; ")
}

// withProgressTime returns r with the time at which its percentage last changed.
func (r *volumeRecord) withProgressTime(old *volumeRecord, now time.Time) *volumeRecord {
	if r == nil || r.progress == "" {
		return r
	}
	next := *r
	if next.progressed = now; old != nil && old.uid == r.uid && old.progress == r.progress {
		next.progressed = old.progressed
	}
	return &next
}

// hindered returns why the device's import does not advance, and since when. It returns "" if it advances.
func (m *machine) hindered(device redfish.MediaID, now time.Time) (why string, since time.Time) {
	i, v := m.medium(device), m.volume(device)
	if v != nil {
		why, since = v.problem(m.importStart(device, v), now)
	}
	switch {
	case why != "":
		return why, since
	case m.stuck.why != "":
		return m.stuck.reason(), m.stuck.since
	case v == nil && i.is(mediaImporting) && stalled(i.Since, now):
		return "The import has no volume yet. It may be queued behind other imports of the namespace (datavolume.max_imports).", i.Since
	default:
		return m.barred(device), time.Time{}
	}
}

// importProblem returns why an unfinished import into any device does not advance.
func (m *machine) importProblem(now time.Time) string {
	for _, device := range mediaDevices {
		i, v := m.medium(device), m.volume(device)
		if i.is(mediaImporting) || i.is(mediaReady) && v != nil && v.phase != volumeSucceeded {
			if why, _ := m.hindered(device, now); why != "" {
				return why
			}
		}
	}
	return ""
}

// startProblem returns why a VMI that is not Running yet does not advance.
func (m *machine) startProblem(now time.Time) string {
	if why := cmp.Or(m.importProblem(now), troubleOf(m.vm)); why != "" || !stalled(m.vmi.created, now) && m.vm.startFailures == 0 {
		return why
	}
	if c := cmp.Or(m.vmi.syncError(), m.startError); c != nil {
		return startFailed(c)
	}
	for _, s := range m.awaited() {
		if s.hotpluggable && m.vmi.node != "" && m.vmi.guestClaim(s.device) == "" {
			return fmt.Sprintf("The start waits for volume %s to be attached on node %s.", s.claim, m.vmi.node)
		}
	}
	return ""
}

func startFailed(c *condition) string { return sentence("KubeVirt cannot start the VMI", c.message) }

// syncError returns the condition in which virt-controller or virt-handler reports an error, or nil.
func (r *vmiRecord) syncError() *condition {
	if c := r.conditions.find("Synchronized"); c.is("False") {
		return c
	}
	return nil
}

// trackStartError remembers virt-handler's last error, which it removes from the VMI between retries.
func (m *machine) trackStartError() {
	switch {
	case m.vm == nil, m.vmi == nil && !m.wanted(), m.vmi != nil && m.vmi.ran():
		m.startError = nil
	case m.vmi != nil && m.vmi.node != "":
		m.startError = cmp.Or(m.vmi.syncError(), m.startError)
	}
}
