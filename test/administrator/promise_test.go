package administrator

import (
	"regexp"
	"slices"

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
	if !field[bool](a.get(node).Object, "spec.unschedulable") {
		a.patch(node, "spec: {unschedulable: true}")
		defer a.patch(node, "spec: {unschedulable: null}")
	}
	for _, pod := range pods {
		if err = a.evict(pod.ref); err == nil || apierrors.IsNotFound(err) {
			a.logf("  evicted %s, as promised", pod.name)
			return nil
		}
	}
	return err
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
