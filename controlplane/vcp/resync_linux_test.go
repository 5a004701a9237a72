package vcp

import (
	"encoding/json"
	"fmt"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	metadatafake "k8s.io/client-go/metadata/fake"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/credentials"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// testFleet is many control planes on 30 nodes, which the reconcilers have brought up to date.
type testFleet struct {
	*Reconciler
	api     *memoryAPI
	objects []client.Object
	// secrets serves the metadata of the members' Secrets.
	secrets  *metadatafake.FakeMetadataClient
	requests []reconcile.Request
}

// shape returns the nth control plane of a fleet.
type shape func(n int) *quorum.Objects

func inOwnNamespaces(n int) *quorum.Objects { return fixture.ControlPlane(fmt.Sprint("cp", n)) }

func newFleet(t testing.TB, planes int, shapeOf shape) *testFleet {
	t.Helper()
	f := &testFleet{}
	for n := range 30 {
		f.objects = append(f.objects, fixture.Node(n))
	}
	for n := range planes {
		f.add(shapeOf(n))
	}
	f.api = newMemoryAPI(t, f.objects)
	scheme := metadatafake.NewTestScheme()
	require.NoError(t, metav1.AddMetaToScheme(scheme))
	f.secrets = metadatafake.NewSimpleMetadataClient(scheme)
	for _, o := range f.objects {
		if secret, isSecret := o.(*corev1.Secret); isSecret {
			kind := metav1.TypeMeta{APIVersion: "v1", Kind: "Secret"}
			require.NoError(t, f.secrets.Tracker().Add(&metav1.PartialObjectMetadata{TypeMeta: kind, ObjectMeta: secret.ObjectMeta}))
		}
	}
	f.restartController(t)
	poll.Until(t, func() bool {
		result, err := f.credentials.Reconcile(t.Context(), f.requests[0])
		return err == nil && result.IsZero()
	}, poll.Timeout, time.Millisecond, "the Secrets are watched")
	for calls := 1; calls > 0; {
		calls, _ = f.resync(t)
	}
	return f
}

func (f *testFleet) add(o *quorum.Objects) {
	o.Plane.Finalizers = []string{markers.Finalizer}
	o.Plane.Annotations = map[string]string{member.UsedAnnotation: ""}
	f.objects = append(f.objects, fixture.Namespaced(o)...)
	f.requests = append(f.requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o.Plane)})
	for i, vm := range o.VMs {
		o.VMs[i].Generation = 1
		disk, volume := vmpolicy.DataVolumes(o.Plane, i)[0], &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: string(vm.UID)}}
		disk.Status.Phase = cdiv1.Succeeded
		claim := o.Claims[disk.Name]
		claim.Spec.VolumeName = volume.Name
		claim.Labels, claim.Spec.Resources = disk.Labels, disk.Spec.Storage.Resources
		f.objects = append(f.objects, disk, volume, generatedSecret(o.Plane, vm.Name))
	}
}

// restartController gives the work to reconcilers that know only what is stored.
func (f *testFleet) restartController(t testing.TB) {
	f.Reconciler = newTestReconciler(f.api, fixture.Started.Add(time.Hour))
	f.Live = f.api.live()
	secrets := credentials.NewSecretWatch(f.secrets, "")
	f.credentials.Secrets = secrets
	var running sync.WaitGroup
	running.Go(func() { _ = secrets.Start(t.Context()) })
	t.Cleanup(running.Wait)
}

// resync has each reconciler visit every control plane, and returns the API calls and process CPU time used.
func (f *testFleet) resync(t testing.TB) (int, time.Duration) {
	t.Helper()
	before := processCPU(t)
	f.api.calls.Store(0)
	for _, request := range f.requests {
		_, err := f.reconcileAll(t.Context(), request)
		require.NoError(t, err)
	}
	return int(f.api.calls.Load()), processCPU(t) - before
}

// encode is the baseline of a resync. It encodes each object once, and returns the process CPU time used.
func (f *testFleet) encode(t testing.TB) time.Duration {
	t.Helper()
	before := processCPU(t)
	for _, o := range f.objects {
		if isCached(o) {
			_, err := json.Marshal(o)
			require.NoError(t, err)
		}
	}
	return processCPU(t) - before
}

func processCPU(t testing.TB) time.Duration {
	t.Helper()
	var usage syscall.Rusage
	require.NoError(t, syscall.Getrusage(syscall.RUSAGE_SELF, &usage))
	return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
}

func TestResyncMakesNoCallsAndRestartNoWrites(t *testing.T) {
	f := newFleet(t, 1, inOwnNamespaces)
	calls := func() int { n, _ := f.resync(t); return n }
	require.Zero(t, calls())
	for _, r := range []reconcile.Reconciler{f.protection, f.credentials, f.Reconciler} {
		result, err := r.Reconcile(t.Context(), f.requests[0])
		require.NoError(t, err)
		require.Zero(t, result, "it waits for an event")
	}
	f.restartController(t)
	require.Equal(t, 3, calls(), "one read of each member's Secret")
	var plane v1alpha1.VirtualizedControlPlane
	require.NoError(t, f.Client.Get(t.Context(), f.requests[0].NamespacedName, &plane))
	for _, kind := range []string{v1alpha1.Provisioned, v1alpha1.Placed, v1alpha1.Available, v1alpha1.Compliant} {
		require.True(t, meta.IsStatusConditionTrue(plane.Status.Conditions, kind), kind)
	}
}

// BenchmarkResyncOf1000ControlPlanes compares a resync with encoding the objects that it reads.
func BenchmarkResyncOf1000ControlPlanes(b *testing.B) {
	const (
		// rounds spreads the garbage collections, each of which costs as much as a good part of one round.
		rounds   = 10
		maxRatio = 4
	)
	f := newFleet(b, 1000, inOwnNamespaces)
	f.restartController(b)
	_, first := f.resync(b)
	var total, baseline time.Duration
	for range rounds {
		calls, cpu := f.resync(b)
		require.Zero(b, calls)
		total += cpu
		baseline += f.encode(b)
	}
	ratio := float64(total) / float64(baseline)
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(ratio, "x-baseline")
	b.ReportMetric(total.Seconds()/rounds, "cpu-s")
	b.ReportMetric(first.Seconds(), "first-cpu-s")
	require.LessOrEqual(b, ratio, maxRatio)
}
