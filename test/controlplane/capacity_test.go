package controlplane

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var allNodes = append(slices.Clone(hosts), spare)

// fleet is several control planes that may run on all four nodes.
type fleet struct {
	*env
	// memory has the size of each control plane's members in Gi.
	memory map[string]int
	names  []string
}

// takeRoom makes a node smaller, with a pod that nothing creates again.
func (e *env) takeRoom(node string, gibibytes int) {
	e.create(`{apiVersion: v1, kind: Pod, metadata: {generateName: ballast-, labels: {app: ballast}}, spec: {nodeName: %s,
	  terminationGracePeriodSeconds: 0, tolerations: [{key: %s}], containers: [{name: a, image: a, resources: {requests: {memory: %dGi}}}]}}`,
		node, harness.SpareTaint, gibibytes)
}

func (e *env) newFleet(random *rand.Rand) fleet {
	f := fleet{env: e, memory: map[string]int{}}
	for _, node := range allNodes {
		e.takeRoom(node, 1+random.IntN(80))
	}
	for i := range 2 + random.IntN(2) {
		f.names = append(f.names, fmt.Sprint("cp", random.IntN(1000), "-", i))
		f.memory[f.names[i]] = 12 + random.IntN(36)
	}
	return f
}

func (f fleet) spec(name string) []string {
	return []string{installedSpec, toleratesSpare, fmt.Sprintf("{memory: %dGi, terminationGracePeriodSeconds: 1, deletionPolicy: Delete}", f.memory[name])}
}

// verdict returns the worst result of the check hosts.
func (f fleet) verdict() preflight.Status {
	var manifests []string
	for _, name := range f.names {
		manifests = append(manifests, f.manifest(name, f.spec(name)...))
	}
	command := f.start("preflight", "-n", f.namespace, "-o", "json", "-f", harness.File(f, strings.Join(manifests, "\n---\n")))
	require.Contains(f, []int{0, 3}, command.Exit(f), command.Text())
	var report struct{ Results preflight.Report }
	require.NoError(f, json.Unmarshal([]byte(command.Out.String()), &report))
	results := slices.DeleteFunc(report.Results, func(r preflight.Result) bool { return r.Check != "hosts" })
	return results.With(preflight.Failed, preflight.Warning, preflight.NotChecked, preflight.Passed)[0].Status
}

func (f fleet) planes() (all []plane) {
	for _, name := range f.names {
		all = append(all, plane{f.env, name})
	}
	return all
}

func isUnschedulable(pod *corev1.Pod) bool {
	return pod.Spec.NodeName == "" && slices.ContainsFunc(pod.Status.Conditions, func(c corev1.PodCondition) bool { return c.Reason == corev1.PodReasonUnschedulable })
}

// waitScheduler waits until each member has a node other than lost, or has been refused. It returns the refused ones.
func (f fleet) waitScheduler(lost string) (refused []string) {
	f.eventually("the scheduler has seen every member", func() bool {
		var pods corev1.PodList
		f.list(&pods, client.MatchingLabels{"kubevirt.io": "virt-launcher"})
		refused = nil
		placed := 0
		for i := range pods.Items {
			if pod := &pods.Items[i]; isUnschedulable(pod) {
				refused = append(refused, metav1.GetControllerOf(pod).Name)
			} else if pod.Spec.NodeName != "" && pod.Spec.NodeName != lost && pod.Status.Phase == corev1.PodRunning {
				placed++
			}
		}
		return placed+len(refused) == 3*len(f.names)
	})
	return refused
}

func (f fleet) createAll() (refused []string) {
	for _, name := range f.names {
		f.createPlane(name, f.spec(name)...)
	}
	return f.waitScheduler("")
}

func (f fleet) removeAll() {
	f.kubectl("delete", "vcp", "--all").succeeds()
	f.kubectl("delete", "pods", "-l", "app=ballast").succeeds()
	f.eventually("the pods are gone", func() bool { return f.kubectl("get", "pods", "-o", "name").succeeds() == "" })
}

// forEachFleet calls check for the seeded fleets that get the verdict, until it has seen enough.
func forEachFleet(t *testing.T, verdict preflight.Status, check func(fleet, *rand.Rand) (isEnough bool)) {
	t.Helper()
	e := newEnv(t)
	t.Cleanup(func() { e.kubectl("delete", "pods", "-l", "app=ballast").succeeds() })
	for seed, isEnough := uint64(0), false; !isEnough; seed++ {
		require.Less(t, seed, uint64(40), "the fleets do not have every outcome")
		random := rand.New(rand.NewPCG(seed, 0))
		f := e.newFleet(random)
		if f.verdict() == verdict {
			t.Log("seed", seed, f.memory)
			isEnough = check(f, random)
		}
		f.removeAll()
	}
}

func TestFleetThatPreflightFailsDoesNotStart(t *testing.T) {
	fleets := 0
	forEachFleet(t, preflight.Failed, func(f fleet, _ *rand.Rand) bool {
		refused := f.createAll()
		require.NotEmpty(t, refused)
		p := plane{f.env, refused[0][:strings.LastIndex(refused[0], "-")]}
		require.Regexp(t, "Insufficient memory.*move other pods off a node", p.waitCondition(v1alpha1.Placed, "False", "NoFreeHost"))
		p.eventually("the drain's blocker names what is short", func() bool {
			return strings.Contains(meta.FindStatusCondition(p.object().Status.Conditions, v1alpha1.Drainable).Message, "with enough memory")
		})
		fleets++
		return fleets == 4
	})
}

func TestFleetThatPreflightPassesStartsAndGrowsOnlyIntoRoom(t *testing.T) {
	outcomes := map[string]int{}
	forEachFleet(t, preflight.Passed, func(f fleet, random *rand.Rand) bool {
		require.Empty(t, f.createAll())
		for _, p := range f.planes() {
			p.waitHealthy()
		}
		for _, p := range f.planes() {
			p.patchSpec(fmt.Sprintf("memory: %dGi", f.memory[p.name]+2+random.IntN(40)))
		}
		for _, reason := range f.waitRollouts() {
			outcomes[reason]++
		}
		return outcomes[v1alpha1.ReasonUpToDate] >= 2 && outcomes[v1alpha1.ReasonInsufficientCapacity] >= 2
	})
}

// waitRollouts waits until all members are healthy, and every rollout has finished or waits for room. It returns their reasons.
// A member that was stopped and finds no node never becomes healthy.
func (f fleet) waitRollouts() (reasons []string) {
	f.eventually("each rollout has finished or is held", func() bool {
		reasons = nil
		for _, p := range f.planes() {
			o := p.object()
			c := meta.FindStatusCondition(o.Status.Conditions, v1alpha1.Progressing)
			isSettled := c.Reason == v1alpha1.ReasonUpToDate || c.Reason == v1alpha1.ReasonInsufficientCapacity
			if !isSettled || c.ObservedGeneration != o.Generation || o.Status.HealthyMembers != 3 {
				return false
			}
			reasons = append(reasons, c.Reason)
		}
		return true
	})
	return reasons
}

var staysDown = regexp.MustCompile(`(?m)^warning: (.*): the member (would|may) stay down`)

// stranded returns the verb with which check-drain says that a member of the node stays down.
func (f fleet) stranded(node string) map[string]string {
	verbs := map[string]string{}
	for _, match := range staysDown.FindAllStringSubmatch(f.run(0, "check-drain", node), -1) {
		for name := range strings.SplitSeq(match[1], ", ") {
			verbs[strings.TrimPrefix(name, f.namespace+"/")] = match[2]
		}
	}
	return verbs
}

func TestMemberThatHasFailoverRoomComesBackAfterItsNodeIsLost(t *testing.T) {
	stayedDown := map[bool]int{}
	forEachFleet(t, preflight.Passed, func(f fleet, random *rand.Rand) bool {
		require.Empty(t, f.createAll())
		for _, p := range f.planes() {
			p.waitHealthy()
		}
		lost := f.planes()[0].host(random.IntN(3))
		for _, node := range allNodes {
			f.takeRoom(node, 1+random.IntN(20))
		}
		f.kubectl("annotate", "node", lost, "--overwrite", "test="+f.names[0]).succeeds() // which starts a round early
		f.requireConditionsAgreeWithCheckDrain()
		var moving []string
		for _, p := range f.planes() {
			for _, m := range p.object().Status.Members {
				if m.Host == lost {
					moving = append(moving, m.Name)
				}
			}
		}
		stranded := f.stranded(lost)
		restore := f.loseNode(lost)
		refused := f.waitScheduler(lost)
		for _, name := range moving {
			if stranded[name] != "may" {
				require.Equal(t, stranded[name] == "would", slices.Contains(refused, name), name)
				stayedDown[slices.Contains(refused, name)]++
			}
		}
		restore()
		return stayedDown[true] >= 2 && stayedDown[false] >= 2
	})
}

func (f fleet) requireConditionsAgreeWithCheckDrain() {
	var stranded string
	for _, node := range allNodes {
		stranded += fmt.Sprint(f.stranded(node))
	}
	for _, p := range f.planes() {
		status, reason, value := metav1.ConditionTrue, v1alpha1.ReasonRoomAvailable, 1
		if strings.Contains(stranded, p.name) {
			status, reason, value = metav1.ConditionFalse, v1alpha1.ReasonRoomUsedUp, 0
		}
		message := p.waitCondition(v1alpha1.FailoverReady, status, reason)
		require.Equal(p, value == 0, strings.Contains(p.run(0, "status", "-n", p.namespace), message))
		sample := fmt.Sprintf("_failover_ready{control_plane=%q,control_plane_namespace=%q,reason=%q} %d\n", p.name, p.namespace, reason, value)
		p.eventually(sample, func() bool { return strings.Contains(p.metrics.Must(p, "GET /metrics", nil).Text, sample) })
	}
}

// loseNode stops a node and fences it.
func (e *env) loseNode(node string) (restore func()) {
	e.patch(e.node(node), "metadata: {annotations: {%s: 'true'}}", guest.KeyNodeDown)
	e.eventually(node+" is not ready", func() bool { return !isSchedulable(e.node(node)) })
	e.kubectl("taint", "node", node, corev1.TaintNodeOutOfService+"=nodeshutdown:NoExecute").succeeds()
	restore = sync.OnceFunc(func() {
		e.kubectl("taint", "node", node, corev1.TaintNodeOutOfService+"-").succeeds()
		e.patch(e.node(node), "metadata: {annotations: {%s: null}}", guest.KeyNodeDown)
		e.eventually(node+" has recovered", func() bool { return isSchedulable(e.node(node)) })
	})
	e.Cleanup(restore)
	return restore
}
