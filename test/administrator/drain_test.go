package administrator

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// refusal is why a pod was not evicted from a node.
type refusal struct {
	node, message string
	// member is the one that the message is about, or else the pod's.
	member string
}

// drainEveryNode ends the faults that pass. What they did to the control planes stays, for the remedies to repair.
func (a *administrator) drainEveryNode() *violation {
	a.logf("ending the faults")
	for _, end := range []func([]string){a.grantAll, a.startController, a.recoverNodes, a.endOverrides, a.abort} {
		end(nil)
	}
	for _, plane := range planeNames {
		a.finishBoot(plane)
		a.removeSlowWebhook([]string{plane})
		if s := a.specs[plane]; s != nil && s.stabilization != stabilization {
			a.setStabilization([]string{plane, stabilization})
		}
		a.correctDisks([]string{plane})
		a.startEtcd([]string{plane})
		// Unmanaged VMs have a start timeout of ten minutes, so no refusal would name this fault in time.
		if a.specs[plane] == nil {
			a.attachVolumes([]string{plane})
		}
	}
	harness.Eventually(a, a.guardAnswers, "the guard answers")
	harness.Eventually(a, func() bool { return len(a.list(kindMaintenance, "")) == 0 }, "the maintenances have ended")
	a.uncordonAll(nil)
	for i, node := range nodeNames {
		mark := cordon
		if a.endsWithTaints {
			mark = drainTaints[i]
		}
		if v := a.drainWithRemedies(node, mark); v != nil {
			return v
		}
	}
	a.history.catchUp()
	return a.history.violation()
}

// drainWithRemedies does what kubectl drain does, but retries sooner.
func (a *administrator) drainWithRemedies(node, mark string) *violation {
	a.logf("draining %s (%s)", node, mark)
	a.closeNode(node, mark)
	defer a.patch(ref{kindNode, "", node}, "metadata: {annotations: {%s: null}}", overrideAnnotation)
	defer a.reopenNode(node)
	attempts := map[string]*attempt{}
	for began := time.Now(); ; time.Sleep(200 * time.Millisecond) {
		for _, plane := range planeNames {
			a.applyMissing(plane)
		}
		a.skipBackoffs()
		left, refusals := a.evictAll(node)
		if v := a.history.violation(); v != nil || left == 0 {
			return v
		}
		if time.Since(began) > *patience {
			a.logState()
			return &violation{ruleDrain, fmt.Sprintf("%d pods stay on %s: %v", left, node, refusals)}
		}
		for _, r := range refusals {
			a.tryRemedy(r, attempts)
		}
	}
}

var (
	memberInMessage = regexp.MustCompile(`\b(east|west)-\d(-clone)?\b`)
	durations       = regexp.MustCompile(` \(for \w+\)`)
)

func (a *administrator) launchersOn(node, plane string) []*snapshot {
	return slices.DeleteFunc(a.history.all(kindPod, plane), func(pod *snapshot) bool { return pod.node != node || !isLauncher(pod) })
}

// evictAll returns the number of launcher pods on the node, and the refusals.
func (a *administrator) evictAll(node string) (left int, refusals []refusal) {
	for _, plane := range planeNames {
		for _, pod := range a.launchersOn(node, plane) {
			left++
			if err := a.evict(pod.ref); err != nil && !apierrors.IsNotFound(err) && !apierrors.HasStatusCause(err, deletionStartedCause) {
				message := durations.ReplaceAllString(err.Error(), "")
				if vcp := a.get(memberRef(kindVCP, plane)); vcp != nil && strings.Contains(message, "disruption budget") { // a PDB names no cause
					message += " " + field[string](condition(vcp, "Drainable"), "message")
				}
				refusals = append(refusals, refusal{node, message, memberInMessage.FindString(message + " " + pod.name)})
			}
		}
	}
	return left, refusals
}

// attempt is the progress with one message.
type attempt struct {
	due  time.Time
	next int
}

// tryRemedy gives a refusal time to end by itself, and each remedy time to work.
func (a *administrator) tryRemedy(r refusal, attempts map[string]*attempt) {
	at := attempts[r.message]
	if at == nil {
		a.logf("  refused: %s", r.message)
		at = &attempt{due: time.Now().Add(300 * time.Millisecond)}
		attempts[r.message] = at
	}
	for tried := 0; tried < len(remedies) && time.Now().After(at.due); tried++ {
		next := remedies[at.next%len(remedies)]
		at.next++
		if regexp.MustCompile(next.phrase).MatchString(r.message) && next.apply(a, r) {
			a.logf("  tried the remedy for %q on %s", next.phrase, r.member)
			at.due = time.Now().Add(2 * time.Second)
		}
	}
}

func (a *administrator) logState() {
	for _, plane := range planeNames {
		output := a.tryKubectl("get", "vm,vmi,pod,datavolume,pvc,pdb", "-n", a.namespaces[plane], "--show-labels")
		a.logf("%s", output)
		if vcp := a.get(memberRef(kindVCP, plane)); vcp != nil {
			for _, c := range items(vcp.Object, "status.conditions") {
				a.logf("%s %s=%s %s: %.300s", plane, c["type"], c["status"], c["reason"], c["message"])
			}
		}
	}
}
