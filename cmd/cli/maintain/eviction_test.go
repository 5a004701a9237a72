package maintain

import (
	"context"
	"errors"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// evictionAPI describes how the API server answers the dry runs of check-drain.
type evictionAPI struct {
	denial                          string
	forbidden, overridden, guardOff bool
}

func (api evictionAPI) check(t *testing.T) *DrainCheck {
	c, _ := newRestartRunner(fixture.ControlPlane("cp1"))
	c.Now = func() time.Time { return fixture.Started.Add(time.Hour) }
	node := fixture.Node(0)
	if api.overridden {
		node.Annotations = map[string]string{markers.Override: `{"controlPlanes": ["cp1/prod"], "until": "2027-01-01T00:00:00Z"}`}
	}
	create(t, c, node, fixture.Node(1), fixture.Node(2))
	c.Client = interceptor.NewClient(c.Client, interceptor.Funcs{
		Create: func(_ context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			o.(*authorizationv1.SelfSubjectAccessReview).Status.Allowed = !api.forbidden
			return nil
		},
		SubResourceCreate: func(_ context.Context, _ client.Client, _ string, _, eviction client.Object, _ ...client.SubResourceCreateOption) error {
			return api.evict(t, eviction.(*policyv1.Eviction))
		},
	})
	d, err := c.Check(t.Context(), []string{"host-0"})
	require.NoError(t, err)
	return d
}

func (api evictionAPI) evict(t *testing.T, eviction *policyv1.Eviction) error {
	require.Equal(t, []string{metav1.DryRunAll}, eviction.DeleteOptions.DryRun)
	isProbe := eviction.Name != "launcher-prod-0"
	switch {
	case isProbe && !api.guardOff:
		return errors.New("the eviction guard is reachable")
	case isProbe || api.denial == "":
		return nil
	default:
		return errors.New(api.denial)
	}
}

func TestDrainCheckAsksTheAPIServerAboutEachMember(t *testing.T) {
	const (
		byGuard    = `admission webhook "guard.kubevirt-redfish.io" denied the request: failed to evaluate the eviction`
		byPDB      = "Cannot evict pod as it would violate the pod's disruption budget."
		byKubeVirt = `admission webhook "virt-launcher-eviction-interceptor.kubevirt.io" denied the request: Eviction triggered evacuation of VMI "cp1/prod-0"`
	)
	for name, c := range map[string]struct {
		api  evictionAPI
		safe bool
	}{
		"allowed":                       {evictionAPI{}, true},
		"the guard fails":               {evictionAPI{denial: byGuard}, false},
		"the PDB denies":                {evictionAPI{denial: byPDB}, false},
		"the guard bypasses the PDB":    {evictionAPI{denial: byPDB, overridden: true}, true},
		"no guard bypasses the PDB":     {evictionAPI{denial: byPDB, overridden: true, guardOff: true}, false},
		"the guard fails, overridden":   {evictionAPI{denial: byGuard, overridden: true}, false},
		"KubeVirt would migrate the VM": {evictionAPI{denial: byKubeVirt}, true},
	} {
		d := c.api.check(t)
		require.Equal(t, c.safe, d.Safe, name)
		if !c.safe {
			require.Equal(t, []string{"a dry-run eviction of cp1/prod-0 failed: " + c.api.denial}, d.Blockers, name)
		}
	}
}

func TestDrainCheckWorksWithoutThePermissionToEvict(t *testing.T) {
	d := evictionAPI{denial: "forbidden", forbidden: true}.check(t)
	require.True(t, d.Safe)
	require.Contains(t, d.Warnings, "no dry-run eviction was requested for cp1/prod-0: permission denied")
}
