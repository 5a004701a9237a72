package vcp

import (
	"context"
	"encoding/json"
	"fmt"
	"log/slog"
	"reflect"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/rest"
	toolscache "k8s.io/client-go/tools/cache"
	"k8s.io/client-go/tools/events"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// fleet holds control planes on 30 nodes in a real controller-runtime cache. It counts Secret reads and status writes;
// any other API call panics.
type fleet struct {
	*Reconciler
	objects []client.Object
	// generated has the metadata of the members' Secrets.
	generated []runtime.Object
	requests  []reconcile.Request
	calls     int
	// owners holds the owner references of each namespace's Secrets.
	owners map[string][]metav1.OwnerReference
}

func newFleet(t testing.TB, planes int) *fleet {
	t.Helper()
	f := &fleet{Reconciler: &Reconciler{ServerNamespace: "ours", Recorder: &events.FakeRecorder{}, Logger: slog.New(slog.DiscardHandler), Now: func() time.Time { return fixture.Started.Add(time.Hour) }}}
	f.Live = interceptor.NewClient(nil, interceptor.Funcs{Get: func(_ context.Context, _ client.WithWatch, key client.ObjectKey, o client.Object, _ ...client.GetOption) error {
		f.calls++
		o.SetName(key.Name)
		o.SetResourceVersion("1")
		o.SetLabels(map[string]string{markers.Cluster: "prod", markers.ManagedBy: markers.Product, markers.Credentials: "true"})
		o.SetOwnerReferences(f.owners[key.Namespace])
		o.(*corev1.Secret).Data = map[string][]byte{"username": []byte("root"), "password": []byte("password")}
		return nil
	}})
	f.populate(t, planes)
	f.secrets = startWatch(t, "", f.generated...).secretWatch
	poll.Until(t, func() bool { return f.secrets.storeFor("") != nil }, time.Minute, time.Millisecond, "the Secrets are watched")
	scheme := hosting.Scheme()
	cached, err := cache.New(&rest.Config{}, cache.Options{Scheme: scheme, Mapper: testrestmapper.TestOnlyStaticRESTMapper(scheme), NewInformer: f.informer})
	require.NoError(t, err)
	var running sync.WaitGroup
	running.Go(func() { _ = cached.Start(t.Context()) })
	t.Cleanup(running.Wait)
	cached.WaitForCacheSync(t.Context())
	f.Client = fleetClient{cache: cached, calls: &f.calls}
	return f
}

func (f *fleet) populate(t testing.TB, planes int) {
	hash, _ := bcrypt.GenerateFromPassword([]byte("password"), bcrypt.MinCost)
	entry, hashes := fmt.Appendf(nil, `{"hash": %q}`, hash), (&scope{Reconciler: f.Reconciler}).hashesSecret()
	hashes.Data, f.objects = map[string][]byte{}, []client.Object{hashes}
	for n := range 30 {
		f.objects = append(f.objects, fixture.Node(n))
	}
	f.owners = map[string][]metav1.OwnerReference{}
	for n := range planes {
		o := fixture.ControlPlane(fmt.Sprint("cp", n))
		o.Plane.Finalizers, f.owners[o.Namespace] = []string{markers.Finalizer}, fixture.Owners(o.Plane)
		o.Plane.Annotations = map[string]string{member.UsedAnnotation: "prod-0,prod-1,prod-2", markers.IdentityNamespace: o.Namespace}
		f.objects, f.requests = append(f.objects, fixture.Namespaced(o)...), append(f.requests, reconcile.Request{NamespacedName: client.ObjectKeyFromObject(o.Plane)})
		for i, vm := range o.VMs {
			var err error
			entry, err = (&scope{Reconciler: f.Reconciler, Objects: o}).hashEntry(t.Context(), vm.Name, entry)
			require.NoError(t, err)
			hashes.Data[string(vm.UID)] = entry
			f.generated = append(f.generated, secretMetadata(o.Namespace, vm.Name+secretSuffix, "1"))
			disk, volume := vmpolicy.DataVolumes(o.Plane, i)[0], &corev1.PersistentVolume{ObjectMeta: metav1.ObjectMeta{Name: string(vm.UID)}}
			disk.Status.Phase = cdiv1.Succeeded
			claim := o.Claims[disk.Name]
			claim.Spec.VolumeName = volume.Name
			claim.Labels, claim.Spec.Resources = disk.Labels, disk.Spec.Storage.Resources
			claim.Annotations = map[string]string{
				member.RecordAnnotation:     `{"v":1,"state":"Installed","volume":"` + volume.Name + `"}`,
				member.AssignmentAnnotation: record.Encode(member.Assignment{Version: 1, Member: vm.Name, Disk: "root", Claim: claim.Name, AcceptedBy: o.Plane.UID}),
			}
			f.objects = append(f.objects, disk, volume)
		}
		s := &scope{Objects: o, group: quorum.Observe(o, f.Now())}
		for _, m := range s.group.Members {
			m.VM.Annotations[record.MemberAnnotation] = s.memberReport(m).String()
			m.VM.Annotations[markers.ResetProtection] = "Warn"
		}
	}
}

type staticListWatch struct{ list metav1.List }

func (l *staticListWatch) List(metav1.ListOptions) (runtime.Object, error) { return &l.list, nil }
func (*staticListWatch) Watch(metav1.ListOptions) (watch.Interface, error) {
	return watch.NewFake(), nil
}
func (*staticListWatch) IsWatchListSemanticsUnSupported() bool { return true }

func (f *fleet) informer(_ toolscache.ListerWatcher, kind runtime.Object, period time.Duration, indexers toolscache.Indexers) toolscache.SharedIndexInformer {
	var l staticListWatch
	for _, o := range f.objects {
		if reflect.TypeOf(o) == reflect.TypeOf(kind) {
			o.SetResourceVersion("1")
			l.list.Items = append(l.list.Items, runtime.RawExtension{Object: o})
		}
	}
	return toolscache.NewSharedIndexInformer(&l, kind, period, indexers)
}

type fleetClient struct {
	client.Client
	cache cache.Cache
	calls *int
}

func (c fleetClient) Get(ctx context.Context, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
	return c.cache.Get(ctx, key, o, options...)
}

func (c fleetClient) List(ctx context.Context, list client.ObjectList, options ...client.ListOption) error {
	return c.cache.List(ctx, list, options...)
}

func (c fleetClient) Status() client.SubResourceWriter {
	return interceptor.NewClient(nil, interceptor.Funcs{SubResourceUpdate: func(ctx context.Context, _ client.Client, _ string, o client.Object, _ ...client.SubResourceUpdateOption) error {
		*c.calls++
		informer, err := c.cache.GetInformer(ctx, o)
		if err != nil {
			return err
		}
		return informer.(toolscache.SharedIndexInformer).GetStore().Update(o)
	}}).Status()
}

// resync reconciles every control plane and returns the API calls and process CPU time used.
func (f *fleet) resync(t testing.TB) (int, time.Duration) {
	t.Helper()
	before := processCPU(t)
	f.calls = 0
	for _, request := range f.requests {
		result, err := f.Reconcile(t.Context(), request)
		require.NoError(t, err)
		require.Zero(t, result)
	}
	return f.calls, processCPU(t) - before
}

// encode is the baseline of a resync. It encodes each object once, and returns the process CPU time used.
func (f *fleet) encode(t testing.TB) time.Duration {
	t.Helper()
	before := processCPU(t)
	for _, o := range f.objects {
		_, err := json.Marshal(o)
		require.NoError(t, err)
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
	f := newFleet(t, 1)
	calls := func() int { n, _ := f.resync(t); return n }
	require.Equal(t, 4, calls(), "three Secrets and the status")
	require.Zero(t, calls())
	f.caches.Clear()
	require.Equal(t, 3, calls())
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
		maxRatio = 3.5
	)
	f := newFleet(b, 1000)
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
