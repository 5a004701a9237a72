package targetcluster

import (
	"context"
	"net/http"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

type object = map[string]any

// writeTimeout outlasts an election.
const writeTimeout = 5 * time.Second

// AcceptsWrites asks the member's etcd itself whether it works.
func (m *Member) AcceptsWrites(t testing.TB) bool {
	ctx, cancel := context.WithTimeout(t.Context(), writeTimeout)
	defer cancel()
	r, err := m.etcd().Send(ctx, "POST /v3/kv/put", object{"key": []byte("probe")})
	return err == nil && r.Status == http.StatusOK
}

// LeadsEtcd reports whether its etcd is the Raft leader.
func (m *Member) LeadsEtcd(t testing.TB) bool {
	t.Helper()
	return m.call(t, "maintenance/status", object{})["leader"] == m.id(t)
}

// RemoveFromEtcd removes the member, whose etcd then exits.
func (m *Member) RemoveFromEtcd(t testing.TB) {
	t.Helper()
	m.Others()[0].call(t, "cluster/member/remove", object{"ID": m.id(t)})
}

// JoinAsLearner adds a removed member again, without its data.
func (m *Member) JoinAsLearner(t testing.TB) {
	t.Helper()
	m.Etcd.Kill()
	m.addLearner(t)
	m.startEmptyEtcd()
}

func (m *Member) addLearner(t testing.TB) {
	t.Helper()
	require.Zero(t, m.Others()[0].EtcdMembers(t)[m.Name], "etcd still lists %s", m.Name)
	m.Others()[0].call(t, "cluster/member/add", object{"peerURLs": []string{m.peerURL}, "isLearner": true})
}

func (m *Member) startEmptyEtcd() {
	m.dataDir = m.cluster.t.TempDir()
	m.startEtcd("existing")
}

// Promote gives a learner its vote.
func (m *Member) Promote(t testing.TB) {
	t.Helper()
	m.Others()[0].call(t, "cluster/member/promote", object{"ID": m.id(t)})
}

// RaiseSpaceAlarm makes the whole cluster refuse writes, as a full database of this member would.
func (m *Member) RaiseSpaceAlarm(t testing.TB) (disarm func()) {
	t.Helper()
	id := m.id(t)
	set := func(action string) {
		m.Others()[0].call(t, "maintenance/alarm", object{"action": action, "alarm": "NOSPACE", "memberID": id})
	}
	set("ACTIVATE")
	return func() { set("DEACTIVATE") }
}

// EtcdMember is an entry of etcd's member list.
type EtcdMember struct {
	// ID is decimal.
	ID        string
	IsLearner bool
}

// EtcdMembers returns the member list that this member's etcd has, by the names of the cluster's members. It needs no quorum.
func (m *Member) EtcdMembers(t testing.TB) map[string]EtcdMember {
	t.Helper()
	members := map[string]EtcdMember{}
	for _, entry := range m.call(t, "cluster/member/list", object{})["members"].([]any) {
		listed := entry.(object)
		// An entry has no name until its etcd has started.
		i := slices.IndexFunc(m.cluster.Members, func(peer *Member) bool { return peer.peerURL == listed["peerURLs"].([]any)[0] })
		members[m.cluster.Members[i].Name] = EtcdMember{ID: listed["ID"].(string), IsLearner: listed["isLearner"] == true}
	}
	return members
}

// id asks another member, so that it works for a dead one too.
func (m *Member) id(t testing.TB) string {
	t.Helper()
	id := m.Others()[0].EtcdMembers(t)[m.Name].ID
	require.NotEmpty(t, id, "%s is not in etcd", m.Name)
	return id
}

// call repeats a request until it succeeds. etcd refuses to change its members for some seconds after one has connected.
func (m *Member) call(t testing.TB, method string, request object) object {
	t.Helper()
	var r harness.Response
	harness.Eventually(t, func() bool {
		r = m.etcd().Try(t, "POST /v3/"+method, request)
		return r.Status == http.StatusOK
	}, "%s fails on %s: %v", method, m.Name, &r)
	return r.Body
}

func (m *Member) etcd() harness.Client { return harness.Client{URL: m.etcdURL} }
