package administrator

import (
	"regexp"
	"slices"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
)

// target returns the arguments that select a control plane or some of its members.
func (a *administrator) target(name string) []string {
	plane := planeOf(name)
	if name == plane {
		return []string{plane, "-n", a.namespaces[plane]}
	}
	return []string{plane, "-n", a.namespaces[plane], "--member", name}
}

// optional returns the flag that a step names, if any.
func optional(flag string) []string {
	if flag == "plain" {
		return nil
	}
	return []string{flag}
}

func (a *administrator) command(args ...[]string) { a.finish(a.start(slices.Concat(args...)...)) }

func (a *administrator) maintain(args []string) {
	a.command([]string{"maintain", "--hold", "1s", "--check-timeout", "10s", "--drain-timeout", "10s", "--return-timeout", "10s"}, a.nodesOf(args[0]))
}

// abort deletes the maintenances, because the command of that name takes only one.
func (a *administrator) abort([]string) {
	for _, hm := range a.list(kindMaintenance, "") {
		a.remove(ref{kindMaintenance, "", hm.GetName()}, metav1.DeleteOptions{})
	}
}

func (a *administrator) endOverrides([]string) {
	for _, node := range nodeNames {
		a.patch(ref{kindNode, "", node}, "metadata: {annotations: {%s: null, %s: null}}", overrideAnnotation, planeOverridesAnnotation)
	}
}

func (a *administrator) restart(args []string) {
	a.command([]string{"rolling-restart", "--timeout", "0"}, a.target(args[0]))
}

// replace has neither --yes nor an answer to the prompt, so it must delete nothing.
func (a *administrator) replace(args []string) {
	a.command([]string{"replace", args[0], "-n", a.namespaces[planeOf(args[0])], "--timeout", "2s"}, optional(args[1]))
}

// boot never accepts DataOverwritten, so it must leave used disks alone. It runs in the background, once per control plane.
func (a *administrator) boot(args []string) {
	plane := planeOf(args[0])
	a.finishBoot(plane)
	a.history.note(func(o *observer) { o.planes[plane].beginBoot() })
	flags := []string{"boot", "--iso", a.iso, "--insecure", "--timeout", "10s"}
	if args[1] == "running" {
		flags = append(flags, "--accept-risk", "GuestRunning")
		if args[0] == plane { // all members restart at once
			flags = append(flags, "--accept-risk", "QuorumLoss")
		}
	}
	a.boots[plane] = a.start(slices.Concat(flags, a.target(args[0]))...)
}

func (a *administrator) finishBoot(plane string) {
	if p := a.boots[plane]; p != nil {
		a.finish(p)
		delete(a.boots, plane)
	}
}

var confirmCommand = regexp.MustCompile(`kubectl annotate vcp -n \S+ \S+ --overwrite (kubevirt-redfish\.io/confirm)=([-.\w]+)`)

// confirm gives the confirmation that the status asks for, which is consent. It reports whether there was a new one.
func (a *administrator) confirm(plane string) bool {
	vcp := a.get(memberRef(kindVCP, plane))
	if vcp == nil {
		return false
	}
	message := field[string](condition(vcp, "Progressing"), "message")
	command := confirmCommand.FindStringSubmatch(message)
	if command == nil || vcp.GetAnnotations()[command[1]] == command[2] {
		return false
	}
	a.logf("  confirming %q", message)
	a.history.note(func(o *observer) { o.confirm(plane, vcp.GetGeneration()) })
	return a.patch(memberRef(kindVCP, plane), "metadata: {annotations: {%s: %q}}", command[1], command[2])
}
