package credentials

import (
	"context"
	"log/slog"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/uuid"
	"k8s.io/client-go/tools/events"
	"k8s.io/client-go/util/workqueue"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// testEnv runs the reconciler on the fixture's control plane in a fake cluster. Its watch of Secrets is never started.
type testEnv struct {
	*testing.T
	reconciler *Reconciler
	client     client.WithWatch
	events     chan string
}

var prod = client.ObjectKey{Namespace: "cp1", Name: "prod"}

// newTestEnv has not reconciled yet.
func newTestEnv(t *testing.T, edits ...func(*quorum.Objects)) *testEnv {
	t.Helper()
	o := fixture.ControlPlane("cp1")
	o.Plane.Finalizers = []string{markers.Finalizer}
	o.VMIs = nil
	for _, edit := range edits {
		edit(o)
	}
	s := &testEnv{T: t, events: make(chan string, 100)}
	s.client = fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(fixture.Namespaced(o)...).WithInterceptorFuncs(interceptor.Funcs{
		Create: func(ctx context.Context, c client.WithWatch, o client.Object, options ...client.CreateOption) error {
			o.SetUID(uuid.NewUUID())
			return c.Create(ctx, o, options...)
		},
	}).Build()
	s.restartController()
	return s
}

func (s *testEnv) restartController() {
	env := &managed.Env{
		Client: s.client, Live: s.client, ServerNamespace: "ours", Recorder: &events.FakeRecorder{Events: s.events},
		Logger: slog.New(slog.DiscardHandler), Now: func() time.Time { return fixture.Started },
	}
	s.reconciler = &Reconciler{Env: env, HashCost: bcrypt.MinCost, Secrets: NewSecretWatch(nil, "")}
}

func (s *testEnv) reconcile() error {
	_, err := s.reconciler.Reconcile(s.Context(), reconcile.Request{NamespacedName: prod})
	return err
}

func (s *testEnv) settle() {
	s.Helper()
	require.NoError(s, s.reconcile())
}

func (s *testEnv) scope() scope {
	s.Helper()
	current, err := s.reconciler.read(s.Context(), prod)
	require.NoError(s, err)
	return current
}

// failure returns what the rollout would report.
func (s *testEnv) failure() error {
	s.Helper()
	outcome, isKnown := s.reconciler.Outcomes.Of(s.scope().Scope)
	require.True(s, isKnown)
	return outcome.Failure
}

// hashes returns the entries that the server reads.
func (s *testEnv) hashes() map[string][]byte {
	s.Helper()
	var secret corev1.Secret
	err := s.client.Get(s.Context(), client.ObjectKey{Namespace: "ours", Name: markers.CredentialsSecret}, &secret)
	require.NoError(s, client.IgnoreNotFound(err))
	return secret.Data
}

func fetch[T any, P interface {
	*T
	client.Object
}](s *testEnv, name string) P {
	s.Helper()
	o := P(new(T))
	require.NoError(s, s.client.Get(s.Context(), client.ObjectKey{Namespace: "cp1", Name: name}, o))
	return o
}

func modify[T any, P interface {
	*T
	client.Object
}](s *testEnv, name string, edit func(P)) {
	s.Helper()
	o := fetch[T, P](s, name)
	edit(o)
	require.NoError(s, s.client.Update(s.Context(), o))
}

func (s *testEnv) forceDeletion(plane string) {
	s.Helper()
	modify(s, plane, func(p *v1alpha1.VirtualizedControlPlane) { p.Finalizers = nil })
	require.NoError(s, s.client.Delete(s.Context(), fetch[v1alpha1.VirtualizedControlPlane](s, plane)))
}

func TestCredentialsOfNamedMembersAreRevokedByTheirOwnControlPlaneOnly(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) {
		o.Plane.Spec.Members = []v1alpha1.Member{{Name: "master-0"}, {Name: strings.Repeat("m", 63)}}
		o.VMs[0].Name, o.VMs[1].Name = o.Plane.Spec.Members[0].Name, o.Plane.Spec.Members[1].Name
	})
	s.settle()
	require.Len(t, s.hashes(), 3)
	other := s.scope()
	other.Name = "master"
	require.NoError(t, other.revokeAll(t.Context(), s.client))
	require.Len(t, s.hashes(), 3)

	s.forceDeletion("prod")
	s.settle()
	require.Empty(t, s.hashes())
}

func TestRunningCloneOfAMemberGetsNoLogin(t *testing.T) {
	s := newTestEnv(t, func(o *quorum.Objects) { o.VMs[2].Name = "copy" }) // it keeps the label and the owner reference
	s.settle()
	require.ElementsMatch(t, []string{"cp1-prod-0", "cp1-prod-1"}, slices.Collect(maps.Keys(s.hashes())))
}

func TestMemberThatIsTakenBackGetsItsLoginAgain(t *testing.T) {
	for name, isRestarted := range map[string]bool{"found without an owner": true, "loses its owner": false} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t)
			s.settle()
			owners := fetch[kubevirtv1.VirtualMachine](s, "prod-0").OwnerReferences
			modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.OwnerReferences = nil })
			if isRestarted {
				s.restartController()
			}
			s.settle()
			require.NotContains(t, s.hashes(), "cp1-prod-0")

			modify(s, "prod-0", func(vm *kubevirtv1.VirtualMachine) { vm.OwnerReferences = owners })
			s.settle()
			require.Contains(t, s.hashes(), "cp1-prod-0")
		})
	}
}

func TestLoginEndsWithItsSecretBeforeTheWatchHasStarted(t *testing.T) {
	const name = "prod-0-bmc"
	remove := func(s *testEnv) { require.NoError(s, s.client.Delete(s.Context(), fetch[corev1.Secret](s, name))) }
	for change, tc := range map[string]struct {
		apply      func(*testEnv)
		isReplaced bool
	}{
		"deleted": {remove, true},
		"replaced": {func(s *testEnv) {
			remove(s)
			require.NoError(s, s.client.Create(s.Context(), s.scope().generateSecret("prod-0", name)))
		}, true},
		"deleted, and no new one is admitted": {apply: func(s *testEnv) {
			remove(s)
			s.reconciler.Client = interceptor.NewClient(s.client, interceptor.Funcs{
				Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
					return errSecretsDenied
				},
			})
		}},
		"deleted, but held by a finalizer": {apply: func(s *testEnv) {
			modify(s, name, func(secret *corev1.Secret) { secret.Finalizers = []string{"example.com/hold"} })
			remove(s)
		}},
		"without its label": {apply: func(s *testEnv) {
			modify(s, name, func(secret *corev1.Secret) { delete(secret.Labels, markers.ManagedBy) })
		}},
	} {
		t.Run(change, func(t *testing.T) {
			s := newTestEnv(t)
			s.settle()
			result, err := s.reconciler.Reconcile(t.Context(), reconcile.Request{NamespacedName: prod})
			require.NoError(t, err)
			require.Equal(t, rereadAfter, result.RequeueAfter)
			old := s.hashes()["cp1-prod-0"]
			require.NotEmpty(t, old)

			tc.apply(s)
			s.reconciler.Now = func() time.Time { return fixture.Started.Add(rereadAfter) }
			_ = s.reconcile() // a denial is returned
			require.NotEqual(t, old, s.hashes()["cp1-prod-0"])
			require.Equal(t, tc.isReplaced, s.hashes()["cp1-prod-0"] != nil)
		})
	}
}

func TestLoginsOfAControlPlaneThatVanishedWhileTheControllerWasDownAreRevokedAtItsStart(t *testing.T) {
	s := newTestEnv(t)
	s.settle()
	s.forceDeletion("prod")
	s.restartController()

	queue := workqueue.NewTypedRateLimitingQueue(workqueue.DefaultTypedControllerRateLimiter[reconcile.Request]())
	defer queue.ShutDown()
	enqueueChangedEntries.Create(t.Context(), event.CreateEvent{Object: &corev1.Secret{Data: s.hashes()}}, queue)
	require.Equal(t, 1, queue.Len())
	request, _ := queue.Get()
	require.Equal(t, prod, request.NamespacedName)
	s.settle()
	require.Empty(t, s.hashes())
}

func TestLoginsStayIfOnlyTheCacheLacksTheirControlPlane(t *testing.T) {
	s := newTestEnv(t)
	s.settle()
	s.reconciler.Client = interceptor.NewClient(s.client, interceptor.Funcs{
		Get: func(ctx context.Context, c client.WithWatch, key client.ObjectKey, o client.Object, options ...client.GetOption) error {
			if key == prod {
				return apierrors.NewNotFound(schema.GroupResource{}, key.Name)
			}
			return c.Get(ctx, key, o, options...)
		},
	})
	s.settle()
	require.Len(t, s.hashes(), 3)
}

func TestChangeOfTheSpecReadsSecretsOnlyIfItNamesOthers(t *testing.T) {
	s := newTestEnv(t)
	s.settle()
	s.reconciler.Live = nil // any call panics
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Spec.CPU++; p.Generation++ })
	s.settle()
	require.NoError(t, s.failure())

	s.reconciler.Live = s.client
	modify(s, "prod", func(p *v1alpha1.VirtualizedControlPlane) { p.Spec.BMC.SecretNames = []string{"absent"}; p.Generation++ })
	s.settle()
	require.Empty(t, s.hashes())
}

func TestLoginsEndWhenADeletionBeginsHoweverLongThatTakes(t *testing.T) {
	s := newTestEnv(t)
	s.settle()
	require.NoError(t, s.client.Delete(t.Context(), fetch[v1alpha1.VirtualizedControlPlane](s, "prod")))
	s.settle()
	require.Empty(t, s.hashes())
}
