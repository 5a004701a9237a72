package controlplane

import (
	"encoding/base64"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
)

const checksOpenShift = "health: {target: {secretName: reader, interval: 1s}}"

// openShiftState is what a mock target reports. The zero value is healthy. Fields about one member describe cp-0.
type openShiftState struct {
	unauthorized, etcdDown, cordoned, newRevision bool
	machineConfigState, bootID                    string
}

func (s openShiftState) response(name string) string {
	const node = `{metadata: {name: cp-%d, annotations: {machineconfiguration.openshift.io/state: %q}}, spec: {unschedulable: %t},
  status: {nodeInfo: {bootID: %q}, conditions: [{type: Ready, status: "True"}], addresses: [{address: 192.0.2.%[1]d}]}},`
	members := map[bool]string{false: "3 members are available", true: "2 of 3 members are available, cp-0 is unhealthy"}[s.etcdDown]
	return map[string]string{
		"nodes": "items: [" + fmt.Sprintf(node, 0, s.machineConfigState, s.cordoned, s.bootID) + fmt.Sprintf(node, 1, "", false, "") + fmt.Sprintf(node, 2, "", false, "") + "]",
		"cluster": fmt.Sprintf(`{metadata: {name: cluster}, status: {conditions: [{type: EtcdMembersAvailable, status: "True", message: %q},
  {type: NodeInstallerProgressing, status: %q}]}}`, members, map[bool]string{false: "False", true: "True"}[s.newRevision]),
		"etcd-endpoints": "data: {a: 192.0.2.0, b: 192.0.2.1, c: 192.0.2.2}",
	}[name]
}

// startOpenShift starts a mock target cluster of the control plane cp, creates the Secret reader for it, and returns
// the function that sets its state.
func (e *env) startOpenShift() func(openShiftState) {
	var state atomic.Value
	state.Store(openShiftState{})
	server := httptest.NewTLSServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s := state.Load().(openShiftState)
		if s.unauthorized {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		body, _ := yaml.YAMLToJSON([]byte(s.response(path.Base(r.URL.Path))))
		_, _ = w.Write(body)
	}))
	e.Cleanup(server.Close)
	ca := base64.StdEncoding.EncodeToString(pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw}))
	e.create("{apiVersion: v1, kind: Secret, metadata: {name: reader}, stringData: {kubeconfig: %q}}", fmt.Sprintf(`{apiVersion: v1, kind: Config, current-context: c,
  contexts: [{name: c, context: {cluster: c, user: u}}], users: [{name: u, user: {token: t}}], clusters: [{name: c, cluster: {server: %q, certificate-authority-data: %s}}]}`, server.URL, ca))
	return func(s openShiftState) { state.Store(s) }
}

func TestEvictionWaitsWhileTargetUpdatesItself(t *testing.T) {
	e := newEnv(t)
	report := e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift)

	report(openShiftState{cordoned: true, machineConfigState: "Working"})
	e.waitDenied("cp-1", "member cp-0 of cp is healthy, but the machine-config operator is updating its node")
	require.Contains(t, e.run(3, "drain", "--check", p.host(1)), "machine-config operator is updating")
	require.NoError(t, e.evict("cp-0", "All"), "it is going down in any case")

	report(openShiftState{newRevision: true})
	e.waitDenied("cp-0", "rolling out an etcd revision")
	require.Nil(t, p.waitPhase(0, v1alpha1.MemberHealthy).LastDisruption)
	report(openShiftState{})
	e.waitEvictable("cp-1")
}

func TestTargetThatCannotBeQueriedIsUnknown(t *testing.T) {
	e := newEnv(t)
	p := e.createHealthyPlane("cp", checksOpenShift) // the Secret does not exist yet
	p.waitCondition(v1alpha1.EtcdVerified, "False", "EtcdNotVerified")
	report := e.startOpenShift()
	p.waitCondition(v1alpha1.EtcdVerified, "True", "EtcdVerified")

	report(openShiftState{unauthorized: true})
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
	report := e.startOpenShift()
	p := e.createHealthyPlane("cp", checksOpenShift)
	webhook := e.create(`{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: %s}, webhooks: [{
	  name: down.example.test, admissionReviewVersions: [v1], sideEffects: None, failurePolicy: Fail, clientConfig: {url: "https://%s"},
	  namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: %[1]s}},
	  rules: [{apiGroups: [kubevirt.io], apiVersions: ["*"], operations: [UPDATE], resources: [virtualmachines]}]}]}`, e.namespace, e2e.FreeAddress(t))
	t.Cleanup(func() { e.remove(webhook) })
	e.eventually("VMs cannot be written", func() bool {
		return strings.Contains(fmt.Sprint(e.client.Update(e.ctx(), e.vm("cp-0"), client.DryRunAll)), "down.example.test")
	})
	e.waitEvictable("cp-1")

	report(openShiftState{etcdDown: true})
	e.waitDenied("cp-1", "health check is too old")
	p.waitPhase(1, v1alpha1.MemberUnknown)
	require.Contains(t, e.run(3, "drain", "--check", p.host(1)), "health check is too old")

	e.remove(webhook)
	e.waitDenied("cp-1", "member cp-0 of cp is unhealthy")
	report(openShiftState{})
	e.waitEvictable("cp-1")

	e.controller.Kill()
	e.startController()
	e.consistentlyFor(3*time.Second, "a new leader keeps the verdicts", func() bool { return e.evict("cp-1", "All") == nil })
}

func TestGuestsWithoutAgentAreJudgedByTarget(t *testing.T) {
	e := newEnv(t)
	report := e.startOpenShift()
	p := e.createPlane("cp", installedSpec, checksOpenShift, guestSpec(guest.KeyAgent, "false"), "{health: {startTimeout: 2s}, bmc: {resetProtection: Refuse}}")
	p.waitCondition(v1alpha1.Available, "True", "Healthy")
	require.Equal(t, 3, strings.Count(e.run(0, "snippets", "baremetalhost", "cp", "-n", e.namespace), "externallyProvisioned: true"))

	report(openShiftState{bootID: "first", etcdDown: true})
	e.waitDenied("cp-1", "member cp-0 of cp is unhealthy: target cluster reports its etcd member as unavailable")
	require.Contains(t, e.run(3, "drain", "--check", p.host(1)), "member cp-0 of cp is unhealthy")
	report(openShiftState{bootID: "first"})
	e.eventually("all are protected", func() bool {
		return !slices.ContainsFunc([]string{"cp-0", "cp-1", "cp-2"}, func(name string) bool { return e.vm(name).Annotations[markers.HealthyVMI] == "" })
	})

	b := e.startBMC() // started last, so its cache has the current annotations
	b.waitSystem("cp-0", `"HealthyMembers":3`)
	b.reset("cp-0", "ForceRestart")
	status, _ := b.request("cp-1", resetAction, `{"ResetType": "ForceOff"}`)
	require.Equal(t, http.StatusConflict, status)
	e.waitDenied("cp-1", "has not reported since the VM restarted") // the target still shows the old guest as ready
	report(openShiftState{bootID: "second"})
	p.waitPhase(0, v1alpha1.MemberHealthy)
	e.run(0, "drain", "--check", p.host(1))
}
