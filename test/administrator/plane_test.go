package administrator

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// The two control planes. east always has a VirtualizedControlPlane.
const (
	east = "east"
	west = "west"
)

var planeNames = []string{east, west}

func memberName(plane string, index int) string { return fmt.Sprint(plane, "-", index) }

// planeOf takes the name of a control plane or of one of its objects.
func planeOf(name string) string {
	plane, _, _ := strings.Cut(name, "-")
	return plane
}

// membersOf returns the member that a name stands for, or the first three of a control plane.
func membersOf(name string) []string {
	if name != planeOf(name) {
		return []string{name}
	}
	return []string{memberName(name, 0), memberName(name, 1), memberName(name, 2)}
}

// guestAnnotations make a guest fast, and let it boot from any root disk. A member that has lost its data therefore
// looks healthy, as a real one with a blank etcd disk can.
var guestAnnotations = fmt.Sprintf("{%s: os, %s: 0s, %s: 0s, %s: 0s}",
	guest.KeyContentOf+"root", guest.KeyBootDelay, guest.KeyAgentDelay, guest.KeyShutdownDelay)

const (
	stabilization = "100ms"
	// slowStabilization outlasts a run, so that healthy members are stabilizing again.
	slowStabilization = "1h"
	idleSetUp         = 5 * time.Second
	maxReplicas       = 5
)

// spec holds the parts of a VirtualizedControlPlane that vary.
type spec struct {
	start, preferred, spare, protected, allowDowntime, restarts bool
	replicas                                                    int
	memory, disk, network, deletionPolicy, stabilization        string
	// acceptsRule is true if drains need no evidence about etcd.
	acceptsRule bool
	// image is a key of the administrator's images, or "blank". size is that of the root disk.
	image, size string
}

// setUp creates both control planes and waits until they are installed. The options are:
//
//	start            spec.start
//	preferred        members may share a node
//	spare            members may use the fourth node
//	protected        spec.deletionProtection
//	image            the root disks come from an image
//	restarts         hung members are restarted
//	connected        each vcp has a target cluster, instead of accepting the rule etcd-health
//	standby          the controller has a second replica
//	taints           the last drain of each node has a taint instead of a cordon
//	one, five        east has that many members instead of three
//	unmanaged=1,3,3  west consists of plain VMs without labels, which prefer these nodes
func (a *administrator) setUp(options []string) {
	a.logf("setup %s", strings.Join(options, " "))
	has := func(option string) bool { return slices.Contains(options, option) }
	a.controller.standby, a.endsWithTaints = has("standby"), has("taints")
	a.stopController(nil) // the last run has left its Lease
	a.startController(nil)
	a.startBMC()
	a.serveImages()
	a.limitStorage()
	for _, plane := range planeNames {
		a.specs[plane] = &spec{
			start: has("start"), preferred: has("preferred"), spare: has("spare"), protected: has("protected"),
			replicas: 3, memory: "2Gi", disk: "etcd", network: "machines", deletionPolicy: "Retain", restarts: has("restarts"), image: "blank", size: usualSize,
			acceptsRule: !has("connected"), stabilization: stabilization,
		}
		if has("image") {
			a.specs[plane].image = "first"
		}
	}
	if has("one") {
		a.specs[east].replicas = 1
	}
	if has("five") {
		a.specs[east].replicas, a.specs[east].preferred = 5, true
	}
	for _, option := range options {
		if nodes, found := strings.CutPrefix(option, "unmanaged="); found {
			a.unmanaged = &unmanaged{nodes: strings.Split(nodes, ",")}
			require.Len(a, a.unmanaged.nodes, 3)
			delete(a.specs, west)
		}
	}
	if a.connected = has("connected"); a.connected {
		for plane := range a.specs {
			a.connect(plane)
		}
	}
	harness.Eventually(a, func() bool {
		for _, plane := range planeNames {
			a.applyMissing(plane)
			a.powerOn(plane)
		}
		return a.guardAnswers() && a.history.installations() == a.specs[east].replicas+3
	}, "both control planes are installed")
	a.slowness = min(max(int(time.Since(a.began)/idleSetUp), 1), 4)
}

// applyMissing creates what the administrator keeps in version control, as a GitOps tool would.
func (a *administrator) applyMissing(plane string) {
	if a.specs[plane] == nil {
		a.applyUnmanaged()
	} else if a.history.latest(memberRef(kindVCP, plane)) == nil {
		a.applyVCP([]string{plane})
	}
}

func (a *administrator) haltedVMs(plane string) (names []string) {
	for _, vm := range a.history.all(kindVM, plane) {
		if vm.halted && !vm.terminating {
			names = append(names, vm.name)
		}
	}
	return names
}

func (a *administrator) powerOn(plane string) {
	for _, name := range a.haltedVMs(plane) {
		a.patch(memberRef(kindVM, name), "spec: {runStrategy: Always}")
	}
}

func (a *administrator) applyVCP(args []string) {
	plane, s := args[0], a.specs[args[0]]
	antiAffinity, tolerations := "Required", "[]"
	if s.preferred {
		antiAffinity = "Preferred"
	}
	if s.spare {
		tolerations = "[{key: e2e-spare, operator: Exists}]"
	}
	restartAfter, source := "0s", "null"
	if s.restarts {
		restartAfter = "500ms"
	}
	if url := a.images[s.image]; url != "" {
		source = fmt.Sprintf("{http: {url: %q}}", url)
	}
	target := "null"
	if a.connected {
		target = fmt.Sprintf("{secretName: %s, interval: %s}", targetSecret, pollInterval)
	}
	acceptedRules := "null"
	if s.acceptsRule {
		acceptedRules = "[" + etcdHealthRule + "]"
	}
	// A pod that never starts has no remedy until startTimeout, which must be well below -patience.
	text := fmt.Sprintf(`spec: {replicas: %d, cpu: 1, memory: %s, firmware: BIOS, start: %t, deletionProtection: %t, deletionPolicy: %s, allowDowntime: %t,
	  dataDisks: [{name: %s, size: 1Gi}], networks: [{name: %s}], placement: {antiAffinity: %s, tolerations: %s},
	  rootDisk: {size: %s, source: %s}, terminationGracePeriodSeconds: 3, acceptedRules: %s,
	  health: {stabilization: %s, restartAfter: %s, startTimeout: 10s, target: %s}, bmc: {url: %q}, template: {metadata: {annotations: %s}}}`,
		s.replicas, s.memory, s.start, s.protected, s.deletionPolicy, s.allowDowntime,
		s.disk, s.network, antiAffinity, tolerations, s.size, source, acceptedRules,
		s.stabilization, restartAfter, target, a.bmc, guestAnnotations)
	if !a.patch(memberRef(kindVCP, plane), "{%s}", text) {
		a.create(kindVCP, plane, a.manifest("{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, metadata: {name: %s}, %s}", plane, text))
	}
}

func (a *administrator) deleteVCP(args []string) {
	policy := metav1.DeletePropagationBackground
	if args[1] == "orphan" {
		policy = metav1.DeletePropagationOrphan
	}
	a.remove(memberRef(kindVCP, args[0]), metav1.DeleteOptions{PropagationPolicy: &policy})
}

func (a *administrator) setMemory(args []string) {
	a.specs[args[0]].memory = args[1]
	a.applyVCP(args)
}

func (a *administrator) rename(args []string) {
	if s := a.specs[args[0]]; args[1] == "disk" {
		s.disk = "data"
	} else {
		s.network = "nodes"
	}
	a.applyVCP(args)
}

func (a *administrator) undoRenames(args []string) {
	s := a.specs[args[0]]
	s.disk, s.network = "etcd", "machines"
	a.applyVCP(args)
}

func (a *administrator) dropRule(args []string) {
	a.specs[args[0]].acceptsRule = false
	a.applyVCP(args)
}

func (a *administrator) acceptRule(args []string) {
	a.specs[args[0]].acceptsRule = !a.connected
	a.applyVCP(args)
}

func (a *administrator) scaleUp(args []string) {
	a.specs[args[0]].replicas = maxReplicas
	a.applyVCP(args)
}

// addBlankMembers scales up with members that stay off until somebody installs them.
func (a *administrator) addBlankMembers(args []string) {
	a.specs[args[0]].start = false
	a.scaleUp(args)
	a.briefly(func() bool { return len(a.history.all(kindVM, args[0])) >= maxReplicas })
}

func (a *administrator) setStabilization(args []string) {
	a.specs[args[0]].stabilization = args[1]
	a.applyVCP(args)
}

func (a *administrator) scaleDown(args []string) {
	a.specs[args[0]].replicas = 3
	a.applyVCP(args)
}

// edit changes the spec in version control, and leaves it to a later step to apply it.
func (a *administrator) edit(args []string) {
	s := a.specs[args[0]]
	s.replicas, _ = strconv.Atoi(args[1]) // the API server refuses 0
	s.deletionPolicy = args[2]
}

// recreate deletes a vcp and applies it again with other replicas, as from an old or incomplete manifest.
func (a *administrator) recreate(args []string) {
	vcp := memberRef(kindVCP, args[0])
	a.remove(vcp, metav1.DeleteOptions{})
	a.briefly(func() bool { return a.get(vcp) == nil })
	a.specs[args[0]].replicas, _ = strconv.Atoi(args[1]) // the API server refuses 0
	a.applyVCP(args)
}

// repair does what the state of a control plane calls for. It may consent to a loss of data.
func (a *administrator) repair(args []string) {
	plane := args[0]
	a.applyMissing(plane)
	a.confirm(plane)
	vcp, halted := a.get(memberRef(kindVCP, plane)), a.haltedVMs(plane)
	if vcp != nil && len(halted) > 0 && condition(vcp, "Installing")["reason"] == "AwaitingInstaller" {
		a.boot([]string{strings.Join(halted, ","), "plain"})
	} else {
		a.powerOn(plane)
	}
}

// wait lets the cluster catch up. No verdict depends on how far it gets. It waits longer on a busy machine, so that a
// script meets similar states there.
func (a *administrator) wait([]string) {
	limit := time.Duration(a.slowness) * 2 * time.Second
	reaction := limit / 6
	quiet := reaction
	// A member is healthy only after the next poll.
	if a.connected {
		limit += pollInterval
		quiet += pollInterval
	}
	for began := time.Now(); time.Since(began) < limit; time.Sleep(reaction / 8) {
		if time.Since(began) > reaction && a.history.quietFor() > quiet {
			return
		}
	}
}
