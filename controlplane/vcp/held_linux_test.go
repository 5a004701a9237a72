package vcp

import (
	"context"
	"fmt"
	"net/http"
	"reflect"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/api/meta/testrestmapper"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/util/retry"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/cache"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/config"
	"sigs.k8s.io/controller-runtime/pkg/manager"
	metricsserver "sigs.k8s.io/controller-runtime/pkg/metrics/server"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/room"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fleet"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

// runningCache lets a manager use a cache that has been started.
type runningCache struct{ cache.Cache }

func (runningCache) Start(ctx context.Context) error {
	<-ctx.Done()
	return nil
}

// run hands the reconcilers to a real manager, with its queues and workers, until stop is called or the test ends.
func (f *testFleet) run(t testing.TB) (stop func()) {
	t.Helper()
	scheme := hosting.Scheme()
	mgr, err := manager.New(&rest.Config{}, manager.Options{
		Scheme: scheme, Metrics: metricsserver.Options{BindAddress: "0"}, Controller: config.Controller{SkipNameValidation: new(true)},
		MapperProvider: func(*rest.Config, *http.Client) (meta.RESTMapper, error) {
			return testrestmapper.TestOnlyStaticRESTMapper(scheme), nil
		},
		NewCache: func(*rest.Config, cache.Options) (cache.Cache, error) { return runningCache{f.api.cache}, nil },
	})
	require.NoError(t, err)
	require.NoError(t, f.AddTo(mgr))
	ctx, cancel := context.WithCancel(t.Context())
	var running sync.WaitGroup
	running.Go(func() { _ = mgr.Start(ctx) })
	stop = func() { cancel(); running.Wait() }
	t.Cleanup(stop)
	return stop
}

// change edits a copy of the cached object, and tries again if a reconciler was faster.
func change[T any, P interface {
	*T
	client.Object
}](t testing.TB, f *testFleet, key client.ObjectKey, edit func(P)) {
	t.Helper()
	require.NoError(t, retry.RetryOnConflict(retry.DefaultBackoff, func() error {
		o := P(new(T))
		require.NoError(t, f.api.Get(t.Context(), key, o))
		edit(o)
		return f.api.Update(t.Context(), o)
	}))
}

// setMemory changes the spec of these control planes, as one commit to a shared chart would.
func (f *testFleet) setMemory(t testing.TB, planes []reconcile.Request, memory v1alpha1.Size) {
	t.Helper()
	for _, plane := range planes {
		change(t, f, plane.NamespacedName, func(p *v1alpha1.VirtualizedControlPlane) {
			p.Spec.Memory = memory
			p.Generation++
		})
	}
}

func (f *testFleet) awaitHeld(t testing.TB, planes []reconcile.Request) {
	t.Helper()
	for _, plane := range planes {
		poll.Until(t, func() bool { return f.isHeld(t, plane) }, poll.Timeout, 20*time.Millisecond, "the rollout is held")
	}
}

func (f *testFleet) isHeld(t testing.TB, plane reconcile.Request) bool {
	var p v1alpha1.VirtualizedControlPlane
	require.NoError(t, f.api.Get(t.Context(), plane.NamespacedName, &p, client.UnsafeDisableDeepCopy))
	return meta.FindStatusCondition(p.Status.Conditions, v1alpha1.Progressing).Reason == v1alpha1.ReasonInsufficientCapacity
}

// delayPodLists calls wait in each list of all pods.
func (f *testFleet) delayPodLists(wait func(context.Context)) {
	f.Live = interceptor.NewClient(f.api.live(), interceptor.Funcs{
		List: func(ctx context.Context, c client.WithWatch, list client.ObjectList, options ...client.ListOption) error {
			if _, isPods := list.(*corev1.PodList); isPods {
				wait(ctx)
			}
			return c.List(ctx, list, options...)
		},
	})
}

// firstIsConnected has a target cluster for the first control plane only.
func firstIsConnected(n int) *quorum.Objects {
	o := inOwnNamespaces(n)
	if n == 0 {
		reports(quorum.Verdict{}, quorum.Verdict{})(o)
	}
	return o
}

// stopEtcd returns once the PDB of the first control plane has followed the verdict.
func (f *testFleet) stopEtcd(t testing.TB) {
	t.Helper()
	change(t, f, client.ObjectKey{Namespace: "cp0", Name: "prod-0"}, func(vm *kubevirtv1.VirtualMachine) {
		verdict := quorum.VerdictOf(vm)
		verdict.Problem = problem.FromText("etcd is down")
		vm.Annotations[markers.TargetHealth] = verdict.Encode()
	})
	poll.Until(t, func() bool {
		var pdb policyv1.PodDisruptionBudget
		require.NoError(t, f.api.Get(t.Context(), f.requests[0].NamespacedName, &pdb))
		return pdb.Spec.MinAvailable.IntValue() == 3
	}, poll.Timeout, 5*time.Millisecond, "the PDB is raised")
}

// deleteSecret returns once the password of the first control plane's first member is revoked.
func (f *testFleet) deleteSecret(t testing.TB) {
	t.Helper()
	entry := func() string {
		var hashes corev1.Secret
		key := client.ObjectKey{Namespace: f.ServerNamespace, Name: markers.CredentialsSecret}
		require.NoError(t, f.api.Get(t.Context(), key, &hashes, client.UnsafeDisableDeepCopy))
		return string(hashes.Data["cp0-prod-0"])
	}
	old := entry()
	require.NotEmpty(t, old)
	f.api.mu.Lock()
	delete(f.api.objects[reflect.TypeFor[*corev1.Secret]()], client.ObjectKey{Namespace: "cp0", Name: "prod-0-bmc"})
	f.api.mu.Unlock()
	require.NoError(t, f.secrets.Tracker().Delete(corev1.SchemeGroupVersion.WithResource("secrets"), "cp0", "prod-0-bmc"))
	poll.Until(t, func() bool { return entry() != old }, poll.Timeout, 5*time.Millisecond, "the password is revoked")
}

func TestListOfPodsThatNeverEndsDelaysNoOtherControlPlane(t *testing.T) {
	f := newFleet(t, 2*workers, firstIsConnected)
	growing, release := f.requests[1:], make(chan struct{})
	var lists atomic.Int32
	f.delayPodLists(func(ctx context.Context) {
		lists.Add(1)
		select {
		case <-release:
		case <-ctx.Done():
		}
	})
	f.run(t)
	f.setMemory(t, growing, "200Gi")
	poll.Until(t, func() bool { return lists.Load() >= 2 }, poll.Timeout, time.Millisecond, "the failover check and the rollouts list the pods")

	f.stopEtcd(t)
	f.deleteSecret(t)
	poll.Until(t, func() bool {
		var p v1alpha1.VirtualizedControlPlane
		require.NoError(t, f.api.Get(t.Context(), f.requests[0].NamespacedName, &p))
		return meta.IsStatusConditionTrue(p.Status.Conditions, v1alpha1.Degraded)
	}, poll.Timeout, 5*time.Millisecond, "the conditions follow")
	require.EqualValues(t, 2, lists.Load(), "both lists still run")

	close(release)
	f.awaitHeld(t, growing)
}

func TestOneRoundServesAllHeldRolloutsAndTheirResyncMakesNoCalls(t *testing.T) {
	f := newFleet(t, 5, inOwnNamespaces)
	f.setMemory(t, f.requests, "200Gi")
	for calls := 1; calls > 0; {
		calls, _ = f.resync(t)
	}
	f.awaitHeld(t, f.requests)

	later := f.Now().Add(room.Recheck)
	f.Now = func() time.Time { return later }
	f.api.calls.Store(0)
	require.True(t, f.room.Serve(t.Context()))
	require.EqualValues(t, 3, f.api.calls.Load(), "the lists of quotas, nodes and pods")
}

func TestRolloutsThatCompeteAreComparedInTurnAndGetNoTokenBefore(t *testing.T) {
	f := newFleet(t, 20, stopped)
	f.setMemory(t, f.requests, "127Gi") // only a node without another member has that much
	held := func() (n int) {
		f.visitAll(t)
		for _, plane := range f.requests {
			if f.isHeld(t, plane) {
				n++
			}
		}
		return n
	}
	require.Zero(t, held(), "no round has run yet")
	require.Equal(t, 11, held(), "three members each, until 32 are refused")
	require.Equal(t, 20, held())
}

// BenchmarkProtectionBeside1000HeldRollouts measures at the worst moment, just after the change, and again during the list.
func BenchmarkProtectionBeside1000HeldRollouts(b *testing.B) {
	const listTime, maxPDB, maxRevocation = 20 * time.Second, 2 * time.Second, 30 * time.Second
	var slowestPDB, slowestRevocation time.Duration
	for _, pause := range []time.Duration{0, listTime / 2} {
		f := newFleet(b, 1001, firstIsConnected)
		f.delayPodLists(func(ctx context.Context) {
			select {
			case <-time.After(listTime):
			case <-ctx.Done():
			}
		})
		stop := f.run(b)
		f.setMemory(b, f.requests[1:], "200Gi")
		time.Sleep(pause)
		started := time.Now()
		f.stopEtcd(b)
		raised := time.Now()
		f.deleteSecret(b)
		slowestPDB, slowestRevocation = max(slowestPDB, raised.Sub(started)), max(slowestRevocation, time.Since(raised))
		if pause > 0 {
			f.awaitHeld(b, f.requests[1:])
		}
		stop()
	}
	b.ReportMetric(0, "ns/op")
	b.ReportMetric(slowestPDB.Seconds(), "pdb-s")
	b.ReportMetric(slowestRevocation.Seconds(), "revocation-s")
	require.Less(b, slowestPDB, maxPDB)
	require.Less(b, slowestRevocation, maxRevocation)
}

func inOneNamespace(n int) *quorum.Objects {
	return fixture.Named("shared", fmt.Sprint("cp", n), types.UID(fmt.Sprint("cp", n)))
}

func stopped(n int) *quorum.Objects {
	o := inOwnNamespaces(n)
	o.VMIs, o.Launchers = nil, nil
	for i := range o.VMs {
		o.VMs[i].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
	}
	return o
}

// visitAll has each reconciler visit every control plane, and then runs a round of capacity.
func (f *testFleet) visitAll(t testing.TB) {
	for _, r := range []reconcile.Reconciler{f.protection, f.credentials, f.Reconciler} {
		for _, request := range f.requests {
			_, err := r.Reconcile(t.Context(), request)
			require.NoError(t, err)
		}
	}
	later := f.Now().Add(room.Recheck)
	f.Now = func() time.Time { return later }
	f.room.Serve(t.Context())
}

// BenchmarkTenTimesTheHeldRollouts changes all control planes, and measures until they are held and have been checked once more.
func BenchmarkTenTimesTheHeldRollouts(b *testing.B) {
	for name, c := range map[string]struct {
		shape     shape
		gibibytes int
	}{
		"too large":                  {inOwnNamespaces, 200},
		"too large in one namespace": {inOneNamespace, 200},
		"stopped and competing":      {stopped, 100},
	} {
		b.Run(name, func(b *testing.B) {
			fleet.CheckGrowth(b, 100, func(planes int) func() {
				f, gibibytes := newFleet(b, planes, c.shape), c.gibibytes
				return func() {
					gibibytes++
					f.setMemory(b, f.requests, v1alpha1.Size(fmt.Sprint(gibibytes, "Gi")))
					f.visitAll(b)
					f.visitAll(b)
					require.True(b, slices.ContainsFunc(f.requests, func(plane reconcile.Request) bool { return f.isHeld(b, plane) }))
				}
			})
		})
	}
}

func BenchmarkResyncOfTenTimesTheControlPlanesInOneNamespace(b *testing.B) {
	fleet.CheckGrowth(b, 100, func(planes int) func() {
		f := newFleet(b, planes, inOneNamespace)
		return func() { f.visitAll(b) }
	})
}
