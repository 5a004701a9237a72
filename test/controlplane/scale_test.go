package controlplane

import (
	"fmt"
	"os/exec"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	evictionSamples = 1000
	maxEvictionP99  = 100 * time.Millisecond
	// These make 1,000 control planes.
	originalPlanes = 10
	copies         = 99
)

// BenchmarkEviction times dry-run evictions from a cordoned node, from the client's request to the API server's response.
// A dry run makes all calls of a real eviction's decision. `make bench-eviction` gives it a lab of its own.
func BenchmarkEviction(b *testing.B) {
	e := newEnv(b)
	p := e.createSites()
	e.waitSettled()
	drained, waiting := p.host(0), p.host(1)

	e.kubectl("cordon", drained).succeeds()
	e.timeEvictions(b, "allowed", drained, func(err error) { require.NoError(b, err) })

	// One unhealthy member makes the whole drain of its sibling's node wait.
	p.annotateGuest("cp-0", guest.KeyReady, "false")
	e.kubectl("cordon", waiting).succeeds()
	p.waitDenied("cp-1", deniedByGuard)
	e.timeEvictions(b, "denied", waiting, func(err error) { require.ErrorContains(b, err, deniedByGuard) })
	b.ReportMetric(0, "ns/op")
}

// createSites creates healthy control planes of three members, each in a namespace of its own, and returns one.
func (e *env) createSites() plane {
	planes := make([]plane, originalPlanes)
	for i := range planes {
		site := *e
		site.namespace = fmt.Sprint("copy-000-", i)
		site.create("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}", site.namespace)
		planes[i] = site.createPlane("cp", installedSpec)
	}
	for _, p := range planes {
		p.waitHealthy()
	}
	e.controller.Kill()
	clone := exec.Command("go", "run", "-C", "../lab", "./cmd/lab", "clone", "--state", filepath.Dir(e.kubeconfig), "--copies", fmt.Sprint(copies))
	output, err := clone.CombinedOutput()
	require.NoError(e, err, "%s", output)
	e.startController()
	return planes[0]
}

// waitSettled waits until the controller has hashed the passwords of the copies, and has nothing more to write.
func (e *env) waitSettled() {
	written := -1
	poll.Until(e, func() bool {
		before := written
		written = len(e.proxy.writes.String())
		return written == before
	}, 30*time.Minute, time.Minute, "the controller is idle")

	var all v1alpha1.VirtualizedControlPlaneList
	require.NoError(e, e.client.List(e.ctx(), &all))
	require.Len(e, all.Items, originalPlanes*(1+copies))
	for _, p := range all.Items {
		require.Equal(e, "Healthy", meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Available).Reason, p.Namespace)
		require.True(e, meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.Provisioned), p.Namespace)
	}
}

// timeEvictions evicts the node's members in turn, and fails if the 99th percentile exceeds its limit.
func (e *env) timeEvictions(b *testing.B, outcome, host string, check func(error)) {
	var pods corev1.PodList
	require.NoError(b, e.client.List(b.Context(), &pods, client.MatchingFields{"spec.nodeName": host}, client.HasLabels{markers.Cluster}))
	require.NotEmpty(b, pods.Items)
	times := make([]time.Duration, evictionSamples)
	for i := range times {
		pod := &pods.Items[i%len(pods.Items)]
		eviction := &policyv1.Eviction{DeleteOptions: &metav1.DeleteOptions{DryRun: []string{metav1.DryRunAll}}}
		began := time.Now()
		err := e.client.SubResource("eviction").Create(b.Context(), pod, eviction)
		times[i] = time.Since(began)
		check(err)
	}
	slices.Sort(times)
	p99 := times[len(times)*99/100]
	b.Logf("%s, %d members on the node: median %s, 99th percentile %s, maximum %s", outcome, len(pods.Items), times[len(times)/2], p99, times[len(times)-1])
	if p99 > maxEvictionP99 {
		b.Errorf("the 99th percentile exceeds %s", maxEvictionP99)
	}
}
