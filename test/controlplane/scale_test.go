package controlplane

import (
	"fmt"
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
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	evictionSamples = 1000
	// These limit the median, relative to an eviction without the guard. The 99th percentile has no limit, because it
	// varies by a factor of two or more between runs.
	maxAllowedRatio = 12
	maxDeniedRatio  = 4
	// These make 1,000 control planes.
	originalPlanes = 10
	copies         = 99
	// fixedIdentity keeps the copies from drifting, as they would with identities that derive from the namespace.
	// The UUID is in capitals, so that the lab does not take it for a UID and renumber it.
	fixedIdentity = `{networks: [{name: default, macAddresses: ["02:00:00:00:00:01", "02:00:00:00:00:02", "02:00:00:00:00:03"]}],
	  template: {spec: {domain: {firmware: {uuid: AAAAAAAA-AAAA-4AAA-AAAA-AAAAAAAAAAAA, serial: copy}}}}}`
)

// BenchmarkEviction times dry-run evictions from a cordoned node, from the client's request to the API server's response.
// A dry run makes all calls of a real eviction's decision. `make bench-eviction` gives it a lab of its own.
func BenchmarkEviction(b *testing.B) {
	e := newEnv(b)
	p := e.createSites(originalPlanes)
	e.copySites(originalPlanes, copies)
	drained, waiting := p.host(0), p.host(1)

	e.kubectl("cordon", drained).succeeds()
	requireAllowed := func(err error) { require.NoError(b, err) }
	allowed := e.timeEvictions(b, "allowed", drained, requireAllowed)

	// One unhealthy member makes the whole drain of its sibling's node wait.
	p.annotateGuest("cp-0", guest.KeyReady, "false")
	e.kubectl("cordon", waiting).succeeds()
	p.waitDenied("cp-1", deniedByGuard)
	denied := e.timeEvictions(b, "denied", waiting, func(err error) { require.ErrorContains(b, err, deniedByGuard) })

	e.controller.Kill()
	e.kubectl("delete", "-f", "../../manifests/base/controller/webhook.yaml").succeeds()
	p.annotateGuest("cp-0", guest.KeyReady, "true")
	// The controller has raised the PDB for its refusal, and is no longer there to lower it.
	e.kubectl("patch", "-n", p.namespace, "pdb/cp", "--type=merge", "-p", `{"spec":{"minAvailable":2}}`).succeeds()
	e.kubectl("wait", "-n", p.namespace, "pdb/cp", "--for=jsonpath={.status.disruptionsAllowed}=1").succeeds()
	baseline := e.timeEvictions(b, "without the guard", drained, requireAllowed)

	b.ReportMetric(0, "ns/op")
	require.LessOrEqual(b, allowed, maxAllowedRatio*baseline)
	require.LessOrEqual(b, denied, maxDeniedRatio*baseline)
}

// createSites creates healthy control planes of three members, each in a namespace of its own, and returns one.
func (e *env) createSites(count int) plane {
	planes := make([]plane, count)
	for i := range planes {
		site := *e
		site.namespace = fmt.Sprint("copy-000-", i)
		site.create("{apiVersion: v1, kind: Namespace, metadata: {name: %s}}", site.namespace)
		planes[i] = site.createPlane("cp", installedSpec, fixedIdentity)
	}
	for _, p := range planes {
		p.waitHealthy()
	}
	return planes[0]
}

// copySites restarts the lab with that many copies of each of the sites.
func (e *env) copySites(sites, copies int) {
	e.controller.Kill()
	_, err := harness.LabCommand("clone", "--state", e.lab.State(), "--copies", fmt.Sprint(copies))
	require.NoError(e, err)
	e.startController()
	e.waitSettled(sites * (1 + copies))
}

// waitSettled waits until the controller has hashed the passwords of the copies, and has nothing more to write.
func (e *env) waitSettled(planes int) {
	written := -1
	poll.Until(e, func() bool {
		before := written
		written = len(e.proxy.writes.String())
		return written == before
	}, 30*time.Minute, 30*time.Second, "the controller is idle")

	var all v1alpha1.VirtualizedControlPlaneList
	require.NoError(e, e.client.List(e.ctx(), &all))
	require.Len(e, all.Items, planes)
	for _, p := range all.Items {
		require.Equal(e, "Healthy", meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Available).Reason, p.Namespace)
		require.True(e, meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.Provisioned), p.Namespace)
		require.True(e, meta.IsStatusConditionFalse(p.Status.Conditions, v1alpha1.Progressing), p.Namespace)
	}
}

// timeEvictions evicts the node's members in turn, logs the times and returns their median.
func (e *env) timeEvictions(b *testing.B, outcome, host string, check func(error)) time.Duration {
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
	median := times[len(times)/2]
	b.Logf("%s, %d members on the node: median %s, 99th percentile %s", outcome, len(pods.Items), median, times[len(times)*99/100])
	return median
}
