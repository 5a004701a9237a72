package maintain

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// evacuation describes prod-0, an unmanaged member with an eviction strategy, and its surroundings.
type evacuation struct {
	strategy                     kubevirtv1.EvictionStrategy
	migratable, spare, single    bool
	overridden, guardOff, denied bool
	outOfScope                   bool
}

func (e evacuation) objects() *quorum.Objects {
	o := fixture.ControlPlane("cp1")
	o.Plane.Name, o.OutOfScope = "unrelated", e.outOfScope
	o.VMIs[0].Spec.EvictionStrategy = &e.strategy
	o.Launchers[0].Spec.Affinity = o.VMIs[0].Spec.Affinity
	if e.migratable {
		o.VMIs[0].Status.Conditions = append(o.VMIs[0].Status.Conditions,
			kubevirtv1.VirtualMachineInstanceCondition{Type: kubevirtv1.VirtualMachineInstanceIsMigratable, Status: corev1.ConditionTrue})
	}
	if e.spare {
		o.Nodes["host-3"] = fixture.Node(3)
	}
	if e.single {
		o.VMs, o.VMIs, o.Launchers = o.VMs[:1], o.VMIs[:1], o.Launchers[:1]
	}
	if e.overridden {
		o.Nodes["host-0"].Annotations = map[string]string{markers.Override: `{"controlPlanes": ["cp1/prod"], "until": "2027-01-01T00:00:00Z"}`}
	}
	return o
}

func (e evacuation) cluster() *maintenance.Cluster {
	o := e.objects()
	o.Plane = nil
	return &maintenance.Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
}

func (e evacuation) runner(t *testing.T) (runner, *strings.Builder) {
	t.Helper()
	o := e.objects()
	c, out := newRestartRunner(o)
	require.NoError(t, c.Client.Delete(t.Context(), o.Plane))
	c.Now = func() time.Time { return fixture.Started.Add(time.Hour) }
	for _, node := range o.Nodes {
		create(t, c, node)
	}
	c.Client = interceptor.NewClient(c.Client, interceptor.Funcs{
		Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			o.(*authorizationv1.SelfSubjectAccessReview).Status.Allowed = !e.denied
			return nil
		},
		SubResourceCreate: func(_ context.Context, _ client.Client, _ string, pod, _ client.Object, _ ...client.SubResourceCreateOption) error {
			return e.evict(pod.GetName())
		},
	})
	return c, out
}

// evict answers a dry run as the guard and KubeVirt 1.9 do.
func (e evacuation) evict(pod string) error {
	const byKubeVirt = `admission webhook "virt-launcher-eviction-interceptor.kubevirt.io" denied the request: `
	isProbe := pod != "launcher-prod-0"
	switch {
	case isProbe && !e.guardOff:
		return errors.New("the eviction guard is reachable")
	case isProbe:
		return nil
	case e.migratable || e.strategy == kubevirtv1.EvictionStrategyExternal:
		return errors.New(byKubeVirt + `Eviction triggered evacuation of VMI "cp1/prod-0"`)
	case e.strategy == kubevirtv1.EvictionStrategyLiveMigrate:
		return errors.New(byKubeVirt + "VMI prod-0 is configured with an eviction strategy but is not live-migratable")
	default:
		return nil
	}
}

const (
	liveMigrate = kubevirtv1.EvictionStrategyLiveMigrate
	ifPossible  = kubevirtv1.EvictionStrategyLiveMigrateIfPossible
	external    = kubevirtv1.EvictionStrategyExternal
)

func TestNoDrainIsApprovedThatKubeVirtRefuses(t *testing.T) {
	for name, test := range map[string]struct {
		evacuation
		blocker string
	}{
		"not migratable":                {evacuation{strategy: liveMigrate, spare: true}, "LiveMigrate, but cannot be live-migrated"},
		"no permission for a dry run":   {evacuation{strategy: liveMigrate, denied: true}, "LiveMigrate, but cannot be live-migrated"},
		"no node":                       {evacuation{strategy: liveMigrate, migratable: true}, "LiveMigrate, but no other node"},
		"a free node":                   {evacuation{strategy: liveMigrate, migratable: true, spare: true}, ""},
		"if possible, not migratable":   {evacuation{strategy: ifPossible}, ""},
		"if possible, no node":          {evacuation{strategy: ifPossible, migratable: true}, "LiveMigrateIfPossible, but no other node"},
		"if possible, a free node":      {evacuation{strategy: ifPossible, migratable: true, spare: true}, ""},
		"external":                      {evacuation{strategy: external, migratable: true, spare: true}, "External"},
		"the guard deletes the pod":     {evacuation{strategy: liveMigrate, overridden: true}, ""},
		"an override without the guard": {evacuation{strategy: liveMigrate, migratable: true, overridden: true, guardOff: true}, "no other node"},
	} {
		c, _ := test.runner(t)
		check, err := c.Check(t.Context(), []string{"host-0"})
		require.NoError(t, err)
		status, err := c.clusterStatus(t.Context(), Scope{})
		require.NoError(t, err)
		require.Equal(t, check.Blockers, status.Nodes[0].Blockers, name)
		require.True(t, status.Nodes[1].SafeToDrain, name)
		if test.blocker == "" {
			require.Empty(t, check.Blockers, name)
			continue
		}
		require.Len(t, check.Blockers, 1, name)
		require.Regexp(t, "member prod-0 of prod has the eviction strategy .*"+test.blocker, check.Blockers[0], name)
	}
}

func TestControlPlaneThatARefusedEvictionStopsIsNotReportedAsGuarded(t *testing.T) {
	for strategy, isGuarded := range map[kubevirtv1.EvictionStrategy]bool{liveMigrate: true, external: false} {
		o := evacuation{strategy: strategy}.objects()
		o.Plane = nil
		o.VMs[0].Annotations[markers.Guard] = "true"
		g := quorum.Observe(o, fixture.Started.Add(time.Hour))
		require.True(t, g.Guarded, "the guard still judges it")
		require.Equal(t, isGuarded, g.HasProtectingPDB, strategy)
		require.Equal(t, isGuarded, *runner{}.describePlanes([]*quorum.Group{g}, new(true))[0].Guarded, strategy)
	}
}

func TestMemberCannotMigrateToANodeThatIsDrainedWithItsOwn(t *testing.T) {
	cluster := evacuation{strategy: liveMigrate, migratable: true, spare: true}.cluster()
	require.Len(t, drainBlockers(cluster, []string{"host-0", "host-3"}, new(true)), 1)
}

func TestMaintenanceIsBlockedOnlyIfKubeVirtWouldKeepTheMember(t *testing.T) {
	for name, test := range map[string]struct {
		evacuation
		blocked bool
	}{
		"not migratable":              {evacuation{strategy: liveMigrate}, true},
		"no node":                     {evacuation{strategy: liveMigrate, migratable: true}, true},
		"a free node":                 {evacuation{strategy: liveMigrate, migratable: true, spare: true}, false},
		"its VMI is deleted":          {evacuation{strategy: liveMigrate, single: true}, false},
		"its pod is deleted":          {evacuation{strategy: liveMigrate, overridden: true}, false},
		"its pod may not be deleted":  {evacuation{strategy: liveMigrate, overridden: true, outOfScope: true}, true},
		"another controller stops it": {evacuation{strategy: external}, false},
	} {
		c, out := test.runner(t)
		cluster := test.cluster()
		c.printOrder(cluster, []string{"host-0"}, true)
		require.Equal(t, test.blocked, strings.Contains(out.String(), "has the eviction strategy"), name)
		require.Equal(t, test.blocked, len(cluster.Check([]string{"host-0"}, true)) > 0, name)
	}
	warnings := evacuation{strategy: external}.cluster().Warnings([]string{"host-0"})
	require.Contains(t, strings.Join(warnings, "\n"), "member prod-0 of prod has the eviction strategy External")
}

func TestOverridePromisesNoEvictionThatKubeVirtRefuses(t *testing.T) {
	const waits, goes = "prod-0 still waits: ", "prod-0 can now be evicted although "
	for name, test := range map[string]struct {
		evacuation
		want string
	}{
		"the guard deletes the pod": {evacuation{strategy: liveMigrate}, goes},
		"no guard":                  {evacuation{strategy: liveMigrate, guardOff: true}, waits},
		"another namespace":         {evacuation{strategy: liveMigrate, outOfScope: true}, waits},
	} {
		c, _ := test.runner(t)
		consequences := c.describeConsequences(t.Context(), test.cluster(), &quorum.Override{ControlPlanes: []string{"cp1/prod"}}, "host-0")
		require.Contains(t, strings.Join(consequences, "\n"), test.want+"member prod-0 of prod has the eviction strategy LiveMigrate", name)
	}
}
