package contract

import (
	"fmt"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

func TestLifecycle(t *testing.T) {
	s := gatesOn(t)
	for name, check := range map[string]func(s *testNS, name string){
		"VMI phases":                                         vmiPhases,
		"VM printable statuses":                              printableStatuses,
		"conditions of a running VM":                         conditionsRunning,
		"conditions of a stopped VM":                         conditionsOff,
		"each VMI renews the time of the Ready condition":    readyRenewed,
		"conditions of a paused VM":                          conditionsPaused,
		"a VM is annotated with observed API versions":       apiVersions,
		"a new VM gets a firmware UUID and a machine type":   firmwareUUID,
		"a VMI gets defaults":                                vmiDefaults,
		"a VMI records the VM generation":                    vmiGeneration,
		"a VMI has a ControllerRevision":                     startRevision,
		"observedGeneration and the revision follow the VMI": observedGeneration,
		"a VMI is owned by its VM":                           vmiOwner,
		"creating a VMI records an Event on the VM":          createdEvent,
		"start and stop update spec.running":                 runningField,
		"a stop waits for the guest to shut down":            slowShutdown,
		"ignored ACPI is killed after the grace period":      killedAfterGrace,
		"grace period 0 kills immediately and succeeds":      killedImmediately,
		"the default grace period is 30 seconds":             defaultGrace,
		"a failed start is counted and retried":              startFailure,
		"a stop clears the start failure":                    startFailureCleared,
		"an unschedulable VM waits for a node":               unschedulable,
		"a VMI waits for a missing DataVolume":               missingVolume,
		"reset while paused takes effect on unpause":         resetWhilePaused,
		"firmware with nothing to boot ignores ACPI":         nothingToBoot,
		"a deleted VMI is replaced":                          deletedVMI,
		"Halted deletes the VMI":                             runStrategyPatched,
		"Halted to Always while stopping creates a new VMI":  strategyBackAndForth,
		"a killed launcher pod is a failure":                 launcherKilled,
		"a forced restart does not wait for the guest":       forcedRestart,
		"a deleted VM is Terminating until its guest stops":  terminatingVM,
	} {
		s.row(name, func(s *testNS) { check(s, rowName(name)) })
	}
}

// rowName derives an object name from the first 40 characters of a row's name, which must be unique in its test.
func rowName(row string) string {
	name := nonAlphanumeric.ReplaceAllString(strings.ToLower(row), "-")
	if len(name) > 40 {
		name = name[:40]
	}
	return "r-" + strings.Trim(name, "-")
}

func byName(name string) url.Values { return url.Values{"fieldSelector": {"metadata.name=" + name}} }

func vmiPhases(s *testNS, name string) {
	w := s.watch(vmis, byName(name))
	s.createVM(name, vmSpec{})
	seen := w.collect("Running", func(e event) string { return e.Object.phase() })
	if seen[0] == "" {
		seen = seen[1:]
	}
	require.Equal(s, []string{"Pending", "Scheduling", "Scheduled", "Running"}, seen)
	vmi := s.vmi(name)
	var recorded []string
	for _, transition := range vmi.list("status", "phaseTransitionTimestamps") {
		recorded = append(recorded, transition.text("phase"))
	}
	require.Equal(s, seen, recorded)
	require.Equal(s, "202", s.callVerb(name, "stop"))
	seen = w.collect("DELETED", func(e event) string {
		if e.Type == "DELETED" {
			return e.Type
		}
		return e.Object.phase()
	})
	require.Equal(s, []string{"Running", "Succeeded", "DELETED"}, seen)
	s.waitPodCount(vmi, launcherPod, 0)
}

func printableStatuses(s *testNS, name string) {
	w := s.watch(vms, byName(name))
	status := func(e event) string { return e.Object.text("status", "printableStatus") }
	s.createVM(name, vmSpec{strategy: "Manual", behaviour: map[string]string{guest.KeyShutdownDelay: "500ms"}})
	w.collect("Stopped", status)
	require.Equal(s, "202", s.callVerb(name, "start"))
	require.Subset(s, []string{"Stopped", "Starting", "Running"}, w.collect("Running", status)) // a slow controller may skip some
	require.Equal(s, "202", s.callVerb(name, "stop"))
	require.Subset(s, []string{"Running", "Stopping", "Stopped"}, w.collect("Stopped", status))
}

func conditionsRunning(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	s.waitRunning(name)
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

func conditionsOff(s *testNS, name string) {
	s.createVM(name, vmSpec{strategy: "Halted"})
	s.waitStopped(name)
	s.eventually("not ready", "False VMINotExists VMI does not exist", func() string {
		c := s.vm(name).find("type", "Ready", "status", "conditions")
		return c.text("status") + " " + c.text("reason") + " " + c.text("message")
	})
	require.Empty(s, s.vm(name).text("status", "created"))
	require.Empty(s, s.vm(name).text("status", "ready"))
}

// The server tells by that time that a start request has led to a guest, even one that has gone again.
func readyRenewed(s *testNS, name string) {
	since := func() string {
		ready := s.get(vms, name).find("type", "Ready", "status", "conditions")
		if ready.text("reason") != "VMINotExists" {
			return ""
		}
		return ready.text("lastTransitionTime")
	}
	s.createVM(name, vmSpec{strategy: "Halted"})
	s.waitStopped(name)
	s.eventually("the condition", "true", func() string { return fmt.Sprint(since() != "") })
	before := since()
	isLaterSecond := func() bool { return time.Now().UTC().Format(time.RFC3339) > before }
	harness.Eventually(s, isLaterSecond) // no event announces it

	s.merge(vms, name, object{"spec": object{"runStrategy": "Manual"}})
	s.consistently("without a VMI", before, since)
	require.Equal(s, "202", s.callVerb(name, "start"))
	s.waitRunning(name)
	s.waitNoStateChanges(name)
	require.Equal(s, "202", s.callVerb(name, "stop grace 0"))
	s.waitNoVMI(name)
	s.eventually("after a VMI", "true", func() string { return fmt.Sprint(since() > before) })
}

func conditionsPaused(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	s.waitRunning(name)
	s.eventually("ready", "True", func() string { return s.vm(name).condition("Ready") })
	require.Equal(s, "200", s.callVerb(name, "pause"))
	s.eventually("VMI paused", "True PausedByUser", func() string {
		c := s.vmi(name).find("type", "Paused", "status", "conditions")
		return c.text("status") + " " + c.text("reason")
	})
	s.eventually("VM paused", "True", func() string { return s.vm(name).condition("Paused") })
	s.eventually("VMI is not ready", "False ReadinessGatesNotReady", func() string { return s.vmi(name).conditionWithReason("Ready") })
	s.eventually("VM is not ready", "False", func() string { return s.vm(name).condition("Ready") })
	require.Equal(s, "200", s.callVerb(name, "unpause"))
	s.eventually("ready again", "True", func() string { return s.vm(name).condition("Ready") })
	s.eventually("Paused is cleared", "", func() string { return s.vmi(name).condition("Paused") + s.vm(name).condition("Paused") })
}

func apiVersions(s *testNS, name string) {
	s.createVM(name, vmSpec{strategy: "Halted"})
	s.eventually("annotated", "v1 v1", func() string {
		return s.vm(name).text("metadata", "annotations", "kubevirt.io/latest-observed-api-version") + " " +
			s.vm(name).text("metadata", "annotations", "kubevirt.io/storage-observed-api-version")
	})
}

func firmwareUUID(s *testNS, name string) {
	created := s.createVM(name, vmSpec{strategy: "Halted"})
	require.Regexp(s, `^[0-9a-f]{8}-[0-9a-f-]{27}$`, created.text("spec", "template", "spec", "domain", "firmware", "uuid"))
	require.NotEqual(s, created.uid(), created.text("spec", "template", "spec", "domain", "firmware", "uuid"))
	require.Equal(s, "q35", created.text("spec", "template", "spec", "domain", "machine", "type"))
}

func vmiDefaults(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	vmi := s.waitRunning(name)
	require.Equal(s, "amd64", vmi.text("spec", "architecture"))
	require.Equal(s, "q35", vmi.text("spec", "domain", "machine", "type"))
	require.Equal(s, "host-model", vmi.text("spec", "domain", "cpu", "model"))
	require.Equal(s, "1 1 1", vmi.text("spec", "domain", "cpu", "sockets")+" "+vmi.text("spec", "domain", "cpu", "cores")+" "+vmi.text("spec", "domain", "cpu", "threads"))
	require.Equal(s, "64Mi", vmi.text("spec", "domain", "memory", "guest"))
	vm := s.get(vms, name)
	require.Equal(s, vm.text("spec", "template", "spec", "domain", "firmware", "uuid"), vmi.text("spec", "domain", "firmware", "uuid"))
	require.Empty(s, vm.text("spec", "template", "spec", "domain", "cpu"))
}

func vmiGeneration(s *testNS, name string) {
	s.createVM(name, vmSpec{strategy: "Halted"})
	s.merge(vms, name, object{"spec": object{"template": object{"spec": object{"terminationGracePeriodSeconds": 7}}}})
	require.Equal(s, "202", s.callVerb(name, "start"))
	vmi := s.waitRunning(name)
	require.Equal(s, s.get(vms, name).text("metadata", "generation"), vmi.text("metadata", "annotations", "kubevirt.io/vm-generation"))
	require.Equal(s, "7", vmi.text("spec", "terminationGracePeriodSeconds"))
	s.eventually("observed", "3 3", func() string {
		return s.vm(name).text("status", "observedGeneration") + " " + s.vm(name).text("status", "desiredGeneration")
	})
}

func startRevision(s *testNS, name string) {
	vm := s.createVM(name, vmSpec{})
	revision := s.waitRunning(name).text("status", "virtualMachineRevisionName")
	require.Equal(s, "revision-start-vm-"+vm.uid()+"-1", revision)
	resp := s.request(http.MethodGet, s.path(controllerRevisions, revision), nil)
	require.Equal(s, http.StatusOK, resp.code, resp)
	require.Equal(s, "Always", resp.body.text("data", "spec", "runStrategy"))
	require.Equal(s, "64Mi", resp.body.text("data", "spec", "template", "spec", "domain", "memory", "guest"))
	require.Equal(s, vm.uid(), resp.body.find("kind", "VirtualMachine", "metadata", "ownerReferences").text("uid"))
}

func observedGeneration(s *testNS, name string) {
	vm := s.createVM(name, vmSpec{})
	firstRevision := s.waitRunning(name).text("status", "virtualMachineRevisionName")
	generations := func() string {
		return s.vm(name).text("status", "desiredGeneration") + " " + s.vm(name).text("status", "observedGeneration")
	}
	s.merge(vms, name, object{"spec": object{"runStrategy": "RerunOnFailure"}})
	s.eventually("the template is unchanged", "2 2", generations)
	s.merge(vms, name, templatePatch(object{"spec": object{"terminationGracePeriodSeconds": 7}}))
	s.consistently("the template has changed", "3 2", generations)
	require.Equal(s, "202", s.callVerb(name, "restart grace 0"))
	s.eventually("the next VMI has the template", "3 3", generations)
	require.NotNil(s, s.get(controllerRevisions, s.waitRunning(name).text("status", "virtualMachineRevisionName")))
	require.Nil(s, s.get(controllerRevisions, firstRevision))
	s.eventually("Events", "2 created, 1 deleted", func() string {
		return fmt.Sprintf("%d created, %d deleted", s.countEvents(vm, "SuccessfulCreate"), s.countEvents(vm, "SuccessfulDelete"))
	})
}

// countEvents includes the repetitions that a recorder has merged into one Event.
func (s *testNS) countEvents(involved object, reason string) (total int) {
	for _, e := range s.cachedList(events) {
		if e.text("involvedObject", "uid") == involved.uid() && e.text("reason") == reason {
			count, _ := strconv.Atoi(e.text("count")) // 0 if it is absent
			total += max(count, 1)
		}
	}
	return total
}

func vmiOwner(s *testNS, name string) {
	vm := s.createVM(name, vmSpec{labels: object{"role": "master"}})
	vmi := s.waitRunning(name)
	owner := vmi.find("kind", "VirtualMachine", "metadata", "ownerReferences")
	equalJSON(s, object{"apiVersion": "kubevirt.io/v1", "blockOwnerDeletion": true, "controller": true, "kind": "VirtualMachine", "name": name, "uid": vm.uid()}, owner)
	require.Equal(s, "master", vmi.text("metadata", "labels", "role"))
	pod := s.launcher(vmi)
	require.Equal(s, "master", pod.text("metadata", "labels", "role"))
	require.Equal(s, "virt-launcher", pod.text("metadata", "labels", "kubevirt.io"))
	require.Equal(s, vmi.uid(), pod.text("metadata", "labels", "kubevirt.io/created-by"))
}

func createdEvent(s *testNS, name string) {
	vm := s.createVM(name, vmSpec{})
	s.waitRunning(name)
	s.eventually("Event", "SuccessfulCreate Started the virtual machine by creating the new virtual machine instance "+name, func() string {
		return eventOf(s, vm, "SuccessfulCreate")
	})
}

// eventOf returns "reason message" of a matching Event, or "".
func eventOf(s *testNS, involved object, reason string) string {
	for _, e := range s.cachedList(events) {
		if e.text("involvedObject", "uid") == involved.uid() && e.text("reason") == reason {
			return reason + " " + e.text("message")
		}
	}
	return ""
}

func runningField(s *testNS, name string) {
	s.createVM(name, vmSpec{edit: func(spec object) { delete(spec, "runStrategy"); spec["running"] = true }})
	s.waitRunning(name)
	require.Equal(s, "202", s.callVerb(name, "stop"))
	require.Equal(s, "false", s.get(vms, name).text("spec", "running"))
	s.waitNoVMI(name)
	s.waitStopped(name)
	require.Equal(s, "202", s.callVerb(name, "start"))
	require.Equal(s, "true", s.get(vms, name).text("spec", "running"))
	require.Empty(s, s.get(vms, name).text("spec", "runStrategy"))
	s.waitRunning(name)
}

func slowShutdown(s *testNS, name string) {
	s.createVM(name, vmSpec{behaviour: map[string]string{guest.KeyShutdownDelay: "1s"}})
	s.waitRunning(name)
	start := time.Now()
	require.Equal(s, "202", s.callVerb(name, "stop"))
	s.waitNoVMI(name)
	require.GreaterOrEqual(s, time.Since(start), time.Second)
}

// waitFinalPhase waits until the watched VMI and its launcher pod are deleted, and returns the VMI's last phase.
func waitFinalPhase(w *stream) string {
	w.s.Helper()
	var vmi object
	w.collect("DELETED", func(e event) string {
		vmi = e.Object
		return e.Type
	})
	w.s.waitPodCount(vmi, launcherPod, 0)
	return vmi.phase()
}

func killedAfterGrace(s *testNS, name string) {
	s.createVM(name, vmSpec{grace: 1, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.waitRunning(name)
	w := s.watch(vmis, byName(name))
	start := time.Now()
	require.Equal(s, "202", s.callVerb(name, "stop"))
	require.Equal(s, "Failed", waitFinalPhase(w))
	require.GreaterOrEqual(s, time.Since(start), time.Second)
}

func killedImmediately(s *testNS, name string) {
	s.createVM(name, vmSpec{behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.waitRunning(name)
	w := s.watch(vmis, byName(name))
	require.Equal(s, "202", s.callVerb(name, "stop grace 0"))
	require.Equal(s, "Succeeded", waitFinalPhase(w)) // well before the 60 s grace period
}

func defaultGrace(s *testNS, name string) {
	s.createVM(name, vmSpec{edit: func(spec object) {
		delete(spec.at("template", "spec").(map[string]any), "terminationGracePeriodSeconds")
	}})
	require.Empty(s, s.waitRunning(name).text("spec", "terminationGracePeriodSeconds"))
	require.Equal(s, "60", s.launcher(s.vmi(name)).text("spec", "terminationGracePeriodSeconds"), "30 s for the guest plus 30 s of padding")
}

func startFailure(s *testNS, name string) {
	w := s.watch(vms, byName(name)) // the count keeps growing, so polling can miss its first value
	start := time.Now()
	s.createVM(name, vmSpec{behaviour: map[string]string{guest.KeyStartFail: "true"}})
	s.waitStatus(name, "CrashLoopBackOff")
	var failure object
	for failure.text("status", "startFailure") == "" {
		failure = w.next().Object
		require.NotNil(s, failure, "the watch has ended")
	}
	require.Equal(s, "1", failure.text("status", "startFailure", "consecutiveFailCount"))
	retryAfter, err := time.Parse(time.RFC3339, failure.text("status", "startFailure", "retryAfterTimestamp"))
	require.NoError(s, err)
	require.WithinRange(s, retryAfter, start.Add(-time.Second), time.Now().Add(16*time.Second))
	require.NotEmpty(s, failure.text("status", "startFailure", "lastFailedVMIUID"))
}

func startFailureCleared(s *testNS, name string) {
	s.createVM(name, vmSpec{behaviour: map[string]string{guest.KeyStartFail: "true"}})
	s.waitStatus(name, "CrashLoopBackOff")
	require.Equal(s, "202", s.callVerb(name, "stop"))
	s.eventually("cleared", "Halted, ", func() string {
		return s.vm(name).text("spec", "runStrategy") + ", " + s.vm(name).text("status", "startFailure")
	})
}

func unschedulable(s *testNS, name string) {
	label := "contract.invalid/" + s.name
	s.createVM(name, vmSpec{extraSpec: object{"nodeSelector": object{label: "true"}}})
	s.waitStatus(name, "ErrorUnschedulable")
	s.eventually("VMI", "Scheduling False Unschedulable", func() string {
		return s.vmi(name).phase() + " " + s.vmi(name).conditionWithReason("PodScheduled")
	})
	require.Equal(s, "Pending", s.launcher(s.vmi(name)).phase())

	s.createVM(name+"-2", vmSpec{})
	node := s.waitRunning(name+"-2").text("status", "nodeName") // one that admits VMs
	setLabel := func(value any) {
		resp := s.patch(mergePatch, nodes.clusterPath(node), object{"metadata": object{"labels": object{label: value}}})
		require.Equal(s, "200", resp.String())
	}
	setLabel("true")
	defer setLabel(nil)
	require.Equal(s, node, s.waitRunning(name).text("status", "nodeName"))
	s.eventually("PodScheduled is cleared", "", func() string { return s.vmi(name).condition("PodScheduled") })
}

func missingVolume(s *testNS, name string) {
	s.createVM(name, vmSpec{disk: name})
	s.eventually("pending", "Pending", func() string { return s.vmi(name).phase() })
	s.waitStatus(name, "ErrorPvcNotFound")
	s.createDV(name, dataVolume{})
	s.waitRunning(name)
}

func resetWhilePaused(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	before := s.waitRunning(name)
	require.Equal(s, "200", s.callVerb(name, "pause"))
	s.waitStatus(name, "Paused")
	require.Equal(s, "200", s.callVerb(name, "reset"))
	require.Equal(s, "200", s.callVerb(name, "unpause"))
	s.eventually("booted again", "Always, Running; same VMI, booted again", func() string {
		return describe(s, name, vmSnapshot{"Always", before.uid(), s.annotation(before, guest.KeyBoots)})
	})
	s.eventually("ready", "true", func() string { return s.vm(name).text("status", "ready") })
}

func nothingToBoot(s *testNS, name string) {
	s.createVM(name, vmSpec{grace: 1, behaviour: map[string]string{guest.KeyContentOf + "root": "blank"}})
	s.waitRunning(name)
	require.Equal(s, "none", s.annotation(s.vmi(name), guest.KeyBootedFrom))
	w := s.watch(vmis, byName(name))
	require.Equal(s, "202", s.callVerb(name, "stop"))
	require.Equal(s, "Failed", waitFinalPhase(w))
}

func deletedVMI(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	before := s.waitRunning(name)
	require.Equal(s, "200", s.remove(vmis, name, nil).String())
	s.eventually("replaced", "Always, Running; new VMI", func() string { return describe(s, name, vmSnapshot{vmi: before.uid()}) })
}

func runStrategyPatched(s *testNS, name string) {
	s.createVM(name, vmSpec{})
	s.waitRunning(name)
	s.merge(vms, name, object{"spec": object{"runStrategy": "Halted"}})
	s.waitNoVMI(name)
	s.waitStatus(name, "Stopped")
}

func strategyBackAndForth(s *testNS, name string) {
	s.createVM(name, vmSpec{grace: 3600, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	before := s.waitRunning(name)
	s.merge(vms, name, object{"spec": object{"runStrategy": "Halted"}})
	s.waitTerminating(name)
	s.merge(vms, name, object{"spec": object{"runStrategy": "Always"}})
	s.annotateVMI(name, guest.KeyDo, "shutdown")
	s.eventually("replaced", "Always, Running; new VMI", func() string { return describe(s, name, vmSnapshot{vmi: before.uid()}) })
}

func launcherKilled(s *testNS, name string) {
	s.createVM(name, vmSpec{behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	before := s.waitRunning(name)
	w := s.watch(vmis, byName(name))
	require.Equal(s, 200, s.remove(pods, s.launcher(before).name(), object{"gracePeriodSeconds": 1}).code)
	require.Equal(s, "Failed", waitFinalPhase(w))
	s.eventually("replaced", "Always, Running; new VMI", func() string { return describe(s, name, vmSnapshot{vmi: before.uid()}) })
}

// forcedRestart shortens the VMI's grace period since KubeVirt 1.9, and deletes the launcher pod before.
func forcedRestart(s *testNS, name string) {
	s.createVM(name, vmSpec{grace: 3600, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	before := s.waitRunning(name)
	require.Equal(s, "202", s.callVerb(name, "restart grace 0"))
	s.eventually("replaced", "Always, Running; new VMI", func() string { return describe(s, name, vmSnapshot{vmi: before.uid()}) })
}

func terminatingVM(s *testNS, name string) {
	s.createVM(name, vmSpec{grace: 3600, behaviour: map[string]string{guest.KeyIgnoreACPI: "true"}})
	s.waitRunning(name)
	require.Equal(s, "200", s.remove(vms, name, nil).String())
	s.waitStatus(name, "Terminating")
	s.annotateVMI(name, guest.KeyDo, "shutdown")
	s.waitDeleted(name, vms, vmis)
}
