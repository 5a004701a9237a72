package contract

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

func TestLife(t *testing.T) {
	s := gatesOn(t)
	for name, check := range map[string]func(s *space, name string){
		"phases of an instance":                                 phases,
		"printable statuses of a machine":                       printables,
		"conditions of a running machine":                       conditionsRunning,
		"conditions of a machine that is off":                   conditionsOff,
		"conditions of a paused machine":                        conditionsPaused,
		"a machine is noted with the API versions seen":         apiVersions,
		"a new machine gets a firmware UUID":                    firmwareUUID,
		"an instance is a snapshot with defaults":               instanceDefaults,
		"an instance names its machine's generation":            generation,
		"an instance has a ControllerRevision":                  revision,
		"an instance belongs to its machine":                    instanceOwner,
		"creation of an instance is an Event of the machine":    createdEvent,
		"running true is started and stopped by running":        runningField,
		"a guest's shutdown is answered after its delay":        slowShutdown,
		"ignored ACPI is killed after the grace period":         killedAfterGrace,
		"grace period 0 kills at once, which is a success":      killedAtOnce,
		"a machine without a grace period has 30 seconds":       defaultGrace,
		"a failed start is counted and tried again later":       startFailure,
		"a stop forgets failed starts":                          startFailureCleared,
		"no fitting node":                                       unschedulable,
		"an instance waits for a missing DataVolume":            missingVolume,
		"reset while paused takes effect when it goes on":       resetWhilePaused,
		"a firmware with nothing to boot does not hear ACPI":    nothingToBoot,
		"an instance deleted by its user is replaced":           deletedInstance,
		"an instance of a halted machine is deleted":            runStrategyPatched,
		"Halted to Always while stopping gives another":         strategyBackAndForth,
		"a killed launcher pod is a failure":                    launcherKilled,
		"a deleted machine says Terminating until its guest is": terminatingMachine,
	} {
		s.row(name, func(s *space) { check(s, rowName(name)) })
	}
}

// rowName is a name for objects of a row.
func rowName(row string) string {
	name := noName.ReplaceAllString(strings.ToLower(row), "-")
	if len(name) > 40 {
		name = name[:40]
	}
	return "r-" + strings.Trim(name, "-")
}

func named(name string) url.Values { return url.Values{"fieldSelector": {"metadata.name=" + name}} }

func phases(s *space, name string) {
	w := s.open(vmis, named(name))
	s.start(name, machine{})
	seen := w.collect("Running", func(e event) string { return e.Object.phase() })
	if seen[0] == "" {
		seen = seen[1:]
	}
	require.Equal(s, []string{"Pending", "Scheduling", "Scheduled", "Running"}, seen)
	require.Equal(s, "202", s.call(name, "stop"))
	seen = w.collect("DELETED", func(e event) string {
		if e.Type == "DELETED" {
			return e.Type
		}
		return e.Object.phase()
	})
	require.Equal(s, []string{"Running", "Succeeded", "DELETED"}, seen)
}

func printables(s *space, name string) {
	w := s.open(vms, named(name))
	status := func(e event) string { return e.Object.text("status", "printableStatus") }
	s.start(name, machine{strategy: "Manual", behaviour: map[string]string{guest.KeyShutdownDelay: "500ms"}})
	w.collect("Stopped", status)
	require.Equal(s, "202", s.call(name, "start"))
	require.Subset(s, []string{"Stopped", "Starting", "Running"}, w.collect("Running", status)) // a controller that is late skips some
	require.Equal(s, "202", s.call(name, "stop"))
	require.Subset(s, []string{"Running", "Stopping", "Stopped"}, w.collect("Stopped", status))
}

func conditionsRunning(s *space, name string) {
	s.start(name, machine{})
	s.running(name)
	for _, kind := range []string{"Ready", "AgentConnected"} {
		s.eventually("VMI "+kind, "True", func() string { return s.vmi(name).condition(kind) })
	}
	s.eventually("VM Ready", "True", func() string { return s.vm(name).condition("Ready") })
	s.eventually("VM AgentConnected", "True", func() string { return s.vm(name).condition("AgentConnected") })
	s.eventually("created and ready", "true true", func() string {
		return s.vm(name).text("status", "created") + " " + s.vm(name).text("status", "ready")
	})
	require.Empty(s, s.vmi(name).condition("Paused"))
	require.Empty(s, s.vm(name).condition("RestartRequired"))
	require.NotEmpty(s, s.vmi(name).text("status", "nodeName"))
}

func conditionsOff(s *space, name string) {
	s.start(name, machine{strategy: "Halted"})
	s.settled(name)
	s.eventually("not ready", "False VMINotExists VMI does not exist", func() string {
		c := s.vm(name).entry("type", "Ready", "status", "conditions")
		return c.text("status") + " " + c.text("reason") + " " + c.text("message")
	})
	require.Empty(s, s.vm(name).text("status", "created"))
	require.Empty(s, s.vm(name).text("status", "ready"))
}

func conditionsPaused(s *space, name string) {
	s.start(name, machine{})
	s.running(name)
	s.eventually("ready", "True", func() string { return s.vm(name).condition("Ready") })
	require.Equal(s, "200", s.call(name, "pause"))
	s.eventually("VMI paused", "True PausedByUser", func() string {
		c := s.vmi(name).entry("type", "Paused", "status", "conditions")
		return c.text("status") + " " + c.text("reason")
	})
	s.eventually("VM paused", "True", func() string { return s.vm(name).condition("Paused") })
	s.eventually("its pod, and so both, are not ready", "False False", func() string { return s.vmi(name).condition("Ready") + " " + s.vm(name).condition("Ready") })
	require.Equal(s, "200", s.call(name, "unpause"))
	s.eventually("ready again", "True", func() string { return s.vm(name).condition("Ready") })
	s.eventually("no more", "", func() string { return s.vmi(name).condition("Paused") + s.vm(name).condition("Paused") })
}

func apiVersions(s *space, name string) {
	s.start(name, machine{strategy: "Halted"})
	s.eventually("noted", "v1 v1", func() string {
		return s.vm(name).text("metadata", "annotations", "kubevirt.io/latest-observed-api-version") + " " +
			s.vm(name).text("metadata", "annotations", "kubevirt.io/storage-observed-api-version")
	})
}

func firmwareUUID(s *space, name string) {
	made := s.start(name, machine{strategy: "Halted"})
	require.Regexp(s, `^[0-9a-f]{8}-[0-9a-f-]{27}$`, made.text("spec", "template", "spec", "domain", "firmware", "uuid"))
	require.NotEqual(s, made.uid(), made.text("spec", "template", "spec", "domain", "firmware", "uuid"))
}

func instanceDefaults(s *space, name string) {
	s.start(name, machine{})
	vmi := s.running(name)
	require.Equal(s, "amd64", vmi.text("spec", "architecture"))
	require.Equal(s, "q35", vmi.text("spec", "domain", "machine", "type"))
	require.Equal(s, "host-model", vmi.text("spec", "domain", "cpu", "model"))
	require.Equal(s, "1 1 1", vmi.text("spec", "domain", "cpu", "sockets")+" "+vmi.text("spec", "domain", "cpu", "cores")+" "+vmi.text("spec", "domain", "cpu", "threads"))
	require.Equal(s, "64Mi", vmi.text("spec", "domain", "memory", "guest"))
	vm := s.get(vms, name)
	require.Equal(s, vm.text("spec", "template", "spec", "domain", "firmware", "uuid"), vmi.text("spec", "domain", "firmware", "uuid"))
	require.Empty(s, vm.text("spec", "template", "spec", "domain", "cpu"))
}

func generation(s *space, name string) {
	s.start(name, machine{strategy: "Halted"})
	s.merge(vms, name, object{"spec": object{"template": object{"spec": object{"terminationGracePeriodSeconds": 7}}}})
	require.Equal(s, "202", s.call(name, "start"))
	vmi := s.running(name)
	require.Equal(s, s.get(vms, name).text("metadata", "generation"), vmi.text("metadata", "annotations", "kubevirt.io/vm-generation"))
	require.Equal(s, "7", vmi.text("spec", "terminationGracePeriodSeconds"))
	s.eventually("observed", "3 3", func() string {
		return s.vm(name).text("status", "observedGeneration") + " " + s.vm(name).text("status", "desiredGeneration")
	})
}

func revision(s *space, name string) {
	vm := s.start(name, machine{})
	s.running(name)
	a := s.ask(http.MethodGet, s.path(controllerRevisions, "revision-start-vm-"+vm.uid()+"-1"), nil)
	require.Equal(s, http.StatusOK, a.code, a)
	require.Equal(s, "64Mi", a.body.text("data", "spec", "template", "spec", "domain", "memory", "guest"))
	require.Equal(s, vm.uid(), a.body.entry("kind", "VirtualMachine", "metadata", "ownerReferences").text("uid"))
}

func instanceOwner(s *space, name string) {
	vm := s.start(name, machine{labels: object{"role": "master"}})
	vmi := s.running(name)
	owner := vmi.entry("kind", "VirtualMachine", "metadata", "ownerReferences")
	equalJSON(s, object{"apiVersion": "kubevirt.io/v1", "blockOwnerDeletion": true, "controller": true, "kind": "VirtualMachine", "name": name, "uid": vm.uid()}, owner)
	require.Equal(s, "master", vmi.text("metadata", "labels", "role"))
	pod := s.launcher(vmi)
	require.Equal(s, "master", pod.text("metadata", "labels", "role"))
	require.Equal(s, "virt-launcher", pod.text("metadata", "labels", "kubevirt.io"))
	require.Equal(s, vmi.uid(), pod.text("metadata", "labels", "kubevirt.io/created-by"))
}

// launcher is the pod of a VMI.
func (s *space) launcher(vmi object) object {
	s.Helper()
	var found object
	s.eventually("launcher pod", "true", func() string {
		for _, pod := range s.all(pods) {
			if pod.entry("uid", vmi.uid(), "metadata", "ownerReferences") != nil && pod.text("metadata", "labels", "kubevirt.io") == "virt-launcher" {
				found = pod
			}
		}
		return fmt.Sprint(found != nil)
	})
	return found
}

func createdEvent(s *space, name string) {
	vm := s.start(name, machine{})
	s.running(name)
	s.eventually("Event", "SuccessfulCreate Started the virtual machine by creating the new virtual machine instance "+name, func() string {
		return eventOf(s, vm, "SuccessfulCreate")
	})
}

// eventOf is an Event of the API about an object.
func eventOf(s *space, about object, reason string) string {
	for _, e := range s.all(events) {
		if e.text("involvedObject", "uid") == about.uid() && e.text("reason") == reason {
			return reason + " " + e.text("message")
		}
	}
	return ""
}

func runningField(s *space, name string) {
	s.start(name, machine{edit: func(spec object) { delete(spec, "runStrategy"); spec["running"] = true }})
	s.running(name)
	require.Equal(s, "202", s.call(name, "stop"))
	require.Equal(s, "false", s.get(vms, name).text("spec", "running"))
	s.gone(name)
	s.settled(name)
	require.Equal(s, "202", s.call(name, "start"))
	require.Equal(s, "true", s.get(vms, name).text("spec", "running"))
	require.Empty(s, s.get(vms, name).text("spec", "runStrategy"))
	s.running(name)
}

func slowShutdown(s *space, name string) {
	s.start(name, machine{behaviour: map[string]string{guest.KeyShutdownDelay: "1s"}})
	s.running(name)
	begin := time.Now()
	require.Equal(s, "202", s.call(name, "stop"))
	s.gone(name)
	require.GreaterOrEqual(s, time.Since(begin), time.Second)
}

// end is the phase in which a VMI was last seen.
func end(w *stream) string {
	w.s.Helper()
	phase := ""
	w.collect("DELETED", func(e event) string {
		phase = e.Object.phase()
		return e.Type
	})
	return phase
}

func killedAfterGrace(s *space, name string) {
	s.start(name, machine{grace: 1, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.running(name)
	w := s.open(vmis, named(name))
	begin := time.Now()
	require.Equal(s, "202", s.call(name, "stop"))
	require.Equal(s, "Failed", end(w))
	require.GreaterOrEqual(s, time.Since(begin), time.Second)
}

func killedAtOnce(s *space, name string) {
	s.start(name, machine{behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.running(name)
	w := s.open(vmis, named(name))
	require.Equal(s, "202", s.call(name, "stop grace 0"))
	require.Equal(s, "Succeeded", end(w)) // long before the minute is over
}

func defaultGrace(s *space, name string) {
	s.start(name, machine{edit: func(spec object) {
		delete(spec.at("template", "spec").(map[string]any), "terminationGracePeriodSeconds")
	}})
	require.Empty(s, s.running(name).text("spec", "terminationGracePeriodSeconds"))
	require.Equal(s, "60", s.launcher(s.vmi(name)).text("spec", "terminationGracePeriodSeconds"), "30 of the guest and 30 more")
}

func startFailure(s *space, name string) {
	w := s.open(vms, named(name)) // the count keeps growing, so polling can miss its first value
	began := time.Now()
	s.start(name, machine{behaviour: map[string]string{guest.KeyStartFail: "true"}})
	s.printable(name, "CrashLoopBackOff")
	var failure object
	for failure.text("status", "startFailure") == "" {
		failure = w.next().Object
		require.NotNil(s, failure, "the watch has ended")
	}
	require.Equal(s, "1", failure.text("status", "startFailure", "consecutiveFailCount"))
	later, err := time.Parse(time.RFC3339, failure.text("status", "startFailure", "retryAfterTimestamp"))
	require.NoError(s, err)
	require.WithinRange(s, later, began.Add(-time.Second), time.Now().Add(16*time.Second))
	require.NotEmpty(s, failure.text("status", "startFailure", "lastFailedVMIUID"))
}

func startFailureCleared(s *space, name string) {
	s.start(name, machine{behaviour: map[string]string{guest.KeyStartFail: "true"}})
	s.printable(name, "CrashLoopBackOff")
	require.Equal(s, "202", s.call(name, "stop"))
	s.eventually("forgotten", "Halted, ", func() string {
		return s.vm(name).text("spec", "runStrategy") + ", " + s.vm(name).text("status", "startFailure")
	})
}

func unschedulable(s *space, name string) {
	s.start(name, machine{more: object{"nodeSelector": object{"kubernetes.io/hostname": "nowhere"}}})
	s.printable(name, "ErrorUnschedulable")
	s.eventually("VMI", "Scheduling False Unschedulable", func() string {
		c := s.vmi(name).entry("type", "PodScheduled", "status", "conditions")
		return s.vmi(name).phase() + " " + c.text("status") + " " + c.text("reason")
	})
}

func missingVolume(s *space, name string) {
	s.start(name, machine{disk: name})
	s.eventually("pending", "Pending", func() string { return s.vmi(name).phase() })
	s.printable(name, "ErrorPvcNotFound")
	s.volume(name, dataVolume{})
	s.running(name)
}

func resetWhilePaused(s *space, name string) {
	s.start(name, machine{})
	before := s.running(name)
	require.Equal(s, "200", s.call(name, "pause"))
	s.printable(name, "Paused")
	require.Equal(s, "200", s.call(name, "reset"))
	require.Equal(s, "200", s.call(name, "unpause"))
	s.eventually("booted again", "Always, Running; same VMI, booted again", func() string {
		return describe(s, name, known{"Always", before.uid(), s.note(before, guest.KeyBoots)})
	})
}

func nothingToBoot(s *space, name string) {
	s.start(name, machine{grace: 1, behaviour: map[string]string{guest.KeyContentOf + "root": "blank"}})
	s.running(name)
	require.Equal(s, "none", s.note(s.vmi(name), guest.KeyBootedFrom))
	w := s.open(vmis, named(name))
	require.Equal(s, "202", s.call(name, "stop"))
	require.Equal(s, "Failed", end(w))
}

func deletedInstance(s *space, name string) {
	s.start(name, machine{})
	before := s.running(name)
	require.Equal(s, "200", s.remove(vmis, name, nil).String())
	s.eventually("another", "Always, Running; new VMI", func() string { return describe(s, name, known{vmi: before.uid()}) })
}

func runStrategyPatched(s *space, name string) {
	s.start(name, machine{})
	s.running(name)
	s.merge(vms, name, object{"spec": object{"runStrategy": "Halted"}})
	s.gone(name)
	s.printable(name, "Stopped")
}

func strategyBackAndForth(s *space, name string) {
	s.start(name, machine{grace: 3600, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	before := s.running(name)
	s.merge(vms, name, object{"spec": object{"runStrategy": "Halted"}})
	s.terminating(name)
	s.merge(vms, name, object{"spec": object{"runStrategy": "Always"}})
	s.tell(name, guest.KeyDo, "shutdown")
	s.eventually("another", "Always, Running; new VMI", func() string { return describe(s, name, known{vmi: before.uid()}) })
}

func launcherKilled(s *space, name string) {
	s.start(name, machine{behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	before := s.running(name)
	w := s.open(vmis, named(name))
	require.Equal(s, 200, s.remove(pods, s.launcher(before).name(), object{"gracePeriodSeconds": 1}).code)
	require.Equal(s, "Failed", end(w))
	s.eventually("another", "Always, Running; new VMI", func() string { return describe(s, name, known{vmi: before.uid()}) })
}

func terminatingMachine(s *space, name string) {
	s.start(name, machine{grace: 3600, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.running(name)
	require.Equal(s, "200", s.remove(vms, name, nil).String())
	s.printable(name, "Terminating")
	s.tell(name, guest.KeyDo, "shutdown")
	s.eventually("VM is gone, and its VMI", "", func() string { return s.vm(name).uid() + s.vmi(name).uid() })
}
