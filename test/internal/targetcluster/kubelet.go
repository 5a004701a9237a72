package targetcluster

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/wait"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// Node configures a member's kubelet.
type Node struct {
	// JoinsLater leaves the node without the role control-plane until [Member.LabelNode]. Its etcd votes from the start.
	JoinsLater bool

	Name string
	// UsesBalancer is how kubeadm sets a kubelet up before 1.33. Since then it uses its own API server.
	UsesBalancer bool
	// ClockOffset is added to the timestamps that it writes.
	ClockOffset time.Duration
	// LeaseDuration defaults to 40 s.
	LeaseDuration time.Duration
}

// The defaults of Kubernetes 1.34's kubelet, and the readiness probe that kubeadm gives etcd.
const (
	leaseDuration  = 40 * time.Second
	leaseJitter    = 0.04
	statusInterval = 10 * time.Second
	requestTimeout = 10 * time.Second

	probeInterval  = time.Second
	probeTimeout   = 15 * time.Second
	probeThreshold = 3
)

const (
	nodeLeases = "/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases"
	systemPods = "/api/v1/namespaces/kube-system/pods"

	mirrorPod = `{"metadata": {"name": "etcd-%s", "labels": {"component": "etcd"}, "annotations": {"kubernetes.io/config.mirror": "1"}},
	  "spec": {"nodeName": %[1]q, "containers": [{"name": "etcd", "image": "etcd", "readinessProbe": {"httpGet": {"path": "/readyz", "port": 2381}}}]}}`
)

// kubelet writes what a real one would about its node and etcd pod, by the same route and at the same intervals.
type kubelet struct {
	Node
	api, etcd    harness.Client
	failedProbes atomic.Int64
}

func (m *Member) startKubelet(node Node) {
	t := m.cluster.t
	address := m.apiAddress
	if node.UsesBalancer {
		address = m.cluster.address
	}
	node.LeaseDuration = cmp.Or(node.LeaseDuration, leaseDuration)
	k := &kubelet{Node: node, api: m.cluster.client(address).KeepAlive(t), etcd: m.etcd()}
	k.api.Must(t, "POST /api/v1/nodes", object{"metadata": object{"name": k.Name}})
	if !node.JoinsLater {
		m.LabelNode(t)
	}
	k.api.Must(t, "POST "+nodeLeases, object{"metadata": object{"name": k.Name}, "spec": object{"leaseDurationSeconds": k.LeaseDuration.Seconds()}})
	k.api.Must(t, "POST "+systemPods, harness.Raw(fmt.Sprintf(mirrorPod, k.Name)))

	var loops sync.WaitGroup
	t.Cleanup(loops.Wait)
	loops.Go(func() { wait.JitterUntilWithContext(t.Context(), k.renewLease, k.LeaseDuration/4, leaseJitter, true) })
	loops.Go(func() { wait.UntilWithContext(t.Context(), k.probeEtcd, probeInterval) })
	loops.Go(func() { wait.UntilWithContext(t.Context(), k.reportStatus, statusInterval) })
}

// LabelNode gives the member's Node the role control-plane.
func (m *Member) LabelNode(t testing.TB) {
	t.Helper()
	api := m.cluster.client(m.apiAddress).With(http.Header{"Content-Type": {"application/merge-patch+json"}})
	api.Must(t, "PATCH /api/v1/nodes/"+m.Name, object{"metadata": object{"labels": object{"node-role.kubernetes.io/control-plane": ""}}})
}

// DeleteNode deletes the member's Node through another member's API server.
func (m *Member) DeleteNode(t testing.TB) {
	t.Helper()
	m.cluster.client(m.Others()[0].apiAddress).Must(t, "DELETE /api/v1/nodes/"+m.Name, nil)
}

func (k *kubelet) renewLease(ctx context.Context) {
	_ = wait.PollUntilContextCancel(ctx, time.Second, true, func(ctx context.Context) (bool, error) {
		now := metav1.NewMicroTime(time.Now().Add(k.ClockOffset))
		return k.patch(ctx, nodeLeases+"/"+k.Name, object{"spec": object{"renewTime": now}}), nil
	})
}

func (k *kubelet) probeEtcd(ctx context.Context) {
	probing, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	wasReady := k.etcdIsReady()
	if r, _ := k.etcd.Send(probing, "GET /readyz", nil); r.Status == http.StatusOK {
		k.failedProbes.Store(0)
	} else {
		k.failedProbes.Add(1)
	}
	if k.etcdIsReady() != wasReady {
		k.reportStatus(ctx)
	}
}

func (k *kubelet) etcdIsReady() bool { return k.failedProbes.Load() < probeThreshold }

func (k *kubelet) reportStatus(ctx context.Context) {
	k.patch(ctx, systemPods+"/etcd-"+k.Name+"/status", readyStatus(k.etcdIsReady()))
	k.patch(ctx, "/api/v1/nodes/"+k.Name+"/status", readyStatus(true))
}

func readyStatus(isReady bool) object {
	status := metav1.ConditionFalse
	if isReady {
		status = metav1.ConditionTrue
	}
	return object{"status": object{"conditions": []object{{"type": "Ready", "status": status}}}}
}

// patch reports success. After a failure it connects again, which lets the balancer choose another API server.
func (k *kubelet) patch(ctx context.Context, path string, patch object) bool {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	r, _ := k.api.With(http.Header{"Content-Type": {"application/strategic-merge-patch+json"}}).Send(ctx, "PATCH "+path, patch)
	if r.Status != http.StatusOK {
		k.api.HTTP.CloseIdleConnections()
	}
	return r.Status == http.StatusOK
}
