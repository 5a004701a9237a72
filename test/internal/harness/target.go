package harness

import (
	"context"
	"encoding/pem"
	"fmt"
	"net/http"
	"path"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"k8s.io/client-go/rest"
	"sigs.k8s.io/yaml"
)

const heartbeatInterval = 3 * time.Second

// JoinTargetNode stands in for the kubelet in a member's guest, so that the lab can be its own target cluster. It registers a
// control plane node and keeps it ready until the test ends. systemUUID may be empty. If the test creates the pod
// kube-system/etcd-NAME, that is kept ready too.
func (l *Lab) JoinTargetNode(t testing.TB, name, systemUUID string) {
	t.Helper()
	const node = `{"metadata": {"name": %q, "labels": {"node-role.kubernetes.io/control-plane": ""}}, "status": {"nodeInfo": {"systemUUID": %q}}}`
	l.api.Must(t, "POST /api/v1/nodes", Raw(fmt.Sprintf(node, name, systemUUID)))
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
		select {
		case <-ctx.Done():
		case <-time.After(heartbeatInterval):
		}
	}
}

// OpenShiftState is what a mock target with the nodes cp-0 to cp-2 reports. The zero value is healthy. Fields about one member
// describe cp-0.
type OpenShiftState struct {
	Unauthorized, EtcdDown, Cordoned, NewRevision bool
	MachineConfigState, BootID                    string
}

func (s OpenShiftState) response(name string) string {
	const node = `{metadata: {name: cp-%d, annotations: {machineconfiguration.openshift.io/state: %q}}, spec: {unschedulable: %t},
  status: {nodeInfo: {bootID: %q}, conditions: [{type: Ready, status: "True"}], addresses: [{address: 192.0.2.%[1]d}]}},`
	members := map[bool]string{false: "3 members are available", true: "2 of 3 members are available, cp-0 is unhealthy"}[s.EtcdDown]
	return map[string]string{
		"nodes": "items: [" + fmt.Sprintf(node, 0, s.MachineConfigState, s.Cordoned, s.BootID) + fmt.Sprintf(node, 1, "", false, "") + fmt.Sprintf(node, 2, "", false, "") + "]",
		"cluster": fmt.Sprintf(`{metadata: {name: cluster}, status: {conditions: [{type: EtcdMembersAvailable, status: "True", message: %q},
  {type: NodeInstallerProgressing, status: %q}]}}`, members, map[bool]string{false: "False", true: "True"}[s.NewRevision]),
		"etcd-endpoints": "data: {a: 192.0.2.0, b: 192.0.2.1, c: 192.0.2.2}",
	}[name]
}

// StartOpenShift starts a mock target cluster. It returns the text of its kubeconfig, and the function that sets its state.
func StartOpenShift(t testing.TB) (kubeconfig string, report func(OpenShiftState)) {
	t.Helper()
	var state atomic.Pointer[OpenShiftState]
	state.Store(&OpenShiftState{})
	server := NewServer(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		s := state.Load()
		if s.Unauthorized {
			w.WriteHeader(http.StatusUnauthorized)
			return
		}
		body, _ := yaml.YAMLToJSON([]byte(s.response(path.Base(r.URL.Path))))
		_, _ = w.Write(body)
	}))
	server.StartTLS()
	config := &rest.Config{Host: server.URL, BearerToken: "t"}
	config.CAData = pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: server.Certificate().Raw})
	return Kubeconfig(t, config), func(s OpenShiftState) { state.Store(&s) }
}
