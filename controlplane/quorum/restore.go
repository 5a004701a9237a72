package quorum

import (
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
)

// assessDisks sets the members' Evidence. Restored disks need no confirmation if the whole control plane was restored, or
// once the target cluster has shown the member's etcd as healthy for the stabilization period. It returns when the next
// such period ends, or the zero time.
func (o *Objects) assessDisks(g *Group, stabilization time.Duration, now time.Time) (until time.Time) {
	all := make([]*member.Evidence, len(g.Members))
	for i, m := range g.Members {
		m.Evidence = member.Assess(o.memberObjects(m), now)
		all[i] = m.Evidence
	}
	for _, m := range g.Members {
		if m.Evidence.RestoredDisk() == nil {
			continue
		}
		verified := member.IsWholeRestore(all)
		if verdict := o.currentVerdict(g, m, now); !verified && verdict.showsHealthyEtcd() {
			stable := verdict.Since.Add(stabilization)
			verified = !now.Before(stable)
			if !verified {
				until = sooner(until, stable)
			}
		}
		if verified {
			objects := o.memberObjects(m)
			objects.RestoreVerified = true
			m.Evidence = member.Assess(objects, now)
		}
	}
	return until
}

// showsHealthyEtcd is false for a target cluster that shows only its nodes, which can be ready without their etcd.
func (v *Verdict) showsHealthyEtcd() bool {
	isAboutAGuest := v != nil && v.VMIUID != ""
	return isAboutAGuest && !v.problem().Exists() && !v.NodesOnly
}
