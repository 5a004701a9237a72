package harness

import (
	"context"
	"encoding/pem"
	"fmt"
	"net/http"
	"net/http/httptest"
	"path"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"
)

const (
	heartbeatInterval = 3 * time.Second
	nodeLeases        = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
)

// renewedLease returns the spec of a Lease that has just been renewed, as a JSON field.
func renewedLease() string {
	return fmt.Sprintf(`"spec": {"renewTime": %q}`, time.Now().UTC().Format(metav1.RFC3339Micro))
}

// JoinTargetNode stands in for the kubelet in a member's guest, so that the lab can be its own target cluster. It registers a
// control plane node and keeps it ready until the test ends. systemUUID may be empty. If the test creates the pod
// kube-system/etcd-NAME, that is kept ready too.
func (l *Lab) JoinTargetNode(t testing.TB, name, systemUUID string) {
	t.Helper()
	const node = `{"metadata": {"name": %q, "labels": {"node-role.kubernetes.io/control-plane": ""}}, "status": {"nodeInfo": {"systemUUID": %q}}}`
	l.api.Must(t, "POST /api/v1/nodes", Raw(fmt.Sprintf(node, name, systemUUID)))
	l.api.Try(t, "POST "+nodeLeases, Raw(fmt.Sprintf(`{"metadata": {"name": %q}}`, name))) // an earlier test may have left it
	var kubelet sync.WaitGroup
	t.Cleanup(kubelet.Wait)
	kubelet.Go(func() { l.keepReady(t.Context(), name) })
}

// keepReady ignores errors, because the next heartbeat makes up for one that fails.
func (l *Lab) keepReady(ctx context.Context, node string) {
	reportReady := func(object, timeField string) {
		patch := fmt.Sprintf(`{"status": {"conditions": [{"type": "Ready", "status": "True", %q: %q}]}}`, timeField, time.Now().UTC().Format(time.RFC3339))
		_, _ = l.api.With(strategicMerge).Send(ctx, "PATCH /api/v1/"+object+"/status", Raw(patch))
	}
	for ctx.Err() == nil {
		reportReady("nodes/"+node, "lastHeartbeatTime")
		reportReady("namespaces/kube-system/pods/etcd-"+node, "lastProbeTime")
		_, _ = l.api.With(strategicMerge).Send(ctx, "PATCH "+nodeLeases+"/"+node, Raw("{"+renewedLease()+"}"))
		select {
		case <-ctx.Done():
		case <-time.After(heartbeatInterval):
		}
	}
}

// OpenShiftState is what a mock target with the nodes cp-0 to cp-2 reports. The zero value is healthy.
type OpenShiftState struct {
	Unauthorized, NewRevision bool
	// UnhealthyEtcd names a node.
	UnhealthyEtcd string
	// These describe cp-0. With any MachineConfigState but Done, it has a new configuration to apply.
	Cordoned                   bool
	MachineConfigState, BootID string
}

func (s OpenShiftState) machineConfig() string {
	desired := "new"
	if s.MachineConfigState == "" || s.MachineConfigState == "Done" {
		desired = "old"
	}
	return fmt.Sprintf("%[1]s/state: %[2]q, %[1]s/currentConfig: old, %[1]s/desiredConfig: %[3]s", "machineconfiguration.openshift.io", s.MachineConfigState, desired)
}

func (s OpenShiftState) response(name string) string {
	const node = `{metadata: {name: cp-%d, annotations: {%s}}, spec: {unschedulable: %t},
  status: {nodeInfo: {bootID: %q}, conditions: [{type: Ready, status: "True"}], addresses: [{address: 192.0.2.%[1]d}]}},`
	members := "3 members are available"
	if s.UnhealthyEtcd != "" {
		members = "2 of 3 members are available, " + s.UnhealthyEtcd + " is unhealthy"
	}
	return map[string]string{
		"nodes": "items: [" + fmt.Sprintf(node, 0, s.machineConfig(), s.Cordoned, s.BootID) + fmt.Sprintf(node, 1, "", false, "") + fmt.Sprintf(node, 2, "", false, "") + "]",
		"cluster": fmt.Sprintf(`{metadata: {name: cluster}, status: {conditions: [{type: EtcdMembersAvailable, status: "True", message: %q},
  {type: NodeInstallerProgressing, status: %q}]}}`, members, map[bool]string{false: "False", true: "True"}[s.NewRevision]),
		"etcd-endpoints": "data: {a: 192.0.2.0, b: 192.0.2.1, c: 192.0.2.2}",
		"leases":         "items: [{" + renewedLease() + "}]",

		"openshift-cluster-etcd-operator-lock": "{metadata: {name: lock}, " + renewedLease() + "}",
	}[name]
}

// OpenShift is a mock of a target cluster's API server.
type OpenShift struct {
	*httptest.Server
	// Kubeconfig is the text of a kubeconfig.
	Kubeconfig string

	state atomic.Pointer[OpenShiftState]
}

// StartOpenShift runs a healthy target until the test ends.
func StartOpenShift(t testing.TB) *OpenShift {
	t.Helper()
	o := &OpenShift{}
	o.Report(OpenShiftState{})
	o.Server = NewServer(t, http.HandlerFunc(o.respond))
	o.StartTLS()
	config := &rest.Config{Host: o.URL, BearerToken: "t"}
	config.CAData = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: o.Certificate().Raw})
	o.Kubeconfig = Kubeconfig(t, config)
	return o
}

// Report changes the state.
func (o *OpenShift) Report(state OpenShiftState) { o.state.Store(&state) }

func (o *OpenShift) respond(w http.ResponseWriter, r *http.Request) {
	state := o.state.Load()
	if state.Unauthorized {
		w.WriteHeader(http.StatusUnauthorized)
		return
	}
	body, _ := yaml.YAMLToJSON([]byte(state.response(path.Base(r.URL.Path))))
	_, _ = w.Write(body)
}
