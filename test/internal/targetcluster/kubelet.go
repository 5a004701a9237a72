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
	// SystemUUID is the firmware UUID of its machine. It may be empty.
	SystemUUID string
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

	nodeObject = `{"metadata": {"name": %q}, "status": {"nodeInfo": {"systemUUID": %q},
	  "addresses": [{"type": "InternalIP", "address": %q}], "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}`
	mirrorPod = `{"metadata": {"name": "etcd-%s", "labels": {"component": "etcd"},
	    "annotations": {"kubernetes.io/config.mirror": "1", "kubeadm.kubernetes.io/etcd.advertise-client-urls": %q}},
	  "spec": {"nodeName": %[1]q, "containers": [{"name": "etcd", "image": "etcd", "readinessProbe": {"httpGet": {"path": "/readyz", "port": 2381}},
	    "command": ["etcd", "--name=%[1]s", "--trusted-ca-file=%[3]s", "--peer-cert-file=%[3]s", "--peer-key-file=%[4]s"]}]}}`
)

// kubelet writes what a real one would about its node and etcd pod, by the same route and at the same intervals.
type kubelet struct {
	Node
	api, etcd    harness.Client
	failedProbes atomic.Int64
}

func (m *Member) startKubelet(t testing.TB) {
	t.Helper()
	address := m.apiAddress
	if m.node.UsesBalancer {
		address = m.cluster.address
	}
	owner := m.cluster.t
	k := &kubelet{Node: m.node, api: m.cluster.client(address).KeepAlive(owner), etcd: m.etcd()}
	k.LeaseDuration = cmp.Or(k.LeaseDuration, leaseDuration)
	ctx, cancel := context.WithCancel(owner.Context())
	var loops sync.WaitGroup
	m.stopKubelet = func() { cancel(); loops.Wait() }
	owner.Cleanup(m.stopKubelet)

	k.api.Must(t, "POST /api/v1/nodes", harness.Raw(fmt.Sprintf(nodeObject, k.Name, k.SystemUUID, m.host, m.serveExec(ctx))))
	if !k.JoinsLater {
		m.LabelNode(t)
	}
	k.api.Do(t, "DELETE "+nodeLeases+"/"+k.Name, nil) // no garbage collector has deleted that of an earlier Node
	k.api.Must(t, "POST "+nodeLeases, object{"metadata": object{"name": k.Name}, "spec": object{"leaseDurationSeconds": k.LeaseDuration.Seconds()}})
	m.DeleteEtcdPod(t)
	m.CreateEtcdPod(t)

	loops.Go(func() { wait.JitterUntilWithContext(ctx, k.renewLease, k.LeaseDuration/4, leaseJitter, true) })
	loops.Go(func() { wait.UntilWithContext(ctx, k.probeEtcd, probeInterval) })
	loops.Go(func() { wait.UntilWithContext(ctx, k.reportStatus, statusInterval) })
}

// CreateEtcdPod creates the mirror pod of the member's etcd.
func (m *Member) CreateEtcdPod(t testing.TB) {
	t.Helper()
	c := m.cluster
	c.API().Must(t, "POST "+systemPods, harness.Raw(fmt.Sprintf(mirrorPod, m.Name, m.advertisedURL, c.etcdCertificate, c.etcdKey)))
}

// DeleteEtcdPod deletes that pod, if it exists. etcd goes on running, as it does in a distribution without such pods.
func (m *Member) DeleteEtcdPod(t testing.TB) {
	t.Helper()
	m.cluster.API().Do(t, "DELETE "+systemPods+"/etcd-"+m.Name+"?gracePeriodSeconds=0", nil)
}

// LabelNode gives the member's Node the role control-plane.
func (m *Member) LabelNode(t testing.TB) {
	t.Helper()
	api := m.cluster.API().With(http.Header{"Content-Type": {"application/merge-patch+json"}})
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
	pod := readyStatus(k.etcdIsReady())
	pod["status"].(object)["phase"] = "Running"
	k.patch(ctx, systemPods+"/etcd-"+k.Name+"/status", pod)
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
