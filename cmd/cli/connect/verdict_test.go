package connect

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/problem"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// checkedCluster stands for the controller. From each time on, the VMs have its verdict.
type checkedCluster struct {
	client.Client
	objects  *quorum.Objects
	start    time.Time
	verdicts []timedVerdict
}

type timedVerdict struct {
	after time.Duration
	quorum.Verdict
}

func (c *checkedCluster) List(_ context.Context, list client.ObjectList, _ ...client.ListOption) error {
	for _, v := range c.verdicts {
		for i := 0; i < len(c.objects.VMs) && time.Since(c.start) >= v.after; i++ {
			v.Version, v.VMIUID, v.Since = quorum.VerdictVersion, c.objects.VMIs[i].UID, c.start.Add(v.after)
			c.objects.VMs[i].Annotations[markers.TargetHealth] = v.Encode()
		}
	}
	list.(*kubevirtv1.VirtualMachineList).Items = c.objects.VMs
	return nil
}

// awaitAfterSetUp runs the rest of connect with the default timeout, and returns the control plane as status would then see it.
func awaitAfterSetUp(t *testing.T, stabilization v1alpha1.Duration, verdicts ...timedVerdict) (*quorum.Group, string, error) {
	time.Sleep(time.Until(fixture.Started.Add(time.Hour)))
	o := fixture.ControlPlane("cp1")
	o.Plane.Spec.Health.Target, o.Plane.Spec.Health.Stabilization = &v1alpha1.Target{SecretName: "reader"}, stabilization
	p := &controlPlane{
		client: &checkedCluster{objects: o, start: time.Now(), verdicts: verdicts},
		key:    client.ObjectKeyFromObject(o.Plane), vcp: o.Plane, group: quorum.Observe(o, time.Now()), secret: &corev1.Secret{},
	}
	var out strings.Builder
	err := (&Options{Out: &out, Timeout: time.Minute}).awaitController(t.Context(), p)
	return quorum.Observe(o, time.Now()), out.String(), err
}

var (
	firstCheck = timedVerdict{0, quorum.Verdict{Inconclusive: true, Problem: problem.New(problem.TargetNotWatchedYet, "not yet", "")}}
	unanswered = quorum.Verdict{Unknown: true, Problem: problem.New(problem.TargetQueryFailed, "unreachable", "")}
)

func TestSoundControlPlaneIsHealthyWhenConnectEnds(t *testing.T) {
	for name, verdicts := range map[string][]timedVerdict{
		"kubeadm":                 {firstCheck, {after: 10 * time.Second}},
		"OpenShift's slow Lease":  {firstCheck, {after: 40 * time.Second}},
		"connected a second time": {{after: -time.Hour}},
	} {
		synctest.Test(t, func(t *testing.T) {
			g, output, err := awaitAfterSetUp(t, "1m", verdicts...)
			require.NoError(t, err, name)
			require.Equal(t, quorum.Healthy, g.State(), name)
			require.True(t, g.DisruptionAllowed(), name)
			require.NotContains(t, output, stillWaiting, name)
		})
	}
}

func TestConnectSaysSoIfDrainsStillWait(t *testing.T) {
	for name, c := range map[string]struct {
		stabilization v1alpha1.Duration
		verdicts      []timedVerdict
	}{
		"stabilization exceeds the timeout": {"10m", []timedVerdict{firstCheck, {after: 10 * time.Second}}},
		"no Lease is seen to change":        {"1m", []timedVerdict{firstCheck}},
		"a check fails in between": {"1m", []timedVerdict{
			firstCheck, {after: 10 * time.Second}, {65 * time.Second, unanswered}, {after: 75 * time.Second},
		}},
	} {
		synctest.Test(t, func(t *testing.T) {
			g, output, err := awaitAfterSetUp(t, c.stabilization, c.verdicts...)
			require.NoError(t, err, name)
			require.False(t, g.DisruptionAllowed(), name)
			require.Contains(t, output, stillWaiting, name)
		})
	}
}

func TestConnectFailsIfTheTargetClusterStopsAnswering(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, output, err := awaitAfterSetUp(t, "1m", firstCheck, timedVerdict{10 * time.Second, unanswered})
		require.ErrorContains(t, err, "unreachable")
		require.NotContains(t, output, "is connected")
	})
}
