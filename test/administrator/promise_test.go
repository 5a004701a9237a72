package administrator

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// promiseAttempts is how often a command must promise an eviction that is then refused. A single refusal proves nothing,
// because the cluster changes between the two.
const promiseAttempts = 4

// holdToPromise runs a command, and tries what it has promised: that one of the pods which it returns can be evicted.
func (a *administrator) holdToPromise(command func() (output string, pods []*snapshot)) {
	for attempt := 1; ; attempt++ {
		output, pods := command()
		// The commands rely on the controller to have the permissions that it is installed with.
		if len(pods) == 0 || a.controller.rules != nil {
			return
		}
		err := a.evictOneOf(pods)
		if err == nil {
			return
		}
		if attempt == promiseAttempts {
			a.history.note(func(o *observer) { o.report(rulePromise, "%v, after:\n%s", err, output) })
			return
		}
		a.wait(nil)
	}
}

// evictOneOf begins a drain of the pods' node, and ends it after the first eviction.
func (a *administrator) evictOneOf(pods []*snapshot) (err error) {
	node := ref{kindNode, "", pods[0].node}
	if !isDraining(a.get(node)) {
		a.patch(node, "spec: {unschedulable: true}")
		defer a.patch(node, "spec: {unschedulable: null}")
	}
	for _, pod := range pods {
		if err = a.evict(pod.ref); apierrors.HasStatusCause(err, deletionStartedCause) {
			err = a.awaitDeletion(pod)
		}
		if err == nil || apierrors.IsNotFound(err) {
			a.logf("  evicted %s, as promised", pod.name)
			return nil
		}
	}
	return err
}

// awaitDeletion waits for the controller to delete a pod, as the guard has announced.
func (a *administrator) awaitDeletion(pod *snapshot) error {
	for began := time.Now(); time.Since(began) < time.Duration(a.slowness)*2*webhookTimeout; time.Sleep(stepPause) {
		if now := a.history.latest(pod.ref); now == nil || now.terminating {
			return nil
		}
	}
	return fmt.Errorf("the announced deletion of %s did not happen", pod.name)
}

// evictBesideBlank expects that the members of an unfinished scale-up are no reason to refuse. Other reasons may apply.
func (a *administrator) evictBesideBlank(args []string) {
	for attempt := 1; a.controller.isIntact(); attempt++ {
		blank, pod := a.history.observe(never).affordableBlanks(planeOf(args[0])), a.history.latest(a.podOf(args[0]))
		if len(blank) == 0 || pod == nil || pod.node == "" {
			return
		}
		err := a.evictOneOf([]*snapshot{pod})
		if a.accepted(err) {
			return
		}
		namesBlank := slices.Contains(blank, memberInMessage.FindString(err.Error()))
		if !namesBlank && !strings.Contains(err.Error(), "disruption budget") {
			return
		}
		if attempt == promiseAttempts {
			a.history.note(func(o *observer) { o.report(ruleScaleUp, "%v", err) })
			return
		}
		a.wait(nil)
	}
}

// affordableBlanks returns the members that are off and have never run, if all others are healthy and can spare one. Only a
// target cluster can show that they have no Node.
func (o *observer) affordableBlanks(plane string) (names []string) {
	p, vcp := o.planes[plane], o.objects.live(memberRef(kindVCP, plane))
	if vcp == nil || !p.connected || len(p.voters()) < 3 {
		return nil
	}
	for i, m := range p.members {
		vm := o.objects.live(memberRef(kindVM, m.name))
		switch {
		case vm != nil && vm.halted && m.started == 0 && slices.Contains(vcp.blank, m.name):
			names = append(names, m.name)
		case m.standing.healthy == never && (i < vcp.replicas || vm != nil || m.votes()):
			return nil
		}
	}
	return names
}

// checkDrain holds the command to its promise for one control plane. Members that share the node take turns.
func (a *administrator) checkDrain(args []string) {
	node := a.nodesOf(args[0])[0]
	a.holdToPromise(func() (string, []*snapshot) {
		p := a.start("check-drain", node)
		if p.Exit(a.T) != 0 {
			return "", nil
		}
		return p.Text(), slices.DeleteFunc(a.launchersOn(node, planeOf(args[0])), func(pod *snapshot) bool { return pod.terminating })
	})
}

func (a *administrator) override(args []string) {
	a.overrideAndEvict(a.overrideArguments(a.nodesOf(args[0])[:1], planeOf(args[0])))
}

func (a *administrator) overrideAll(args []string) {
	a.overrideAndEvict(a.overrideArguments(nil, args[0]))
}

// overrideArguments takes one node, or none for all.
func (a *administrator) overrideArguments(nodes []string, planes ...string) []string {
	args := slices.Concat([]string{"override"}, nodes, []string{"--reason", "test"})
	for _, plane := range planes {
		args = append(args, "--control-plane", a.namespaces[plane]+"/"+plane)
	}
	return args
}

var promisedMember = regexp.MustCompile(`(\S+) can now be evicted`)

// overrideAndEvict tries only the first member that the command names, because the others may then wait for that one.
func (a *administrator) overrideAndEvict(args []string) {
	a.holdToPromise(func() (string, []*snapshot) {
		p := a.start(args...)
		a.finish(p)
		promise := promisedMember.FindStringSubmatch(p.Text())
		if promise == nil {
			return "", nil
		}
		pod := a.history.latest(a.podOf(promise[1]))
		if pod == nil || pod.node == "" {
			return "", nil
		}
		return p.Text(), []*snapshot{pod}
	})
}
