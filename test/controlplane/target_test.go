package controlplane

import (
	"fmt"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const checksOpenShift = "health: {target: {secretName: reader, interval: 1s}}"

// startOpenShift starts a mock target cluster of the control plane cp, and creates the Secret reader for it.
func (e *env) startOpenShift() *harness.OpenShift {
	target := harness.StartOpenShift(e)
	e.create("{apiVersion: v1, kind: Secret, metadata: {name: reader}, stringData: {kubeconfig: %q}}", target.Kubeconfig)
	return target
}

func TestEvictionWaitsWhileTargetUpdatesItself(t *testing.T) {
	e := newEnv(t)
	target := e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift)

	target.Report(harness.OpenShiftState{Cordoned: true, MachineConfigState: "Working"})
	e.waitDenied("cp-1", "member cp-0 of cp is healthy, but the machine-config operator is updating its node")
	require.Contains(t, e.run(3, "check-drain", p.host(1)), "machine-config operator is updating")
	e.waitDenied("cp-0", "wait until the target cluster has finished its update")

	target.Report(harness.OpenShiftState{NewRevision: true})
	e.waitDenied("cp-0", "rolling out an etcd revision")
	require.Nil(t, p.waitPhase(0, v1alpha1.MemberHealthy).LastDisruption)
	target.Report(harness.OpenShiftState{})
	e.waitEvictable("cp-1")
}

func TestTargetThatCannotBeQueriedIsUnknown(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", checksOpenShift) // the Secret does not exist yet
	p.waitCondition(v1alpha1.EtcdVerified, "False", "EtcdNotVerified")
	target := e.startOpenShift()
	p.waitCondition(v1alpha1.EtcdVerified, "True", "EtcdVerified")
	p.waitHealthy() // the members are also unknown until their Leases have changed

	target.Report(harness.OpenShiftState{Unauthorized: true})
	for i := range 3 {
		require.Contains(t, p.waitPhase(i, v1alpha1.MemberUnknown).Message, "target API server returned 401")
	}
	require.Regexp(t, e.namespace+"/cp +Unknown", e.run(0, "status"))
	e.waitDenied("cp-1", "target API server returned 401")

	e.kubectl("delete", "secret", "reader").succeeds()
	e.waitDenied("cp-1", "target kubeconfig Secret reader does not exist")
}

func TestGoodVerdictExpiresWhileVMsCannotBeWritten(t *testing.T) {
	e := newEnv(t)
	target := e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift)
	webhook := e.create(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: %s}, webhooks: [{
	  name: down.example.test, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Fail, clientConfig: {url: "https://%s"},
	  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}},
	  rules: [{apiGroups: [kubevirt.io], apiVersions: ["*"], operations: [UPDATE], resources: [virtualmachines]}]}]}`, e.namespace, harness.FreeAddress(t))
	t.Cleanup(func() { e.remove(webhook) })
	e.eventually("VMs cannot be written", func() bool {
		return strings.Contains(fmt.Sprint(e.client.Update(e.ctx(), e.vm("cp-0"), client.DryRunAll)), "down.example.test")
	})
	e.waitEvictable("cp-1")

	target.Report(harness.OpenShiftState{UnhealthyEtcd: "cp-0"})
	e.waitDenied("cp-1", "health check is too old")
	p.waitPhase(1, v1alpha1.MemberUnknown)
	require.Contains(t, e.run(3, "check-drain", p.host(1)), "health check is too old")

	e.remove(webhook)
	e.waitDenied("cp-1", "member cp-0 of cp is unhealthy")
	target.Report(harness.OpenShiftState{})
	e.waitEvictable("cp-1")

	e.controller.Kill()
	e.startController()
	harness.Consistently(e, 3*time.Second, func() bool { return e.evict("cp-1", "All") == nil }, "a new leader keeps the verdicts")
}

func TestGuestsWithoutAgentAreJudgedByTarget(t *testing.T) {
	e := newEnv(t)
	target := e.startOpenShift()
	p := e.createPlane("cp", installedSpec, checksOpenShift, guestSpec(guest.KeyAgent, "false"), "{health: {startTimeout: 2s}, bmc: {resetProtection: Refuse}}")
	p.waitCondition(v1alpha1.Available, "True", "Healthy")
	require.Equal(t, 3, strings.Count(e.run(0, "snippets", "baremetalhost", "cp", "-n", e.namespace), "externallyProvisioned: true"))

	target.Report(harness.OpenShiftState{BootID: "first", UnhealthyEtcd: "cp-0"})
	e.waitDenied("cp-1", "member cp-0 of cp is unhealthy: target cluster reports its etcd member as unavailable")
	require.Contains(t, e.run(3, "check-drain", p.host(1)), "member cp-0 of cp is unhealthy")
	target.Report(harness.OpenShiftState{BootID: "first"})
	e.eventually("all are protected", func() bool {
		return !slices.ContainsFunc([]string{"cp-0", "cp-1", "cp-2"}, func(name string) bool { return e.vm(name).Annotations[markers.HealthyVMI] == "" })
	})

	b := e.startBMC() // started last, so its cache has the current annotations
	b.waitSystem("cp-0", `"HealthyMembers":3`)
	b.reset("cp-0", "ForceRestart")
	status, _ := b.request("cp-1", resetAction, `{"ResetType": "ForceOff"}`)
	require.Equal(t, http.StatusConflict, status)
	e.waitDenied("cp-1", "has not reported since the VM restarted") // the target still shows the old guest as ready
	target.Report(harness.OpenShiftState{BootID: "second"})
	p.waitPhase(0, v1alpha1.MemberHealthy)
	e.run(0, "check-drain", p.host(1))
}
