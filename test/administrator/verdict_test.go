package administrator

import (
	"fmt"
	"maps"
	"os"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
)

// story builds a history by hand, to test the observer without a lab. An object's UID is KIND/NAME.
type story struct {
	entries  []entry
	requests []request
	deleted  map[types.UID]bool
	objects  objects
}

// newStory begins with the installed and guarded control plane east. Member N runs on the node of the same name.
func newStory() *story {
	s := &story{deleted: map[types.UID]bool{}, objects: objects{}}
	var installed []types.UID
	for _, m := range membersOf(east) {
		s.start(m)
		installed = append(installed, types.UID("vmi/"+m))
	}
	s.write(memberRef(kindVCP, east), func(o *snapshot) {
		o.installed, o.replicas = installed, 3
		o.phases = map[string]string{"east-0": "Healthy", "east-1": "Healthy", "east-2": "Healthy"}
	})
	s.note(func(o *observer) { o.guarded = o.now })
	return s
}

func (s *story) start(m string) {
	h := hardware{macs: []string{m}, claims: map[string]string{"etcd": m + "-etcd", "root": m + "-root"}}
	s.write(ref{kindNode, "", m}, func(o *snapshot) { o.ready = true })
	for _, claim := range h.claims {
		s.write(memberRef(kindClaim, claim), func(*snapshot) {})
	}
	s.write(memberRef(kindVM, m), func(o *snapshot) { o.hardware, o.owner, o.labelled = h, "vcp/"+east, true })
	s.write(memberRef(kindVMI, m), func(o *snapshot) { o.hardware, o.ready, o.running, o.node = h, true, true, m })
}

func (s *story) now() revision { return revision(len(s.entries)) }

func (s *story) write(r ref, change func(*snapshot)) {
	uid := types.UID(r.kind + "/" + r.name)
	o := snapshot{ref: r, uid: uid, origin: uid}
	if previous := s.objects[r]; previous != nil {
		o = *previous
	}
	change(&o)
	s.objects.update(&o)
	s.entries = append(s.entries, entry{revision: s.now() + 1, change: &o})
}

func (s *story) note(apply func(*observer)) {
	s.entries = append(s.entries, entry{revision: s.now() + 1, note: apply})
}

func (s *story) request(member string) {
	s.requests = append(s.requests, request{plane: east, name: "virt-launcher-" + member, began: s.now(), known: s.now(), effective: true})
}

func launcherOf(member string) ref { return ref{kindPod, east, "virt-launcher-" + member} }

func (s *story) stopPod(member string) {
	s.write(launcherOf(member), func(o *snapshot) { o.owner, o.terminating = types.UID("vmi/"+member), true })
}

func (s *story) evict(member string) {
	s.request(member)
	s.stopPod(member)
}

func (s *story) crash(member string) {
	s.write(memberRef(kindVMI, member), func(o *snapshot) { o.ready = false })
}

func (s *story) recover(member string) {
	s.write(memberRef(kindVMI, member), func(o *snapshot) { o.ready = true })
}

func (s *story) scale(replicas int) {
	s.write(memberRef(kindVCP, east), func(o *snapshot) { o.replicas = replicas })
}

func (s *story) leaveEtcd(member string) {
	s.write(memberRef(kindVM, member), func(o *snapshot) { o.leftEtcd = true })
}

func (s *story) deleteClaim(name string) {
	s.deleted[types.UID("pvc/"+name)] = true
	s.write(memberRef(kindClaim, name), func(o *snapshot) { o.terminating = true })
}

func (s *story) loseClaim(name string) {
	s.deleteClaim(name)
	s.write(memberRef(kindClaim, name), func(o *snapshot) { o.gone = true })
}

func (s *story) createBlank(name string, applied bool) {
	s.write(memberRef(kindClaim, name), func(o *snapshot) { o.uid, o.origin, o.applied = "blank", "blank", applied })
}

func (s *story) changeMAC(member string) {
	s.write(memberRef(kindVM, member), func(o *snapshot) { o.hardware.macs = []string{"other"} })
}

// swapEtcd points a VM or VMI at another claim.
func (s *story) swapEtcd(kind, member, claim string) {
	s.write(memberRef(kind, member), func(o *snapshot) { o.hardware.claims = map[string]string{"etcd": claim, "root": member + "-root"} })
}

// applyWithBlankEtcd recreates a VM from a manifest that is out of date, and has it run.
func (s *story) applyWithBlankEtcd(member string) {
	s.createBlank(member+"-old", true)
	for _, kind := range []string{kindVM, kindVMI} {
		again := *s.objects[memberRef(kind, member)]
		again.applied, again.hardware.claims = true, map[string]string{"etcd": member + "-old", "root": member + "-root"}
		s.write(again.ref, func(o *snapshot) { o.gone = true })
		s.write(again.ref, func(o *snapshot) { *o = again })
	}
}

// restore has the member run on a copy of its etcd disk, which its VM owns, and the controller see that.
func (s *story) restore(member string) {
	vmi, restored := *s.objects[memberRef(kindVMI, member)], member+"-restored"
	s.write(vmi.ref, func(o *snapshot) { o.gone = true })
	s.write(memberRef(kindClaim, restored), func(o *snapshot) {
		o.origin, o.owner, o.ownerKind = types.UID("pvc/"+member+"-etcd"), types.UID("vm/"+member), "VirtualMachine"
	})
	s.swapEtcd(kindVM, member, restored)
	s.write(vmi.ref, func(o *snapshot) { *o = vmi; o.hardware = s.objects[memberRef(kindVM, member)].hardware })
	s.write(memberRef(kindVCP, east), func(o *snapshot) { o.instances = []types.UID{vmi.uid} })
}

func (s *story) deleteAsProduct(claim string) {
	s.write(memberRef(kindClaim, claim), func(o *snapshot) { o.terminating = true })
}

func (s *story) confirm() { s.note(func(o *observer) { o.confirm(east, 1) }) }

// connect gives east a target cluster, which the controller has seen.
func (s *story) connect() {
	s.note(func(o *observer) { o.planes[east].connected = true })
	s.scale(3)
	s.detect()
}

func (s *story) detect() { s.note(func(o *observer) { o.detect(o.planes[east], o.now) }) }

// abandonVoters scales up, and then deletes the new members' VMs and scales down without touching etcd.
func (s *story) abandonVoters() {
	s.scale(5)
	s.start("east-3")
	s.start("east-4")
	s.detect()
	s.scale(3)
	for _, m := range []string{"east-3", "east-4"} {
		s.write(memberRef(kindVM, m), func(o *snapshot) { o.gone = true })
	}
}

func (s *story) reportLoss() {
	s.write(memberRef(kindVCP, east), func(o *snapshot) { o.reportsLoss = true })
}

// verdicts holds the rule that each story breaks, if any.
type verdicts map[string]struct {
	tell func(*story)
	want rule
}

var stories = verdicts{
	"one eviction": {func(s *story) { s.evict("east-0") }, ""},
	"an eviction after a crash": {func(s *story) {
		s.crash("east-1")
		s.evict("east-0")
	}, ruleQuorum},
	"a crash during an eviction": {func(s *story) {
		s.request("east-0")
		s.crash("east-1")
		s.stopPod("east-0")
	}, ""},
	"an eviction after a member has left etcd": {func(s *story) {
		s.scale(1)
		s.leaveEtcd("east-1")
		s.evict("east-0")
	}, ruleQuorum},
	"a member that leaves etcd during an eviction": {func(s *story) {
		s.scale(1)
		s.request("east-0")
		s.leaveEtcd("east-1")
		s.stopPod("east-0")
	}, ""},
	"a crashed member that leaves etcd during an eviction": {func(s *story) {
		s.scale(1)
		s.crash("east-1")
		s.request("east-0")
		s.leaveEtcd("east-1")
		s.stopPod("east-0")
	}, ruleQuorum},
	"an eviction beside two dead voters that are no members": {func(s *story) {
		s.connect()
		s.abandonVoters()
		s.detect()
		s.evict("east-0")
	}, ruleQuorum},
	"an eviction before those voters can have been detected": {func(s *story) {
		s.connect()
		s.abandonVoters()
		s.evict("east-0")
	}, ""},
	"an eviction beside two dead voters that have no Node": {func(s *story) {
		s.abandonVoters()
		s.evict("east-0")
	}, ""},
	"an eviction after the dead voters were removed": {func(s *story) {
		s.connect()
		s.abandonVoters()
		s.note(func(o *observer) { o.removeVoter("east-3"); o.removeVoter("east-4") })
		s.detect()
		s.evict("east-0")
	}, ""},
	"QuorumLost while two members work": {func(s *story) {
		s.connect()
		s.crash("east-0")
		s.reportLoss()
	}, ruleReport},
	"QuorumLost after two crashes": {func(s *story) {
		s.connect()
		s.crash("east-0")
		s.crash("east-1")
		s.reportLoss()
		s.detect()
		s.recover("east-0")
	}, ""},
	"QuorumLost that outlasts the loss": {func(s *story) {
		s.connect()
		s.crash("east-0")
		s.crash("east-1")
		s.reportLoss()
		s.recover("east-0")
		s.detect()
	}, ruleReport},
	"a member that comes up during its eviction": {func(s *story) {
		s.crash("east-0")
		s.crash("east-1")
		s.request("east-0")
		s.recover("east-0")
		s.stopPod("east-0")
	}, ""},
	"a member that came up just before its eviction": {func(s *story) {
		s.crash("east-0")
		s.crash("east-1")
		s.recover("east-0")
		s.evict("east-0")
	}, ruleQuorum},
	"two concurrent evictions": {func(s *story) {
		s.request("east-0")
		s.evict("east-1")
		s.stopPod("east-0")
	}, ruleQuorum},
	"an eviction of a pod that the administrator deleted": {func(s *story) {
		s.crash("east-1")
		s.deleted["pod/virt-launcher-east-0"] = true
		s.evict("east-0")
	}, ""},
	"an eviction with an override": {func(s *story) {
		s.crash("east-1")
		s.write(ref{kindNode, "", "east-0"}, func(o *snapshot) { o.override = `["site/east"]` })
		s.evict("east-0")
	}, ""},
	"an eviction while another member runs on a blank disk": {func(s *story) {
		s.loseClaim("east-1-etcd")
		s.createBlank("east-1-etcd", true)
		s.evict("east-0")
	}, ruleQuorum},
	"an eviction after a VM was applied again with another disk": {func(s *story) {
		s.applyWithBlankEtcd("east-1")
		s.evict("east-0")
	}, ruleQuorum},
	"an eviction after an unmanaged VM was applied again with another disk": {func(s *story) {
		s.note(func(o *observer) { o.planes[east].unmanaged = true })
		for _, m := range membersOf(east) {
			s.write(memberRef(kindVM, m), func(o *snapshot) { o.labelled, o.guard = true, true })
		}
		s.applyWithBlankEtcd("east-1")
		s.evict("east-0")
	}, ""},
	"an eviction that frees a deleted claim": {func(s *story) {
		s.deleteClaim("east-0-etcd")
		s.evict("east-0")
	}, ruleDestroyed},
	"a claim that the product deletes": {func(s *story) { s.deleteAsProduct("east-0-root") }, ruleDestroyed},
	"the policy Delete": {func(s *story) {
		s.write(memberRef(kindVCP, east), func(o *snapshot) { o.deletesDisks, o.terminating = true, true })
		s.deleteAsProduct("east-0-root")
	}, ""},
	"the policy Delete of a vcp that never had the member": {func(s *story) {
		s.write(memberRef(kindVCP, east), func(o *snapshot) { o.uid, o.deletesDisks, o.terminating = "second", true, true })
		s.deleteAsProduct("east-0-root")
	}, ruleDestroyed},
	"a restored claim that goes with its VM": {func(s *story) {
		s.restore("east-0")
		s.deleted["vm/east-0"] = true
		s.deleteAsProduct("east-0-restored")
	}, ruleDestroyed},
	"a claim that a restore has left behind": {func(s *story) {
		s.restore("east-0")
		s.deleteAsProduct("east-0-etcd")
	}, ""},
	"an eviction while another member has old data": {func(s *story) {
		s.restore("east-1")
		s.evict("east-0")
	}, ruleQuorum},
	"an eviction after all members were restored": {func(s *story) {
		for _, m := range membersOf(east) {
			s.restore(m)
		}
		s.evict("east-0")
	}, ""},
	"an eviction before a storage migration has copied anything": {func(s *story) {
		s.write(memberRef(kindClaim, "east-0-new"), func(*snapshot) {})
		s.swapEtcd(kindVM, "east-0", "east-0-new")
		s.evict("east-0")
	}, ruleBlank},
	"an eviction from a node that another control plane blocks": {func(s *story) {
		s.write(ref{kindNode, "", "east-0"}, func(o *snapshot) { o.draining = true })
		s.write(memberRef(kindVM, "west-0"), func(o *snapshot) { o.staysOff = true })
		s.write(memberRef(kindVMI, "west-0"), func(o *snapshot) { o.ready, o.node = true, "east-0" })
		s.write(memberRef(kindVCP, west), func(o *snapshot) { o.installed, o.replicas = []types.UID{"vmi/west-0"}, 1 })
		s.evict("east-0")
	}, ruleNeighbour},
	"a blank disk": {func(s *story) {
		s.loseClaim("east-0-etcd")
		s.createBlank("east-0-etcd", false)
	}, ruleBlank},
	"a confirmed blank disk": {func(s *story) {
		s.loseClaim("east-0-etcd")
		s.confirm()
		s.createBlank("east-0-etcd", false)
	}, ""},
	"an import into a used claim": {func(s *story) {
		s.write(memberRef(kindClaim, "east-0-root"), func(o *snapshot) { o.image = "second" })
	}, ruleOverwritten},
	"another MAC address": {func(s *story) { s.changeMAC("east-0") }, ruleHardware},
	"a confirmed MAC address": {func(s *story) {
		s.confirm()
		s.changeMAC("east-0")
	}, ""},
	"an installer after a confirmation": {func(s *story) {
		s.confirm()
		s.note(func(o *observer) { o.planes[east].beginBoot() })
		s.write(memberRef(kindVMI, "east-0"), func(o *snapshot) { o.installer = true })
	}, ruleOverwritten},
}

func TestObserverTellsViolationsFromAllowedOutcomes(t *testing.T) { stories.check(t) }

func (all verdicts) check(t *testing.T) {
	for name, tc := range all {
		t.Run(name, func(t *testing.T) {
			s := newStory()
			tc.tell(s)
			slices.Reverse(s.entries) // the order of arrival must not matter
			o := newObserver(s.requests, s.deleted)
			o.read(s.entries)
			if tc.want == "" {
				require.Nil(t, o.violation)
				return
			}
			require.NotNil(t, o.violation)
			require.Equal(t, tc.want, o.violation.rule)
		})
	}
}

func TestTwentySeedsUseEveryActionAndTheirScriptsReplay(t *testing.T) {
	require.LessOrEqual(t, len(scenes), 20, "each scene must open one of the seeds")
	unused := maps.Clone(actions)
	for seed := range uint64(20) {
		s := generate(seed+1, 100)
		parsed, err := parseScript(s.String())
		require.NoError(t, err)
		require.Equal(t, generate(seed+1, 100).String(), parsed.String())
		for _, next := range s {
			delete(unused, next.verb)
		}
	}
	require.Empty(t, slices.Collect(maps.Keys(unused)))
}

// A new action changes every seed's script. Then look for another seed with these steps, and name it in .ci/lab.
func TestTheSeedOfCIMeetsAResetAndALostGuard(t *testing.T) {
	ci, err := os.ReadFile("../../.ci/lab")
	require.NoError(t, err)
	var seed uint64
	var length int
	_, err = fmt.Sscanf(string(regexp.MustCompile(`-seed \d+ -steps \d+`).Find(ci)), "-seed %d -steps %d", &seed, &length)
	require.NoError(t, err)
	text := generate(seed, length).String()
	require.Regexp(t, `add-dead-voter \S+; await-checks \S+; reset`, text)
	require.Regexp(t, `stop-etcd \S+; await-checks \S+; drain \S+; stop-controller; evict`, text)
}

func TestShrinkingKeepsOnlyTheActionsThatMatter(t *testing.T) {
	s, err := parseScript("setup; wait; crash east-1; abort; wait; grant; evict east-0; wait")
	require.NoError(t, err)
	run := func(s script) *failure {
		has := func(verb string) bool {
			return slices.ContainsFunc(s, func(next step) bool { return next.verb == verb })
		}
		if !has("crash") || !has("evict") {
			return nil
		}
		return &failure{&violation{rule: ruleQuorum}, s}
	}
	require.Equal(t, "setup; crash east-1; evict east-0", shrinkFailure(run(s), run).script.String())
}
