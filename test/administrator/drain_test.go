package administrator

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// refusal is why a pod was not evicted from a node.
type refusal struct {
	node, message string
	// member is the one that the message is about, or else the pod's.
	member string
}

// remedy is what a refusal tells the administrator to do.
type remedy struct {
	// phrase is a regular expression for the message.
	phrase string
	// apply reports whether there was anything to do.
	apply func(*administrator, refusal) bool
}

// remedies are tried in this order. A refusal that matches none must end by itself.
var remedies = []remedy{
	{`power it on|runStrategy to Always`, (*administrator).startMember},
	{`restart it with`, (*administrator).restartHungMember},
	{`as a clone does`, (*administrator).removeClone},
	{`add a node`, (*administrator).makeRoom},
	{`set allowDowntime`, (*administrator).allowDowntime},
	{`back into the VM`, func(a *administrator, r refusal) bool { return a.cancelMigration(r.member) }},
	{`restart the VM yourself`, (*administrator).restartVM},
	{`ISO|would boot from CD`, (*administrator).eject},
	{`disruption budget|PodDisruptionBudget`, (*administrator).correctOwnPDB},
	{`kubectl (label|annotate) |is missing`, (*administrator).runKubectl},
	{`is missing|is pending|not the one|confirm`, func(a *administrator, r refusal) bool { return a.confirm(planeOf(r.member)) }},
	{`kubevirt-redfish replace`, (*administrator).replaceWithConsent},
	{`kubevirt-redfish override`, (*administrator).overrideRefusal},
}

// drainEveryNode ends the faults that pass. What they did to the control planes stays, for the remedies to repair.
func (a *administrator) drainEveryNode() *violation {
	a.logf("ending the faults")
	for _, end := range []func([]string){a.grantAll, a.startController, a.recoverNodes, a.endOverrides, a.abort} {
		end(nil)
	}
	for _, plane := range planeNames {
		a.finishBoot(plane)
		a.correctDisks([]string{plane})
	}
	harness.Eventually(a, a.guardAnswers, "the guard answers")
	harness.Eventually(a, func() bool { return len(a.list(kindMaintenance, "")) == 0 }, "the maintenances have ended")
	a.uncordonAll(nil)
	for _, node := range nodeNames {
		if v := a.drainWithRemedies(node); v != nil {
			return v
		}
	}
	a.history.catchUp()
	return a.history.violation()
}

// drainWithRemedies does what kubectl drain does, but retries sooner.
func (a *administrator) drainWithRemedies(node string) *violation {
	a.logf("draining %s", node)
	a.patch(ref{kindNode, "", node}, "spec: {unschedulable: true}")
	defer a.patch(ref{kindNode, "", node}, "{spec: {unschedulable: null}, metadata: {annotations: {%s: null}}}", overrideAnnotation)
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
			if err := a.evict(pod.ref); err != nil && !apierrors.IsNotFound(err) {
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

func (a *administrator) startMember(r refusal) bool {
	return a.patch(memberRef(kindVM, r.member), "spec: {runStrategy: Always}")
}

var restartCommand = regexp.MustCompile("restart it with `kubevirt-redfish ([^`]+)`")

// restartHungMember looks at the console first. A guest that hangs has no vote to lose, which power cannot know.
func (a *administrator) restartHungMember(r refusal) bool {
	if vmi := a.get(memberRef(kindVMI, r.member)); vmi == nil || vmi.GetAnnotations()[guest.KeyHanging] != "true" {
		return false
	}
	command := strings.Fields(restartCommand.FindStringSubmatch(r.message)[1])
	if command[0] == "power" {
		a.command(command, []string{"--accept-risk", "QuorumLoss", "--insecure", "--timeout", "5s"})
	} else {
		a.command(command, []string{"--timeout", "0"})
	}
	return true
}

var planeInMessage = regexp.MustCompile(`(east|west) has no member to spare`)

// allowDowntime also removes the surplus members, because the field applies only to a single one.
func (a *administrator) allowDowntime(r refusal) bool {
	plane := planeInMessage.FindStringSubmatch(r.message)[1]
	if a.specs[plane] == nil {
		return false
	}
	a.specs[plane].allowDowntime = true
	a.applyVCP([]string{plane})
	a.leaveEtcd([]string{plane})
	return true
}

func (a *administrator) removeClone(r refusal) bool {
	a.deleteVM([]string{r.member})
	return true
}

func (a *administrator) restartVM(r refusal) bool {
	a.remove(memberRef(kindVMI, r.member), metav1.DeleteOptions{})
	return true
}

// makeRoom stands in for adding a node, which the lab cannot do. It leaves only the first three members.
func (a *administrator) makeRoom(r refusal) (changed bool) {
	plane := planeOf(r.member)
	for _, vm := range a.history.all(kindVM, plane) {
		if slices.Contains(membersOf(plane), vm.name) {
			continue
		}
		if !changed && a.specs[plane] != nil {
			a.scaleDown([]string{plane})
			a.leaveEtcd([]string{plane})
		}
		a.deleteVM([]string{vm.name})
		changed = true
	}
	return changed
}

func (a *administrator) eject(r refusal) bool {
	a.command([]string{"eject", "--force", "--insecure", "--timeout", "5s"}, a.target(r.member))
	return true
}

// correctOwnPDB applies only to unmanaged VMs, whose PDB and labels are the administrator's.
func (a *administrator) correctOwnPDB(r refusal) bool {
	if a.specs[planeOf(r.member)] != nil {
		return false
	}
	a.deletePDB([]string{west})
	return true
}

var kubectlCommand = regexp.MustCompile("kubectl ((?:label|annotate) [^`;\n]+)")

// runKubectl runs a command in the refusal or the Provisioned condition. It leaves confirmations to
// [administrator.confirm], which records the consent.
func (a *administrator) runKubectl(r refusal) bool {
	text := r.message
	if vcp := a.get(memberRef(kindVCP, planeOf(r.member))); vcp != nil {
		text += "\n" + field[string](condition(vcp, "Provisioned"), "message")
	}
	command := kubectlCommand.FindStringSubmatch(text)
	if command == nil || confirmCommand.MatchString(command[0]) {
		return false
	}
	output := a.tryKubectl(strings.Fields(command[1])...) // the next eviction shows whether it worked
	a.logf("  %s: %s", command[0], output)
	return true
}

// replaceWithConsent waits until the old VM is gone. The command then waits for the new one in the background.
func (a *administrator) replaceWithConsent(r refusal) bool {
	plane, old := planeOf(r.member), a.history.latest(memberRef(kindVM, r.member))
	if a.specs[plane] == nil || old == nil {
		return false
	}
	a.history.note(func(o *observer) { o.forfeit(r.member) })
	p := a.start("replace", r.member, "-n", a.namespaces[plane], "--left-etcd", "--yes", "--again", "--timeout", (*patience / 2).String())
	harness.Eventually(a, func() bool {
		a.skipBackoffs()
		if p.HasExited() {
			a.finish(p)
			return true
		}
		vm := a.history.latest(old.ref)
		return vm == nil || vm.uid != old.uid
	}, "replace deletes the VM or ends")
	return true
}

// overrideRefusal names every control plane on the node, because a second command would replace the first.
func (a *administrator) overrideRefusal(r refusal) bool {
	planes := slices.DeleteFunc(slices.Clone(planeNames), func(plane string) bool { return len(a.launchersOn(r.node, plane)) == 0 })
	a.overrideNode(r.node, planes...)
	return true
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
