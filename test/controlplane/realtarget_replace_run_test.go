package controlplane

import (
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/targetcluster"
)

const (
	// bystander is the member that no test replaces or breaks.
	bystander = 2
	// joinPause is how long the command sees each state of a member that joins. It is enough for several of its checks.
	joinPause = 6 * time.Second
	// maxRuns ends a test whose command makes no progress.
	maxRuns = 150
)

// parts has the UID of each object of a member. It is empty for one that is absent or being deleted.
type parts map[string]string

const (
	etcdMember = "etcd member"
	targetNode = "Node"
	instance   = "VMI"
)

// storedParts go only after the member has left etcd.
var storedParts = []string{"VM", "root DataVolume", "etcd DataVolume", "root PVC", "etcd PVC"}

// partsOf reads in the reverse order of a removal, so that a removal in the right order never looks wrong.
func (k kubeadmPlane) partsOf(name string) parts {
	k.Helper()
	uid := func(o client.Object) string {
		if o.GetDeletionTimestamp() != nil {
			return ""
		}
		return string(o.GetUID())
	}
	p := parts{"VM": uid(k.vm(name))}
	for _, disk := range []string{"root", "etcd"} {
		p[disk+" DataVolume"] = uid(get[cdiv1.DataVolume](k.env, name+"-"+disk))
		p[disk+" PVC"] = uid(k.claim(name + "-" + disk))
	}
	p[targetNode] = k.nodeUID(name)
	if id, err := strconv.ParseUint(k.etcdMembers()[name].ID, 10, 64); err == nil {
		p[etcdMember] = strconv.FormatUint(id, 16) // as etcdctl prints it
	}
	if vmi := k.vmi(name); !vmi.IsFinal() {
		p[instance] = string(vmi.UID) // its guest runs also while it is being deleted
	}
	return p
}

func (k kubeadmPlane) etcdMembers() map[string]targetcluster.EtcdMember {
	return k.cluster.Members[bystander].EtcdMembers(k)
}

func (k kubeadmPlane) nodeUID(name string) string {
	k.Helper()
	var r harness.Response
	k.eventually("the target cluster answers", func() bool {
		r = k.cluster.API().Try(k, "GET /api/v1/nodes/"+name, nil)
		return r.Status == http.StatusOK || r.Status == http.StatusNotFound
	})
	uid, _ := r.Body["metadata"].(map[string]any)["uid"].(string)
	return uid
}

// replacedMember follows a member from its old VM to the end of its join.
type replacedMember struct {
	*targetcluster.Member
	// created gets each new part when it is first seen.
	old, created parts
	isOff        bool
	// remaining are the steps of the join that have not run. guest is the VMI that runs them.
	remaining []targetcluster.JoinStep
	guest     string
}

func (m *replacedMember) powerOff() {
	m.PowerOff()
	m.isOff = true
}

func (m *replacedMember) hasJoined() bool { return len(m.remaining) == 0 }

// replacement plays the guests of the members that are replaced, and checks what must hold whenever the command is killed.
type replacement struct {
	kubeadmPlane
	// members are in the order in which they must be replaced.
	members   []*replacedMember
	bystander parts
	// sparesLastWrite lets the run that removes the annotation live.
	sparesLastWrite bool
	// hasBegun is true once a member has left etcd, and hasPaused after pauseBetweenMembers.
	hasBegun, hasPaused bool
}

func (k kubeadmPlane) expectReplacement(names ...string) *replacement {
	k.Helper()
	r := &replacement{kubeadmPlane: k, bystander: k.partsOf(k.cluster.Members[bystander].Name)}
	for _, name := range names {
		m := k.cluster.Members[slices.IndexFunc(k.cluster.Members, func(m *targetcluster.Member) bool { return m.Name == name })]
		r.members = append(r.members, &replacedMember{Member: m, old: k.partsOf(name), created: parts{}, remaining: m.JoinSteps()})
	}
	return r
}

// runWithKills repeats the command until a run ends by itself, and returns that run. It is killed before and after each write,
// and before each step of a join.
func (r *replacement) runWithKills(args ...string) *harness.Process {
	r.Helper()
	r.writes.spares = func() bool {
		var vcp v1alpha1.VirtualizedControlPlane
		err := r.client.Get(r.ctx(), client.ObjectKey{Namespace: r.namespace, Name: r.name}, &vcp)
		return r.sparesLastWrite && err == nil && vcp.Annotations[markers.Replacing] == ""
	}
	for n := 1; n < maxRuns; n++ {
		logged := len(r.writes.killLog.String())
		run := r.writes.startVictim(func() *harness.Process { return r.startReplace(args...) })
		joining := r.watch(run)
		run.Kill()
		r.Logf("run %d:\n%s%s", n, run.Out, r.writes.killLog.String()[logged:])
		if wasKilled := run.Exit(r) == -1; !wasKilled {
			return run
		}
		r.check()
		if joining != nil {
			r.join(joining)
		}
		if !r.hasPaused && strings.Contains(run.Out.String(), r.members[0].Name+": replaced and healthy") {
			r.pauseBetweenMembers()
		}
	}
	require.Fail(r, "the command makes no progress")
	return nil
}

// watch waits until the run has ended, or has seen a new guest for long enough. Then it returns that guest's member.
func (r *replacement) watch(run *harness.Process) (joining *replacedMember) {
	r.Helper()
	defer func() {
		if r.Failed() {
			r.Log("the last run:\n" + run.Text())
		}
	}()
	since := time.Now()
	r.eventually("the command writes or ends, or a new guest runs", func() bool {
		r.check()
		i := slices.IndexFunc(r.members, r.isReadyToJoin)
		if i < 0 {
			since = time.Now()
		} else if time.Since(since) > joinPause {
			joining = r.members[i]
		}
		return joining != nil || run.HasExited()
	})
	return joining
}

func (r *replacement) isReadyToJoin(m *replacedMember) bool {
	return !m.hasJoined() && m.created["VM"] != "" && !upSince(r.vmi(m.Name)).IsZero()
}

// join runs the member's next step while no command runs.
func (r *replacement) join(m *replacedMember) {
	r.Helper()
	m.guest = string(r.vmi(m.Name).UID)
	step := m.remaining[0]
	step.Run(r)
	r.Log("the new", m.Name, step.Result)
	m.remaining = m.remaining[1:]
	if m.hasJoined() {
		r.waitAllHealthy() // the controller gets the chance to end the replacement too early
	}
}

func (r *replacement) waitAllHealthy() {
	r.Helper()
	r.eventually("all members are healthy", func() bool { return r.object().Status.HealthyMembers == 3 })
}

// pauseBetweenMembers requires that drains wait while the first member is finished and the second has not begun.
func (r *replacement) pauseBetweenMembers() {
	r.Helper()
	r.waitAllHealthy()
	r.consistently("a drain waits for the next member", func() bool {
		return !slices.ContainsFunc(r.cluster.Members, func(m *targetcluster.Member) bool { return !r.isProtected(m.Name) })
	})
	r.hasPaused = true
}

func (r *replacement) allHaveJoined() bool { return r.members[len(r.members)-1].hasJoined() }

func (r *replacement) isProtected(name string) bool {
	return apierrors.IsTooManyRequests(r.evict(name, "All"))
}

// check requires what must hold at any time, and powers off the members whose old VMI is gone.
func (r *replacement) check() {
	r.Helper()
	for i, m := range r.members {
		now := r.partsOf(m.Name)
		if i > 0 && !r.members[i-1].hasJoined() {
			require.Equal(r, m.old, now, "%s must wait until %s has joined", m.Name, r.members[i-1].Name)
		}
		r.checkRemoval(m, now)
		r.checkNewParts(m, now)
		if !m.isOff && now[instance] != m.old[instance] {
			m.powerOff()
		}
	}
	name := r.cluster.Members[bystander].Name
	require.Equal(r, r.bystander, r.partsOf(name))
	require.GreaterOrEqual(r, r.countVoters(), 2)
	if r.hasBegun && !r.allHaveJoined() {
		require.True(r, r.isProtected(name), "%s can be evicted", name)
	}
}

func (r *replacement) checkRemoval(m *replacedMember, now parts) {
	r.Helper()
	if now[etcdMember] != m.old[etcdMember] {
		r.hasBegun = true
		require.NotEqual(r, m.old[instance], now[instance], "%s has left etcd while it ran", m.Name)
		return
	}
	for _, part := range append([]string{targetNode}, storedParts...) {
		require.Equal(r, m.old[part], now[part], "the %s of %s is deleted while etcd lists the member", part, m.Name)
	}
}

func (r *replacement) checkNewParts(m *replacedMember, now parts) {
	r.Helper()
	for _, part := range append([]string{etcdMember, targetNode}, storedParts...) {
		if m.created[part] == "" && now[part] != m.old[part] {
			m.created[part] = now[part]
		}
		if m.created[part] != "" {
			require.Equal(r, m.created[part], now[part], "the new %s of %s is deleted", part, m.Name)
		}
	}
	if m.guest != "" {
		require.Equal(r, m.guest, now[instance], "the new guest of %s is stopped", m.Name)
	}
}

func (r *replacement) countVoters() (voters int) {
	for _, m := range r.etcdMembers() {
		if !m.IsLearner {
			voters++
		}
	}
	return voters
}

// requireFinished requires three working voters, and that the command has removed only what was old.
func (r *replacement) requireFinished() {
	r.Helper()
	r.check()
	require.True(r, r.hasPaused, "the command was not killed between the members")
	var removals []string
	for _, m := range r.members {
		require.True(r, m.hasJoined(), "the command has not waited for %s", m.Name)
		for _, part := range append([]string{etcdMember, targetNode}, storedParts...) {
			require.NotEmpty(r, m.created[part], "%s has no new %s", m.Name, part)
		}
		removals = append(removals, "etcdctl member remove "+m.old[etcdMember], "DELETE /api/v1/nodes/"+m.Name)
		deleteVM := fmt.Sprintf("DELETE /apis/kubevirt.io/v1/namespaces/%s/virtualmachines/%s", r.namespace, m.Name)
		require.Contains(r, r.writes.killedAround(), deleteVM)
	}
	require.Subset(r, r.writes.killedAround(), removals)
	inTarget := slices.DeleteFunc(strings.Split(r.writes.log.String(), "\n"), func(request string) bool {
		return !strings.HasPrefix(request, "etcdctl") && !strings.Contains(request, "/api/v1/nodes")
	})
	require.Equal(r, removals, inTarget)

	require.Equal(r, 3, r.countVoters())
	require.Len(r, r.cluster.API().Get(r, "/api/v1/nodes").Body["items"], 3)
	require.NotContains(r, r.object().Annotations, markers.Replacing)
	r.waitHealthy()
	for _, m := range r.cluster.Members {
		require.True(r, m.AcceptsWrites(r))
		r.waitEvictable(m.Name)
	}
}
