package target

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
)

// The roles are those of k3s, whose server RKE2 uses too. In k3s 144f5ad33319, pkg/etcd/metadata_controller.go gives the
// role etcd to every server that runs etcd, and takes it from any other. setNodeLabelsAndAnnotations gives the role
// control-plane only to a server that runs an API server.
const (
	bothRoles = "control-plane etcd"
	etcdOnly  = "etcd"
	apiOnly   = "control-plane"

	voting    = "conditions: [{type: Ready, status: 'True'}, {type: EtcdIsVoter, status: 'True'}]"
	etcdFails = "conditions: [{type: Ready, status: 'True'}, {type: EtcdIsVoter, status: 'False', reason: Unhealthy}]"
	down      = "conditions: [{type: Ready, status: Unknown}, {type: EtcdIsVoter, status: 'False', reason: Unhealthy}]"
)

func roleLabels(roles string) string {
	var labels []string
	for role := range strings.FieldsSeq(roles) {
		labels = append(labels, rolePrefix+role+": 'true'")
	}
	return "labels: {" + strings.Join(labels, ", ") + "}"
}

// server is a Node of k3s or RKE2.
type server struct{ name, roles, status string }

// splitCluster has the members prod-0 to prod-2, like first except for their names, and some other servers.
func splitCluster(distribution string, first server, others ...server) responses {
	members := []server{{"prod-0", first.roles, first.status}, {"prod-1", first.roles, first.status}, {"prod-2", first.roles, first.status}}
	nodes, pods, leases := "items:", "items:", "items:"
	for _, s := range append(members, others...) {
		nodes += fmt.Sprintf("\n- {metadata: {name: %s, %s}, status: {%s}}", s.name, roleLabels(s.roles), s.status)
		if distribution == "RKE2" && strings.Contains(s.roles, etcdOnly) {
			pods += "\n- {spec: {nodeName: " + s.name + "}, status: {" + ready + "}}"
		}
		if strings.Contains(s.roles, apiOnly) && s.status != "" {
			leases += "\n- {metadata: {labels: {kubernetes.io/hostname: " + s.name + "}}, spec: {renewTime: NOW}}"
		}
	}
	return k3s.with("nodes", nodes).with("pods", pods).with("leases", leases)
}

// replace changes the first occurrence in one response.
func (rs responses) replace(name, from, to string) responses {
	return rs.with(name, strings.Replace(rs[name], from, to, 1))
}

var (
	fullServer = server{roles: bothRoles, status: voting}
	etcdServer = server{roles: etcdOnly, status: voting}
	apiServer  = server{"api", apiOnly, ready}
)

func TestOnlyServersWithTheRoleEtcdVoteWhereSomeHaveIt(t *testing.T) {
	for name, c := range map[string]struct {
		others           []server
		working, failing int
	}{
		"two etcd-only servers are down":           {[]server{{"e1", etcdOnly, down}, {"e2", etcdOnly, down}}, 0, 2},
		"only the etcd of one has failed":          {[]server{{"e1", etcdOnly, etcdFails}, {"e2", etcdOnly, voting}}, 1, 1},
		"they work without a Lease of API servers": {[]server{{"e1", etcdOnly, voting}, {"e2", etcdOnly, voting}}, 2, 0},
		"a server without etcd works":              {[]server{apiServer}, 0, 0},
		"two servers without etcd are down":        {[]server{{"a1", apiOnly, ""}, {"a2", apiOnly, ""}}, 0, 0},
	} {
		for _, distribution := range []string{"k3s", "RKE2"} {
			t.Run(distribution+": "+name, func(t *testing.T) {
				target := splitCluster(distribution, fullServer, c.others...)
				s := newTestEnv(t)
				require.Equal(t, allGood, summarize(s.settle(target)))
				g := s.observe()
				require.Empty(t, g.Unverified)
				require.Equal(t, []int{c.working, c.failing}, []int{g.OtherNodes.Working, g.OtherNodes.Failing})
				require.Equal(t, c.failing == 0, g.DisruptionAllowed(), g.OtherNodes.Blocker)
				require.Zero(t, g.OtherNodes.Warning, "nobody is told to delete a Node")
				require.NoError(t, verify(t, target))
			})
		}
	}
}

// In k3s, pkg/etcd/etcd.go checks all members every 15 s, and sets EtcdIsVoter on the Nodes with the role etcd.
func TestMemberWithoutAnAPIServerIsJudgedByItsVoterCondition(t *testing.T) {
	sound := splitCluster("k3s", etcdServer, apiServer)
	mixed := splitCluster("k3s", fullServer).replace("nodes", roleLabels(bothRoles), roleLabels(etcdOnly))
	for name, c := range map[string]struct {
		target   responses
		want     string
		verified bool
	}{
		"all work":                       {sound, allGood, true},
		"its etcd fails":                 {sound.replace("nodes", voting, etcdFails), firstBad, true},
		"its kubelet is silent":          {sound.with("lease of prod-0", nodeLease("old", 40)), "unknown good good", true},
		"one lacks the condition":        {sound.replace("nodes", voting, ready), allGood, false},
		"only one lacks an API server":   {mixed.replace("leases", "NOW", "old"), allGood, true},
		"another's Lease is not its own": {splitCluster("k3s", fullServer, apiServer).replace("leases", "prod-0", "prod-1"), firstBad, true},
	} {
		t.Run(name, func(t *testing.T) {
			verdicts := newTestEnv(t).settle(c.target)
			require.Equal(t, c.want, summarize(verdicts))
			require.Equal(t, c.verified, !verdicts[0].NodesOnly)
		})
	}
	require.NoError(t, verify(t, sound))
}

func TestMembersThatRunNoEtcdAreRefusedWithThatReason(t *testing.T) {
	const reason = "runs no etcd"
	withoutEtcd := server{roles: apiOnly, status: ready}
	for name, c := range map[string]struct {
		target responses
		want   string
	}{
		"RKE2":                         {splitCluster("RKE2", withoutEtcd, server{"e1", etcdOnly, voting}), allUnknown},
		"k3s":                          {splitCluster("k3s", withoutEtcd, server{"e1", etcdOnly, voting}), allUnknown},
		"beside a server of all roles": {splitCluster("RKE2", withoutEtcd, server{"e1", bothRoles, voting}), allUnknown},
		"only one member":              {splitCluster("k3s", fullServer).replace("nodes", roleLabels(bothRoles), roleLabels(apiOnly)), "unknown good good"},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			verdicts := s.settle(c.target)
			require.Equal(t, c.want, summarize(verdicts))
			require.Contains(t, verdicts[0].Problem.String(), reason)
			require.False(t, s.observe().DisruptionAllowed())
			err := verify(t, c.target)
			require.ErrorContains(t, err, "member prod-0 "+reason)
			require.NotContains(t, err.Error(), "delete its Node")
		})
	}
}

func TestVerifyRejectsAnotherClusterWithSeparateRoles(t *testing.T) {
	other := splitCluster("k3s", etcdServer, apiServer)
	err := verify(t, other.with("nodes", strings.ReplaceAll(other["nodes"], "prod-", "test-")))
	require.ErrorContains(t, err, "wrong cluster")
	require.NotContains(t, err.Error(), "delete its Node")
}

func TestRoleEtcdOfSomeOtherNodeHidesNoVoter(t *testing.T) {
	labeled := "items:\n- {metadata: {name: database, " + roleLabels(etcdOnly) + "}}"
	s := newTestEnv(t)
	require.Equal(t, allGood, summarize(s.settle(soundOpenShift.replace("nodes", "items:", labeled))))
	require.Zero(t, s.observe().OtherNodes.Warning)
	require.True(t, s.observe().DisruptionAllowed(), "OpenShift gives that role no meaning")

	require.Equal(t, allGood, summarize(s.settle(kubeadm.withWorkingNode("metal").replace("nodes", "items:", labeled))))
	require.Equal(t, 1, s.observe().OtherNodes.Working, "a Node with an etcd pod votes")
}

// withArbiter adds an arbiter that is no member. In cluster-etcd-operator bba8f344c (release-4.22), pkg/operator/starter.go
// runs etcd on the Nodes with the role master or arbiter.
func withArbiter(annotations, spec string) responses {
	node := fmt.Sprintf("\n- {metadata: {name: arbiter, %s, annotations: {%s}}, spec: {%s}, status: {addresses: [{address: 192.0.2.9}], %s}}",
		roleLabels("arbiter"), annotations, spec, ready)
	return soundOpenShift.with("nodes", soundOpenShift["nodes"]+node).
		with("pods", soundOpenShift["pods"]+"\n- {spec: {nodeName: arbiter}, status: {"+ready+"}}").
		with("etcd-endpoints", "data: {a: 192.0.2.1, b: 192.0.2.2, c: 192.0.2.3, d: 192.0.2.9}")
}

func TestArbiterThatIsNoMemberCountsLikeAnyVoter(t *testing.T) {
	for name, c := range map[string]struct {
		target responses
		cause  problem.Cause
	}{
		"it works":         {withArbiter("", ""), ""},
		"it is cordoned":   {withArbiter("", "unschedulable: true"), problem.OtherVoterUpdating},
		"it is updated":    {withArbiter(mco+"state: Working", ""), problem.OtherVoterUpdating},
		"its etcd is down": {withArbiter("", "").with("cluster", etcdStatus("3 of 4 members are available, arbiter is unhealthy")), problem.OtherVoterFailing},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			require.Equal(t, allGood, summarize(s.settle(c.target)))
			require.Equal(t, c.cause, s.observe().CheckNode("host-0").Cause)
			require.NoError(t, verify(t, c.target))
		})
	}
}

func TestArbiterCanBeAMember(t *testing.T) {
	asArbiter := func(target responses) responses {
		return target.replace("nodes", "name: prod-0,", "name: prod-0, "+roleLabels("arbiter")+",")
	}
	s := newTestEnv(t)
	require.Equal(t, allGood, summarize(s.settle(asArbiter(soundOpenShift))))
	require.True(t, s.observe().DisruptionAllowed())
	require.NoError(t, verify(t, s.target))

	s.settle(asArbiter(withFirstNode("", "unschedulable: true", "first")))
	require.Equal(t, problem.TargetUpdating, s.observe().CheckNode("host-1").Cause)
}

func TestRequestsOfACheckAreBounded(t *testing.T) {
	var many []server
	for i := range maxMembers {
		many = append(many, server{fmt.Sprint("e", i), etcdOnly, voting})
	}
	for name, c := range map[string]struct {
		target   responses
		requests int32
		err      error
	}{
		"OpenShift":                {soundOpenShift, 8 + 3, nil},
		"none for a non-voter":     {splitCluster("RKE2", fullServer, apiServer), 7 + 3, nil},
		"too many in all roles":    {splitCluster("k3s", fullServer, many...), 6, errTooManyMembers},
		"as many as are permitted": {splitCluster("k3s", fullServer, many[3:]...), 7 + maxMembers, nil},
	} {
		var requests atomic.Int32
		target, err := connect(serveFunc(t, func(r *http.Request) string {
			requests.Add(1)
			return c.target.to(r)
		}))
		require.NoError(t, err)
		_, err = target.readState(t.Context())
		require.ErrorIs(t, err, c.err, name)
		require.Equal(t, c.requests, requests.Load(), name)
	}
}
