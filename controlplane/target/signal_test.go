package target

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

const withProbe = "readinessProbe: {httpGet: {path: /readyz}}"

// listOfThree repeats an item for the nodes prod-0 to prod-2. format takes the index, and then first or others.
func listOfThree(format, first, others string) string {
	format = "\n- " + format
	return "items:" + fmt.Sprintf(format, 0, first) + fmt.Sprintf(format, 1, others) + fmt.Sprintf(format, 2, others)
}

func etcdPods(container, firstReady string) string {
	return listOfThree("{spec: {nodeName: prod-%d, containers: [{"+container+"}]}, status: {conditions: [{type: Ready, status: '%s'}]}}", firstReady, "True")
}

func apiServerLeases(first, others string) string {
	return listOfThree("{metadata: {labels: {kubernetes.io/hostname: Prod-%d.example.com}}, spec: {renewTime: '%s', leaseDurationSeconds: 3600}}", first, others)
}

func voterNodes(first string) string {
	return listOfThree("{metadata: {name: prod-%d}, status: {conditions: [{type: Ready, status: 'True'}, {type: EtcdIsVoter, status: '%s'}]}}", first, "True")
}

// Sound clusters of each distribution.
var (
	soundOpenShift = withFirstNode("", "", "first").with("pods", etcdPods(withProbe, "True"))
	kubeadm        = soundOpenShift.with("cluster", "").with("leases", apiServerLeases("NOW", "NOW"))
	rke2           = kubeadm.with("nodes", voterNodes("True")).with("pods", etcdPods("", "True"))
	k3s            = rke2.with("pods", "{}")
	talos          = k3s.with("nodes", listOfThree("{metadata: {name: prod-%d}, status: {nodeInfo: {osImage: Talos (%s)}, "+ready+"}}", "v1.12.6", "v1.12.6"))
)

// settle polls a target twice, so far apart that every writer is then either alive or silent.
func (s *testEnv) settle(target responses) []quorum.Verdict {
	s.target = target
	s.verdicts()
	s.time = s.time.Add(40 * time.Second)
	return s.verdicts()
}

// summarize has a word for each member.
func summarize(verdicts []quorum.Verdict) string {
	var words []string
	for _, v := range verdicts {
		switch {
		case !v.Problem.Exists():
			words = append(words, "good")
		case v.Unknown || v.Inconclusive:
			words = append(words, "unknown")
		default:
			words = append(words, "bad")
		}
	}
	return strings.Join(words, " ")
}

const (
	allGood    = "good good good"
	firstBad   = "bad good good"
	allUnknown = "unknown unknown unknown"
)

func TestStaleAndFalseSignalsAreNoEvidence(t *testing.T) {
	firstCannotWrite := apiServerLeases("old", "NOW")
	operatorDown := soundOpenShift.with(operatorLock, operatorLease("old"))
	cannotList := strings.Replace(openShift["cluster"], "[", "[{type: EtcdMembersControllerDegraded, status: 'True'}, ", 1)
	for name, c := range map[string]struct {
		target        responses
		want, problem string
	}{
		// Kubernetes 1.34: cmd/kubeadm/app/features/features.go, pkg/controlplane/apiserver/server.go.
		"kubeadm: the kubelet cannot report through a dead etcd": {kubeadm.with("leases", firstCannotWrite).with("lease of prod-0", nodeLease("old", 40)), firstBad, "API server"},
		"kubeadm: only the kubelet is silent":                    {kubeadm.with("lease of prod-0", nodeLease("old", 40)), "unknown good good", "kubelet"},
		"kubeadm: the node's Lease is missing":                   {kubeadm.with("lease of prod-0", "{}"), "unknown good good", "kubelet"},
		"kubeadm: nobody can write":                              {kubeadm.with("leases", apiServerLeases("old", "old")), allUnknown, "NOSPACE"},

		// cluster-etcd-operator b4786ae33: pkg/operator/etcdmemberscontroller/etcdmemberscontroller.go, pkg/cmd/readyz/readyz.go.
		"OpenShift: the operator has not noticed yet":     {soundOpenShift.with("pods", etcdPods(withProbe, "False")), firstBad, "etcd pod"},
		"OpenShift: the operator is down":                 {operatorDown, allUnknown, "operator is not running"},
		"OpenShift: the operator is down with an etcd":    {operatorDown.with("pods", etcdPods(withProbe, "False")), "bad unknown unknown", "etcd pod"},
		"OpenShift: the operator cannot list the members": {soundOpenShift.with("cluster", cannotList), allUnknown, "cannot check the members"},
		"OpenShift: a pod is ready without its peers":     {soundOpenShift.with("cluster", etcdStatus("2 of 3 members are available, prod-0 is unhealthy")), firstBad, "unavailable"},

		// RKE2 6ce1a80: pkg/podtemplate/spec.go gives etcd no readiness probe.
		"RKE2: a pod is ready without its peers": {rke2.with("nodes", voterNodes("False")), firstBad, "not voting"},

		// k3s since 1.27.8: pkg/etcd/etcd.go sets EtcdIsVoter from the leader of etcd, which has no Lease.
		"k3s: a ready node is no voter":   {k3s.with("nodes", voterNodes("False")), firstBad, "not voting"},
		"k3s: EtcdIsVoter is out of date": {k3s.with("leases", firstCannotWrite), firstBad, "API server"},

		// Talos 00270f1: controllers/k8s/control_plane.go gives an API server only its own etcd.
		"Talos: the kubelet reports through another member": {talos.with("leases", firstCannotWrite), firstBad, "API server"},
		"Talos: the API server's Lease has expired":         {talos.with("leases", regexp.MustCompile(".*Prod-0.*").ReplaceAllString(talos["leases"], "")), firstBad, "API server"},
		"Talos: a host with another name cannot write":      {talos.with("leases", strings.Replace(firstCannotWrite, "Prod-0", "other", 1)), firstBad, "API server"},

		"k0s: controllers have no node": {k3s.with("nodes", "{}"), allUnknown, "k0s"},
	} {
		t.Run(name, func(t *testing.T) {
			verdicts := newTestEnv(t).settle(c.target)
			require.Equal(t, c.want, summarize(verdicts))
			require.Contains(t, verdicts[0].Problem.String(), c.problem)
		})
	}
}

func TestEtcdIsVerifiedOnlyWhereItsFailureWouldShow(t *testing.T) {
	for name, c := range map[string]struct {
		target   responses
		verified bool
	}{
		"OpenShift": {soundOpenShift, true},
		"kubeadm":   {kubeadm, true},
		"RKE2":      {rke2, true},
		"k3s":       {k3s, true},
		"Talos":     {talos, true},

		"OpenShift without the operator's Lease":  {soundOpenShift.with(operatorLock, ""), false},
		"pods without a readiness probe":          {kubeadm.with("pods", rke2["pods"]), false},
		"one host has another name than its node": {k3s.with("leases", strings.Replace(k3s["leases"], "Prod-0", "other", 1)), true},
		"two hosts have other names":              {k3s.with("leases", strings.Replace(k3s["leases"], "Prod", "other", 2)), false},
		"k3s without Leases of API servers":       {k3s.with("leases", "{}"), false},
		"external etcd":                           {kubeadm.with("pods", "{}"), false},
		"Talos whose Leases name other hosts":     {talos.with("leases", strings.ReplaceAll(talos["leases"], "Prod", "other")), false},
	} {
		t.Run(name, func(t *testing.T) {
			verdicts := newTestEnv(t).settle(c.target)
			require.Equal(t, allGood, summarize(verdicts))
			require.Equal(t, c.verified, !verdicts[0].NodesOnly)
			require.False(t, verdicts[0].Limited)
		})
	}
}

func TestReleasedConnectionKeepsItsChecks(t *testing.T) {
	const denied = "!403"
	for name, c := range map[string]struct {
		target      responses
		key, broken string
	}{
		"OpenShift": {soundOpenShift.with("pods", denied).with("guard pods", denied).with(operatorLock, denied), "cluster", etcdStatus("2 of 3 members are available, prod-0 is unhealthy")},
		"kubeadm":   {kubeadm.with("leases", denied), "pods", etcdPods(withProbe, "False")},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			verdicts := s.settle(c.target.with("node leases", denied))
			require.Equal(t, allGood, summarize(verdicts))
			require.True(t, verdicts[0].Limited)
			require.False(t, verdicts[0].NodesOnly)
			require.Equal(t, firstBad, summarize(s.settle(s.target.with(c.key, c.broken))))
		})
	}
}

func TestVotersOfAStoppedOperatorLetNoMemberBeDeleted(t *testing.T) {
	s := newTestEnv(t)
	require.NotZero(t, s.settle(soundOpenShift.with("etcd-endpoints", "data: {b2: 192.0.2.2, c3: 192.0.2.3}"))[0].Left)
	require.Zero(t, s.settle(s.target.with(operatorLock, operatorLease("old")))[0].Left)
}

// cluster-etcd-operator b4786ae33, pkg/operator/starter.go, points the probe of a guard pod at etcd's /readyz. In library-go
// c56f4c30de58, pkg/operator/staticpod/controller/guard/manifests/guard-pod.yaml, it fails after three attempts of 5 s each.
// guard_controller.go creates no pod on a cordoned node.
func TestHungEtcdOnOpenShiftShowsInTheFirstCheckAfterItsGuardPodFails(t *testing.T) {
	for name, c := range map[string]struct{ pod, want string }{
		"ready":           {"{spec: {nodeName: prod-0}, status: {phase: Running, " + ready + "}}", allGood},
		"its probe fails": {"{spec: {nodeName: prod-0}, status: {phase: Running}}", firstBad},
		"missing":         {"", allGood},
		"not started":     {"{spec: {nodeName: prod-0}, status: {phase: Pending}}", allGood},
		"evicted":         {"{metadata: {deletionTimestamp: now}, spec: {nodeName: prod-0}, status: {phase: Running}}", allGood},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			s.settle(soundOpenShift)
			s.target = soundOpenShift.with("guard pods", "items: ["+c.pod+"]")
			require.Equal(t, c.want, summarize(s.verdicts()))
			require.Equal(t, c.want == allGood, s.observe().DisruptionAllowed())
		})
	}
}
