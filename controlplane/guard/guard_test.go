package guard

import (
	"context"
	"crypto/x509"
	"errors"
	"log/slog"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	admissionv1 "k8s.io/api/admissionregistration/v1"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/client-go/tools/events"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hostnode"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// testCluster is an API server with guard replicas whose caches are up to date.
type testCluster struct {
	client.WithWatch
	t        *testing.T
	now      time.Time
	recorder *events.FakeRecorder
}

func newCluster(t *testing.T, planes ...*quorum.Objects) *testCluster {
	builder := fake.NewClientBuilder().WithScheme(hosting.Scheme())
	for _, node := range planes[0].Nodes {
		builder.WithObjects(node)
	}
	for _, o := range planes {
		builder.WithObjects(fixture.Namespaced(o)...)
	}
	return &testCluster{WithWatch: builder.Build(), t: t, now: fixture.Started.Add(2 * time.Hour), recorder: events.NewFakeRecorder(9)}
}

// review returns the reason why a new replica denies the eviction of NAMESPACE/MEMBER, or "".
func (c *testCluster) review(member, eviction string) string {
	return c.reviewWithCache(c, member, eviction)
}

func (c *testCluster) reviewWithCache(cache client.Client, member, eviction string) string {
	var r admission.Request
	namespace, name, _ := strings.Cut(member, "/")
	r.Namespace, r.Name, r.Object.Raw, r.UserInfo.Username = namespace, "launcher-"+name, []byte(eviction), "drainer"
	g, stop := c.startReplica(cache)
	defer stop()
	response := g.Handle(c.t.Context(), r)
	if !response.Allowed {
		require.EqualValues(c.t, http.StatusTooManyRequests, response.Result.Code)
	}
	if apierrors.HasStatusCause(&apierrors.StatusError{ErrStatus: *response.Result}, deletionStarted) {
		return deletionStarted
	}
	return response.Result.Message
}

// deletionStarted is what review returns for an eviction that the guard carries out by deleting the pod.
const deletionStarted = "PodDeletionStarted"

// startReplica returns a guard, and a function that waits for the deletions that it has started.
func (c *testCluster) startReplica(cache client.Client) (g *guard, stop func()) {
	now := func() time.Time { return c.now }
	g = newGuard(cache, c, c.recorder, Options{Namespace: "ours", Now: now, Logger: slog.New(slog.DiscardHandler)})
	ctx, cancel := context.WithCancel(c.t.Context())
	var wg sync.WaitGroup
	wg.Go(func() { g.deletePods(ctx) })
	return g, func() { cancel(); wg.Wait() }
}

func (c *testCluster) hasPod(member string) bool {
	return c.Get(c.t.Context(), client.ObjectKey{Namespace: "cp1", Name: "launcher-" + member}, &corev1.Pod{}) == nil
}

const dryRun = `{"deleteOptions": {"dryRun": ["All"]}}`

func TestReplicasAllowOneOfTwoConcurrentEvictions(t *testing.T) {
	c := newCluster(t, fixture.ControlPlane("cp1"), fixture.ControlPlane("cp2"))
	require.Empty(t, c.review("cp1/prod-2", dryRun))
	require.Empty(t, c.review("cp1/prod-0", "{}"), "a dry run must not block other members")
	require.Empty(t, c.review("cp1/prod-0", "{}"))
	require.Equal(t, "member prod-0 of prod is being evicted; wait until it is healthy", c.review("cp1/prod-1", "{}"))
	require.Empty(t, c.review("cp1/any-other-pod", "{}"))
	require.Empty(t, c.review("cp2/prod-1", "{}"))
	c.now = c.now.Add(quorum.EvictionTime)
	require.Empty(t, c.review("cp1/prod-1", "{}"), "an eviction that never happened must expire")
}

func TestReplicaThatLosesTheRaceDecidesAgain(t *testing.T) {
	c := newCluster(t, fixture.ControlPlane("cp1"))
	rival := *c
	c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{Create: func(ctx context.Context, api client.WithWatch, o client.Object, _ ...client.CreateOption) error {
		require.Empty(t, rival.review("cp1/prod-0", "{}"))
		return api.Create(ctx, o)
	}})
	require.Equal(t, "member prod-0 of prod is being evicted; wait until it is healthy", c.review("cp1/prod-1", "{}"))
}

func TestEvictionIsDeniedIfItCannotBeRecorded(t *testing.T) {
	for _, failure := range []error{errors.New("etcd is full"), context.DeadlineExceeded, context.Canceled} {
		c := newCluster(t, fixture.ControlPlane("cp1"))
		c.WithWatch = interceptor.NewClient(c.WithWatch, interceptor.Funcs{Create: func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error {
			return failure
		}})
		require.Contains(t, c.review("cp1/prod-0", "{}"), "failed to evaluate the eviction", failure)
		require.Contains(t, c.review("cp1/prod-0", dryRun), "failed to evaluate the eviction", failure)
	}
}

func TestOneNodeHasTheTurnAcrossControlPlanes(t *testing.T) {
	for name, tc := range map[string]struct {
		cordoned      []string
		hasNodeLabels bool
	}{
		"two nodes":                   {[]string{"host-0", "host-1"}, true},
		"all nodes":                   {[]string{"host-0", "host-1", "host-2"}, true},
		"VMIs without the node label": {[]string{"host-0", "host-1"}, false},
	} {
		t.Run(name, func(t *testing.T) {
			east := fixture.ControlPlane("cp1")
			for _, host := range tc.cordoned {
				east.Nodes[host].Spec.Unschedulable = true
			}
			for i := range east.VMIs {
				if vmi := &east.VMIs[i]; tc.hasNodeLabels {
					vmi.Labels = labels.Merge(vmi.Labels, labels.Set{kubevirtv1.NodeNameLabel: vmi.Status.NodeName})
				}
			}
			c := newCluster(t, east, fixture.ControlPlane("cp2"))
			require.Empty(t, c.review("cp1/prod-0", "{}"))
			require.Equal(t, "the drain of host-1 waits for its turn: in namespace cp1, member prod-0 of prod is being evicted; wait until it is healthy", c.review("cp2/prod-1", "{}"))
			require.Empty(t, c.review("cp2/prod-0", "{}"))
		})
	}
}

func TestGuardDeniesEvictionOfAMemberThatWouldReinstall(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	next := &o.VMs[0].Spec.Template.Spec
	next.Domain.Devices.Disks[0].BootOrder = new(uint(3))
	iso := kubevirtv1.VolumeSource{DataVolume: &kubevirtv1.DataVolumeSource{Name: "iso"}}
	next.Volumes = append(next.Volumes, kubevirtv1.Volume{Name: markers.CdDisk, VolumeSource: iso})
	require.Contains(t, newCluster(t, o).review("cp1/prod-0", "{}"), "its next start would boot from CD")
}

func TestDrainBypassesThePDBForGuestsWithoutAgent(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Status.Members, o.Nodes["host-0"].Spec.Unschedulable = nil, true
	for i := range 3 {
		o.VMIs[i].Status.Conditions, o.Launchers[i].Status.Conditions = nil, nil
	}
	c := newCluster(t, o)
	require.Empty(t, c.review("cp1/prod-1", "{}"))
	require.True(t, c.hasPod("prod-1"), "its node is not being drained")
	c.now = c.now.Add(quorum.RequestTime)
	require.Empty(t, c.review("cp1/prod-0", dryRun))
	require.True(t, c.hasPod("prod-0"))
	require.Equal(t, deletionStarted, c.review("cp1/prod-0", "{}"))
	require.False(t, c.hasPod("prod-0"))
}

func TestDrainBypassesTheRaisedPDBOnlyForAMemberThatMayGo(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.PDBs[0].Spec.MinAvailable.IntVal = 3
	o.Claims["prod-1-root"].DeletionTimestamp, o.Claims["prod-1-root"].Finalizers = new(metav1.NewTime(fixture.Started)), []string{"test/in-use"}
	o.Nodes["host-0"].Spec.Unschedulable, o.Nodes["host-1"].Spec.Unschedulable = true, true
	c := newCluster(t, o)
	require.Contains(t, c.review("cp1/prod-1", "{}"), "is being deleted")
	require.True(t, c.hasPod("prod-1"))
	require.Equal(t, deletionStarted, c.review("cp1/prod-0", "{}"))
	require.False(t, c.hasPod("prod-0"))
}

func TestGuardSeesAReplacementThatItsCacheLacks(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Annotations = map[string]string{markers.Replacing: `{"v":1,"member":"prod-0","stage":"Deleting","vm":"cp1-prod-0"}`}
	stale := newCluster(t, fixture.ControlPlane("cp1"))
	require.Contains(t, newCluster(t, o).reviewWithCache(stale, "cp1/prod-2", "{}"), "member prod-0 of prod is unhealthy: it is being replaced")
}

func TestDrainBypassesThePDBForAMemberThatHasLeftEtcd(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Replicas, o.Nodes["host-2"].Spec.Unschedulable = 1, true
	o.VMs[2].Annotations = map[string]string{markers.LeftEtcd: "true"}
	o.VMIs[0].Status.Conditions, o.Launchers[0].Status.Conditions = nil, nil // that keeps the member from being deleted
	c := newCluster(t, o)
	require.Equal(t, deletionStarted, c.review("cp1/prod-2", "{}"))
	require.False(t, c.hasPod("prod-2"))
	require.NotEmpty(t, c.review("cp1/prod-1", "{}"))
}

func TestOverrideAppliesToItsNodeAndControlPlaneUntilItExpires(t *testing.T) {
	planes := []*quorum.Objects{fixture.ControlPlane("cp1"), fixture.ControlPlane("cp2")}
	for _, o := range planes {
		o.VMIs[2].Status.Conditions = nil
	}
	planes[0].Nodes["host-0"].Annotations = map[string]string{
		markers.Override: `{"controlPlanes": ["cp1/prod"], "user": "admin", "reason": "kernel\nupdate", "until": "2026-01-01T03:00:00Z"}`,
	}
	c := newCluster(t, planes...)
	require.Contains(t, c.review("cp1/prod-1", "{}"), "prod-2 of prod is unhealthy")
	require.Contains(t, c.review("cp2/prod-0", "{}"), "prod-2 of prod is unhealthy")
	c.recorder = events.NewFakeRecorder(9) // without the Events of those refusals
	require.Empty(t, c.review("cp1/prod-0", "{}"))
	require.Equal(t, "Warning EvictionOverridden override by admin until 2026-01-01T03:00:00Z: kernel update; "+
		"evicted by drainer although member prod-2 of prod is unhealthy: guest agent not connected", <-c.recorder.Events)
	c.now = c.now.Add(time.Hour)
	require.Contains(t, c.review("cp1/prod-0", "{}"), "prod-2 of prod is unhealthy")
}

func TestDrainThatCannotFinishEvictsNoNeighbour(t *testing.T) {
	for want, block := range map[string]func(*quorum.Objects){
		"it would stay off":  func(o *quorum.Objects) { o.VMs[0].Spec.RunStrategy = new(kubevirtv1.RunStrategyRerunOnFailure) },
		"no member to spare": func(o *quorum.Objects) { o.Plane.Spec.Replicas, o.VMs = 1, o.VMs[:1] },
		"can never be met":   func(o *quorum.Objects) { o.PDBs[0].Spec.MinAvailable = nil },
		"is not connected":   func(o *quorum.Objects) { o.Plane.Spec.AcceptedRules = nil },
		"tolerates a cordon": func(o *quorum.Objects) { o.Launchers[0].Spec.Tolerations = []corev1.Toleration{{Operator: "Exists"}} },
		"is installing": func(o *quorum.Objects) {
			o.Plane.Spec.Health.InstallTimeout, o.Plane.Status.Members[0].Installed, o.VMIs[0].Status.Conditions = "3h", false, nil
		},
	} {
		tenant := fixture.ControlPlane("cp1")
		block(tenant)
		require.Empty(t, newCluster(t, tenant, fixture.ControlPlane("cp2")).review("cp2/prod-0", "{}"), "%s, without a drain", want)
		tenant.Nodes["host-0"].Spec.Unschedulable = true
		c := newCluster(t, tenant, fixture.ControlPlane("cp2"))
		require.Contains(t, c.review("cp1/prod-0", "{}"), want)
		require.Regexp(t, "^the drain of host-0 waits for its turn: in namespace cp1, .*"+want, c.review("cp2/prod-0", "{}"))
	}
}

func TestOverrideForAllNodesTakesOneMemberAtATime(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	for i := range o.VMs {
		o.VMs[i].Spec.RunStrategy = new(kubevirtv1.RunStrategyRerunOnFailure)
		node := o.Nodes[o.VMIs[i].Status.NodeName]
		node.Spec.Unschedulable = true
		node.Annotations = map[string]string{markers.ControlPlaneOverrides: `[{"controlPlanes": ["cp1/prod"], "reason": "upgrade", "until": "2026-01-01T03:00:00Z"}]`}
	}
	c := newCluster(t, o)
	require.Equal(t, deletionStarted, c.review("cp1/prod-0", "{}"))
	require.Contains(t, <-c.recorder.Events, "EvictionOverridden")
	require.Contains(t, c.review("cp1/prod-1", "{}"), "prod-0 of prod is being evicted")
	c.now = c.now.Add(time.Hour)
	require.Contains(t, c.review("cp1/prod-1", "{}"), "prod-0 of prod is unhealthy", "it has expired")
}

func TestDrainDoesNotFinishBeforeALatecomerHasLeft(t *testing.T) {
	late := fixture.ControlPlane("cp1")
	late.Nodes["host-0"].Spec.Unschedulable = true
	late.Launchers[0].Spec.Tolerations = hostnode.LatecomerTolerations()
	c := newCluster(t, late, fixture.ControlPlane("cp2"))
	require.Contains(t, c.review("cp2/prod-0", "{}"), "member prod-0 of cp1/prod has started on host-0 during its drain, and must leave first")
	require.Empty(t, c.review("cp1/prod-0", "{}"))

	late.Nodes["host-0"].Annotations = map[string]string{markers.Override: `{"controlPlanes": ["cp1/prod"], "until": "2026-01-01T03:00:00Z"}`}
	require.Empty(t, newCluster(t, late, fixture.ControlPlane("cp2")).review("cp2/prod-0", "{}"))
}

func TestEveryReplicaIsTrustedThroughARenewal(t *testing.T) {
	config := &admissionv1.ValidatingWebhookConfiguration{ObjectMeta: metav1.ObjectMeta{Name: objectName}, Webhooks: []admissionv1.ValidatingWebhook{
		{ClientConfig: admissionv1.WebhookClientConfig{Service: &admissionv1.ServiceReference{Namespace: "ours", Name: "guard"}}},
	}}
	cluster := fake.NewClientBuilder().WithObjects(config).Build()
	a := &certificate{reader: cluster, client: cluster, namespace: "ours", now: time.Now}
	b := &certificate{reader: cluster, client: cluster, namespace: "ours", now: time.Now}
	_, err := a.current(nil)
	require.Error(t, err, "not ready before the first sync")
	require.NoError(t, a.sync(t.Context()))
	syncAndVerify := func(c *certificate) []byte {
		require.NoError(t, c.sync(t.Context()))
		require.NoError(t, cluster.Get(t.Context(), client.ObjectKeyFromObject(config), config))
		roots := x509.NewCertPool()
		roots.AppendCertsFromPEM(config.Webhooks[0].ClientConfig.CABundle)
		for _, replica := range []*certificate{a, b} {
			_, err := replica.serving.Load().Leaf.Verify(x509.VerifyOptions{Roots: roots, DNSName: "guard.ours.svc"})
			require.NoError(t, err)
		}
		return c.serving.Load().Leaf.Raw
	}
	first := syncAndVerify(b)
	config.Webhooks[0].ClientConfig.CABundle = nil
	require.NoError(t, cluster.Update(t.Context(), config))
	require.Equal(t, first, syncAndVerify(a))

	a.now = func() time.Time { return time.Now().AddDate(0, 9, 0) }
	require.Equal(t, first, syncAndVerify(a), "a new certificate must be trusted before it is served")
	a.now = time.Now
	second := syncAndVerify(a)
	require.NotEqual(t, first, second)
	require.Equal(t, second, syncAndVerify(b))
}

func TestMembershipComesFromTheVM(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	for i := range o.VMs {
		o.VMs[i].Status.Created = true
		o.VMIs[i].Labels = nil
		delete(o.Launchers[i].Labels, markers.Cluster)
	}
	c := newCluster(t, o)
	require.Empty(t, c.review("cp1/prod-0", "{}"))
	require.Equal(t, "member prod-0 of prod is being evicted; wait until it is healthy", c.review("cp1/prod-1", "{}"))
}

func TestRefusedEvictionLeavesAnEventThatDoesNotChangeWithTime(t *testing.T) {
	for _, isManaged := range []bool{true, false} {
		o := fixture.ControlPlane("cp1")
		o.VMs[0].Annotations[markers.Guard] = "true"
		o.VMIs[0].Status.Phase = kubevirtv1.Scheduled
		c := newCluster(t, o)
		if !isManaged {
			require.NoError(t, c.Delete(t.Context(), o.Plane))
		}
		require.NotEmpty(t, c.review("cp1/prod-1", dryRun))
		require.Empty(t, c.recorder.Events)

		first := c.review("cp1/prod-1", "{}")
		c.now = c.now.Add(time.Minute)
		require.NotEqual(t, first, c.review("cp1/prod-1", "{}"))
		require.Len(t, c.recorder.Events, 2)
		event := <-c.recorder.Events
		require.Regexp(t, `^Warning EvictionRefused .*prod-1 from host-1 \(\w+\): member prod-0 of prod is pending`, event)
		require.Equal(t, event, <-c.recorder.Events, "the recorder merges equal Events")
	}
}

func TestEventOfARefusalDescribesNoOtherTenant(t *testing.T) {
	own, other := fixture.ControlPlane("cp1"), fixture.ControlPlane("cp2")
	own.Nodes["host-0"].Spec.Unschedulable = true
	other.VMIs[2].Status.Conditions = nil
	c := newCluster(t, own, other)
	require.Contains(t, c.review("cp1/prod-0", "{}"), "cp2")
	event := <-c.recorder.Events
	require.Contains(t, event, "(AwaitingTurn)")
	require.NotRegexp(t, "cp2|prod-2", event)
}
