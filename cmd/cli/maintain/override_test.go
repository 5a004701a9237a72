package maintain

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/eviction"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

func TestRemovalOfAnOverrideSaysWhatHasEndedAndWhatRemains(t *testing.T) {
	const (
		override    = `{"controlPlanes": ["cp1/prod"], "until": "2027-01-01T00:00:00Z"}`
		forOneNode  = "warning: members of cp1/prod on host-0 are not protected"
		forAllNodes = "warning: drains evict the members of cp1/prod one at a time"
	)
	ofNode := func(name string) func(runner) error {
		return func(c runner) error { return c.RemoveOverride(t.Context(), name) }
	}
	ofPlane := func(name string) func(runner) error {
		return func(c runner) error { return c.RemoveControlPlaneOverrides(t.Context(), []string{name}) }
	}
	for result, test := range map[string]struct {
		remove    func(runner) error
		remaining []string
	}{
		"removed the override of host-0":                 {ofNode("host-0"), []string{forAllNodes}},
		"host-1 has no override of its own":              {ofNode("host-1"), []string{forOneNode, forAllNodes}},
		"removed the override of cp1/prod for all nodes": {ofPlane("cp1/prod"), []string{forOneNode}},
		"prod has no override for all nodes":             {ofPlane("prod"), []string{forOneNode, forAllNodes}},
	} {
		c, out := newRestartRunner(fixture.ControlPlane("cp1"))
		c.Now = func() time.Time { return fixture.Started }
		node := fixture.Node(0)
		node.Annotations = map[string]string{markers.Override: override, markers.ControlPlaneOverrides: "[" + override + "]"}
		create(t, c, node, fixture.Node(1))

		require.NoError(t, test.remove(c))
		require.Contains(t, out.String(), result)
		require.Equal(t, len(test.remaining), strings.Count(out.String(), "warning: "), out.String())
		for _, warning := range test.remaining {
			require.Contains(t, out.String(), warning)
		}
	}
}

func TestOverridePromisesOnlyWhatTheGuardThenAdmits(t *testing.T) {
	for name, test := range map[string]struct {
		pendingFor      time.Duration
		otherIsBlocking bool
		want            string
	}{
		"a member is on its way":       {time.Minute, false, "prod-1 still waits: member prod-0 of prod is pending"},
		"it has failed":                {time.Hour, false, "prod-1 can now be evicted although member prod-0 of prod is pending: it has not started"},
		"another control plane blocks": {time.Hour, true, "prod-1 still waits: the drain of host-1 waits for its turn: in namespace cp2"},
	} {
		o := fixture.ControlPlane("cp1")
		o.VMIs[0].Status.Phase = kubevirtv1.Scheduled
		c, out := newRestartRunner(o)
		c.Now = func() time.Time { return fixture.Started.Add(test.pendingFor) }
		create(t, c, fixture.Node(0), fixture.Node(1), fixture.Node(2))
		if test.otherIsBlocking {
			other := fixture.ControlPlane("cp2")
			other.VMs[1].Spec.RunStrategy = new(kubevirtv1.RunStrategyManual)
			create(t, c, fixture.Namespaced(other)...)
		}
		acceptReview := func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error { return nil }
		answerProbe := func(context.Context, client.Client, string, client.Object, client.Object, ...client.SubResourceCreateOption) error {
			return errors.New("the eviction guard is reachable")
		}
		c.Client = interceptor.NewClient(c.Client, interceptor.Funcs{Create: acceptReview, SubResourceCreate: answerProbe})

		require.NoError(t, c.OverrideControlPlanes(t.Context(), quorum.Override{ControlPlanes: []string{"cp1/prod"}, Until: c.Now().Add(time.Hour)}))
		require.Contains(t, out.String(), test.want, name)

		node := fixture.Node(1)
		require.NoError(t, c.Client.Patch(t.Context(), node, client.RawPatch(types.MergePatchType, []byte(`{"spec": {"unschedulable": true}}`))))
		gate := eviction.Gate{Client: c.Client, Now: c.Now}
		decision, err := gate.Check(t.Context(), eviction.Request{Plane: client.ObjectKeyFromObject(o.Plane), Pod: &o.Launchers[1]})
		require.NoError(t, err)
		require.Equal(t, decision.Blocker == "", strings.Contains(out.String(), "prod-1 can now be evicted"), name)
	}
}

func TestOverridePromisesNoEvictionWithoutTheGuard(t *testing.T) {
	o := fixture.ControlPlane("cp1")
	o.VMIs[0].Status.Phase = kubevirtv1.Scheduled
	c, _ := newRestartRunner(o)
	cluster := &maintenance.Cluster{Groups: []*quorum.Group{quorum.Observe(o, fixture.Started.Add(time.Hour))}, Nodes: o.Nodes}
	consequences := c.describeConsequences(t.Context(), cluster, &quorum.Override{ControlPlanes: []string{"cp1/prod"}}, "host-1")
	require.Len(t, consequences, 1)
	require.Contains(t, consequences[0], "prod-1 may still be kept by its PodDisruptionBudget")
}
