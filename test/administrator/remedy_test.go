package administrator

import (
	"maps"
	"regexp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// remedy is what a refusal tells the administrator to do.
type remedy struct {
	// phrase is a regular expression for the message.
	phrase string
	// apply reports whether there was anything to do.
	apply func(*administrator, refusal) bool
}

// remedies are tried in this order. A refusal that matches none must end by itself.
var remedies = []remedy{
	// A simulated guest on blank disks needs no installer.
	{`power it on|runStrategy to Always|install it`, (*administrator).startMember},
	{`restart it with`, (*administrator).restartHungMember},
	{`start qemu-guest-agent`, func(a *administrator, r refusal) bool { return a.startAgent(r.member) }},
	{`see the Events of pod`, (*administrator).repairStorage},
	{`remove it from etcd and delete its Node`, (*administrator).retireVoter},
	{`check its etcd, API server`, (*administrator).finishScaleDown},
	{`check the target cluster's etcd members`, (*administrator).restoreQuorum},
	{`kubevirt-redfish connect|connect the target cluster`, (*administrator).acceptMissingEvidence},
	{`as a clone does`, (*administrator).removeClone},
	{`label its VM`, (*administrator).labelVM},
	{`add a node`, (*administrator).makeRoom},
	{`set allowDowntime`, (*administrator).allowDowntime},
	{`back into the VM`, func(a *administrator, r refusal) bool { return a.cancelMigration(r.member) }},
	{`back into the VM|check its etcd, API server`, (*administrator).restartOnOwnDisks},
	{`restart the VM yourself`, (*administrator).restartVM},
	{`ISO|would boot from CD`, (*administrator).eject},
	{`disruption budget|PodDisruptionBudget`, (*administrator).correctOwnPDB},
	{`kubectl (label|annotate) |is missing`, (*administrator).runKubectl},
	{`is missing|is pending|not the one|confirm`, func(a *administrator, r refusal) bool { return a.confirm(planeOf(r.member)) }},
	{`kubevirt-redfish replace|replace command|command replace`, (*administrator).replaceWithConsent},
	{`kubevirt-redfish override`, (*administrator).overrideRefusal},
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
	a.leaveEtcd([]string{plane, "done"})
	return true
}

// acceptMissingEvidence is the alternative to connect for control planes that have no target cluster.
func (a *administrator) acceptMissingEvidence(refusal) (changed bool) {
	for plane, s := range a.specs {
		if !a.connected && !s.acceptsRule {
			a.acceptRule([]string{plane})
			changed = true
		}
	}
	return changed
}

func (a *administrator) repairStorage(r refusal) bool {
	a.attachVolumes([]string{planeOf(r.member)})
	return true
}

func (a *administrator) retireVoter(r refusal) bool {
	a.changeTarget([]string{r.member}, (*observer).removeVoter)
	a.changeTarget([]string{r.member}, (*observer).deleteNode)
	return true
}

// finishScaleDown applies to a surplus member, whose etcd has stopped because the administrator has removed it.
func (a *administrator) finishScaleDown(r refusal) bool {
	plane := planeOf(r.member)
	a.applyVCP([]string{plane})
	if !slices.Contains(a.surplus(plane), r.member) {
		return false
	}
	a.leaveEtcd([]string{plane, "done"})
	return true
}

// restartOnOwnDisks applies to a guest that has started on the blank destinations of a storage migration, which was then cancelled.
func (a *administrator) restartOnOwnDisks(r refusal) bool {
	vm, vmi := a.history.latest(memberRef(kindVM, r.member)), a.history.latest(memberRef(kindVMI, r.member))
	m, hasMigrated := a.migrations[r.member]
	if !hasMigrated || vm == nil || vmi == nil {
		return false
	}
	return vm.hardware.isIdentical(m.hardware) && maps.Equal(vmi.hardware.claims, m.destinations) && a.restartVM(r)
}

// restoreQuorum is etcd's --force-new-cluster. The voters that are down join again when they are back.
func (a *administrator) restoreQuorum(r refusal) bool {
	p := a.history.observe(never).planes[planeOf(r.member)]
	if p.hasQuorum() {
		return false
	}
	var down []string
	for _, m := range p.voters() {
		if m.down != never {
			down = append(down, m.name)
		}
	}
	a.changeTarget(down, (*observer).removeVoter)
	return true
}

func (a *administrator) removeClone(r refusal) bool {
	a.deleteVM([]string{r.member})
	return true
}

func (a *administrator) labelVM(r refusal) bool {
	return a.patch(memberRef(kindVM, r.member), "metadata: {labels: {%s: %s}}", clusterLabel, planeOf(r.member))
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
			a.leaveEtcd([]string{plane, "done"})
		}
		a.deleteVM([]string{vm.name})
		changed = true
	}
	return changed
}

func (a *administrator) eject(r refusal) bool {
	a.command([]string{"eject", "--accept-risk", "InstallerNeedsImage", "--insecure", "--timeout", "5s"}, a.target(r.member))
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
	if a.connected && !a.leaveForReplacement(r.member) {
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

// leaveForReplacement powers the member off and removes it from etcd, if a majority stays up. The command refuses a member
// that a connected target cluster shows to work.
func (a *administrator) leaveForReplacement(name string) bool {
	voters := a.history.observe(never).planes[planeOf(name)].voters()
	up := slices.DeleteFunc(slices.Clone(voters), func(m *member) bool { return m.name == name || m.down != never })
	if len(up) <= len(voters)/2 {
		return false
	}
	a.history.note(func(o *observer) { o.forfeit(name) })
	a.patch(memberRef(kindVM, name), "spec: {runStrategy: Halted}")
	a.briefly(func() bool { return a.history.latest(memberRef(kindVMI, name)) == nil })
	return a.retireVoter(refusal{member: name})
}

// overrideRefusal names every control plane on the node, because a second command would replace the first.
func (a *administrator) overrideRefusal(r refusal) bool {
	planes := slices.DeleteFunc(slices.Clone(planeNames), func(plane string) bool { return len(a.launchersOn(r.node, plane)) == 0 })
	a.command(a.overrideArguments([]string{r.node}, planes...))
	return true
}
