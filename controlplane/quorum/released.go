package quorum

import (
	"cmp"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/problem"
)

// orText lets a program that builds its own members and groups go on setting only the text of a problem.
func orText(p problem.Problem, message string) problem.Problem {
	return cmp.Or(p, problem.FromText(message))
}

// Blocker returns the message of [Group.CheckRestart].
func (g *Group) Blocker(m *Member) string { return g.CheckRestart(m).String() }

// NodeBlocker returns the message of [Group.CheckNode].
func (g *Group) NodeBlocker(host string) string { return g.CheckNode(host).String() }

// DrainBlocker returns the reason and the message of [Group.CheckNodes].
func (g *Group) DrainBlocker() (reason, message string) {
	reason, p := g.CheckNodes()
	return reason, p.String()
}

// Blocker returns the message of [Drains.Check].
func (d Drains) Blocker(g *Group, m *Member) string { return d.Check(g, m).String() }

// Refusal is the part of a blocker that follows from the members' phases alone.
type Refusal struct {
	Group *Group
	// Cause is the member to wait for. It is nil if the control plane is not redundant.
	Cause *Member
}

// Refusal returns nil if the members' phases let m be taken down. That is not enough to do so: ask [Group.CheckRestart].
func (g *Group) Refusal(m *Member) *Refusal {
	b := g.phaseBlocker(m)
	if b == nil {
		return nil
	}
	return &Refusal{Group: g, Cause: b.awaited}
}

// String returns the reason without a duration, so the text is stable.
func (r *Refusal) String() string { return r.At(time.Time{}) }

// At returns the reason with its duration at now, and a remedy.
func (r *Refusal) At(now time.Time) string {
	if r.Cause == nil {
		return r.Group.noMemberToSpare().explain(now).String()
	}
	return r.Group.Explain(r.Cause, now).String()
}

// Deprecated: Use [Member.UpdatePhase].
func (m *Member) Judge(t Timing, now time.Time) { m.UpdatePhase(t, now) }

// Deprecated: Use [Member.SchedulerMessage].
func (m *Member) SchedulerSays() string { return m.SchedulerMessage() }
