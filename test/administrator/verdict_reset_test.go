package administrator

import (
	"maps"
	"testing"
)

func (s *story) setPhase(member, phase string) {
	s.write(memberRef(kindVCP, east), func(o *snapshot) {
		o.phases = maps.Clone(o.phases)
		o.phases[member] = phase
	})
}

func (s *story) halt(member string) {
	s.write(memberRef(kindVM, member), func(o *snapshot) { o.halted = true })
}

// acceptReset has the server power east-0 off.
func (s *story) acceptReset() {
	s.note(func(o *observer) { o.beginReset("east-0", o.now) })
	s.requests = append(s.requests, request{plane: east, name: "east-0", began: s.now(), known: s.now(), effective: true})
	s.halt("east-0")
	s.note(func(o *observer) { o.checkAcceptedReset("east-0") })
}

func (s *story) refuseReset() {
	s.note(func(o *observer) { o.beginReset("east-0", o.now) })
	s.note(func(o *observer) { o.checkRefusedReset("east-0") })
}

func (s *story) fail(member, phase string) {
	s.stopEtcd(member)
	s.setPhase(member, phase)
}

// waitForNode has east-1 drained off its node, and find no other.
func (s *story) waitForNode() {
	s.setDraining("east-1", true)
	s.evict("east-1")
	s.write(memberRef(kindVMI, "east-1"), func(o *snapshot) { *o = snapshot{ref: o.ref, uid: "next", unschedulable: true} })
	s.setPhase("east-1", "Pending")
}

func (s *story) powerOffBehindDrain() {
	s.waitForNode()
	s.store()
	s.halt("east-1")
	s.setPhase("east-1", "Off")
}

// answer is what the server must do with a reset.
type answer int

const (
	either answer = iota
	accept
	refuse
)

// resetStories come before a reset of east-0. The controller has time to act on before, but not on after.
var resetStories = map[string]struct {
	before, after func(*story)
	want          answer
}{
	"all are healthy":                           {want: accept},
	"another is evicted":                        {before: func(s *story) { s.evict("east-1") }, want: refuse},
	"another is evicted without the controller": {after: func(s *story) { s.evict("east-1") }, want: refuse},
	"another has a dead etcd":                   {before: func(s *story) { s.fail("east-1", "Unhealthy") }, want: refuse},
	"another's etcd has only just died":         {after: func(s *story) { s.stopEtcd("east-1") }},
	"another is unknown":                        {before: func(s *story) { s.fail("east-1", "Unknown") }},
	"another is not installed":                  {before: func(s *story) { s.fail("east-1", "") }},
	"another is off":                            {before: func(s *story) { s.halt("east-1") }, want: accept},
	"another is being powered off":              {after: func(s *story) { s.halt("east-1") }, want: accept},
	"a voter that is no member is dead":         {before: (*story).addDeadVoter, want: refuse},
	"another has a boot override": {before: func(s *story) {
		s.write(memberRef(kindVM, "east-1"), func(o *snapshot) { o.overridesBoot = true })
		s.evict("east-1")
	}},
	"it has failed, and another is evicted": {before: func(s *story) {
		s.evict("east-1")
		s.fail("east-0", "Unhealthy")
	}, want: accept},
	"another was powered off while it waited for a drained node": {before: (*story).powerOffBehindDrain, want: refuse},
	"another was powered off before the controller saw it wait": {before: func(s *story) {
		s.waitForNode()
		s.halt("east-1")
	}},
	"the node that the other waited for is back": {before: func(s *story) {
		s.powerOffBehindDrain()
		s.setDraining("east-1", false)
	}, want: accept},
	"another was powered off while it ran on a drained node": {before: func(s *story) {
		s.setDraining("east-1", true)
		s.halt("east-1")
	}},
	"another was powered off while some other node was drained": {before: func(s *story) {
		s.setDraining("east-2", true)
		s.halt("east-1")
	}, want: accept},
	"it is stabilizing, and another has a dead etcd": {before: func(s *story) {
		s.fail("east-1", "Unhealthy")
		s.write(memberRef(kindVCP, east), func(o *snapshot) { o.stabilizesSlowly, o.installed = true, o.installed[:1] })
		s.setPhase("east-0", "Starting")
	}, want: refuse},
	"another's eviction is allowed, and has yet to show": {before: func(s *story) {
		s.write(launcherOf("east-1"), func(o *snapshot) { o.owner = "vmi/east-1" })
		s.request("east-1")
	}},
	"quorum is lost already": {before: func(s *story) {
		s.fail("east-1", "Unhealthy")
		s.fail("east-2", "Unhealthy")
	}},
}

func TestObserverJudgesResets(t *testing.T) {
	for name, tc := range resetStories {
		endWith := func(respond func(*story)) func(*story) {
			return func(s *story) {
				for _, event := range []func(*story){(*story).connect, tc.before, (*story).detect, (*story).store, tc.after, respond} {
					if event != nil {
						event(s)
					}
				}
			}
		}
		verdicts{
			name + ", accepted": {endWith((*story).acceptReset), map[answer]rule{refuse: ruleReset}[tc.want]},
			name + ", refused":  {endWith((*story).refuseReset), map[answer]rule{accept: ruleFencing}[tc.want]},
		}.check(t)
	}
}
