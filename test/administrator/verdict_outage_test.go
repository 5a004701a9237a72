package administrator

import "testing"

// store gives the controller time to act on all that has happened.
func (s *story) store() { s.note(func(o *observer) { o.stored = o.now }) }

func (s *story) loseGuard() {
	s.store()
	s.note(func(o *observer) { o.guarded = never })
}

func (s *story) stopEtcd(member string) {
	s.write(memberRef(kindVMI, member), func(o *snapshot) { o.etcdStopped = true })
}

func (s *story) addDeadVoter() {
	s.note(func(o *observer) { o.addDeadVoter(memberName(east, physicalIndex)) })
}

func (s *story) setRunning(member string, runs bool) {
	s.write(memberRef(kindVMI, member), func(o *snapshot) { o.running, o.ready = runs, runs })
}

func (s *story) deletePDB() { s.write(memberRef(kindPDB, east), func(o *snapshot) { o.gone = true }) }

func (s *story) dropRule() {
	s.write(memberRef(kindVCP, east), func(o *snapshot) { o.needsConnection = true })
}

// evictAfter returns a story in which these things happen to a connected control plane before east-0 is evicted.
func evictAfter(events ...func(*story)) func(*story) {
	return func(s *story) {
		s.connect()
		for _, event := range events {
			event(s)
		}
		s.evict("east-0")
	}
}

func TestObserverExcusesALostGuardOnlyForWhatBeginsLater(t *testing.T) {
	detect, loseGuard := (*story).detect, (*story).loseGuard
	crash := func(s *story) { s.crash("east-1") }
	stopEtcd := func(s *story) { s.stopEtcd("east-1") }
	deleteClaim := func(s *story) { s.deleteClaim("east-0-etcd") }
	evictOther := func(s *story) { s.evict("east-1") }
	loseDisk := func(s *story) {
		s.setRunning("east-1", false)
		s.loseClaim("east-1-etcd")
		s.createBlank("east-1-etcd", true)
	}
	start := func(s *story) { s.setRunning("east-1", true) }
	verdicts{
		"a sound control plane":                {evictAfter(loseGuard), ""},
		"a crash before":                       {evictAfter(crash, loseGuard), ruleUnguarded},
		"a crash after":                        {evictAfter(loseGuard, crash), ""},
		"a dead etcd before":                   {evictAfter(stopEtcd, detect, loseGuard), ruleUnguarded},
		"a dead etcd that was not yet checked": {evictAfter(stopEtcd, loseGuard), ""},
		"a dead voter before":                  {evictAfter((*story).addDeadVoter, detect, loseGuard), ruleUnguarded},
		"a dead voter after":                   {evictAfter(loseGuard, (*story).addDeadVoter), ""},
		"a deleted claim before":               {evictAfter(deleteClaim, loseGuard), ruleUnguarded},
		"a deleted claim after":                {evictAfter(loseGuard, deleteClaim), ""},
		"another eviction after":               {evictAfter(loseGuard, evictOther), ruleUnguarded},
		"a start on a blank disk before":       {evictAfter(loseDisk, start, loseGuard), ruleUnguarded},
		"a start on a blank disk after":        {evictAfter(loseDisk, loseGuard, start), ""},
		"a PDB that is deleted before":         {evictAfter(crash, (*story).deletePDB, loseGuard), ruleUnguarded},
		"a PDB that is deleted after":          {evictAfter(crash, loseGuard, (*story).deletePDB), ""},
	}.check(t)
}

func TestObserverAsksForEvidenceAboutEtcd(t *testing.T) {
	stopEtcd := func(s *story) { s.stopEtcd("east-1") }
	verdicts{
		"a dead etcd":                          {evictAfter(stopEtcd, (*story).detect), ruleQuorum},
		"a dead etcd that was not yet checked": {evictAfter(stopEtcd), ""},
		"neither a target cluster nor the accepted rule": {func(s *story) {
			s.dropRule()
			s.evict("east-0")
		}, ruleEvidence},
	}.check(t)
}
