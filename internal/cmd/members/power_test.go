package members

import (
	"context"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/testwait"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// output returns what run prints, followed by its error.
func (s *testEnv) output(ctx context.Context, t *testing.T, run func(context.Context, *ControlPlane, *strings.Builder) error) string {
	t.Helper()
	p, err := s.read(t)
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(ctx, testwait.Timeout)
	defer cancel()
	var out strings.Builder
	if err := run(ctx, p, &out); err != nil {
		out.WriteString("error: " + err.Error())
	}
	t.Log(out.String())
	return out.String()
}

func (s *testEnv) power(t *testing.T, resetType redfish.ResetType) string {
	t.Helper()
	return s.output(t.Context(), t, func(ctx context.Context, p *ControlPlane, out *strings.Builder) error {
		return p.Power(ctx, out, s.BMCOptions, resetType)
	})
}

func (s *testEnv) eject(t *testing.T, force bool) string {
	t.Helper()
	return s.output(t.Context(), t, func(ctx context.Context, p *ControlPlane, out *strings.Builder) error {
		return p.Eject(ctx, out, s.BMCOptions, force)
	})
}

func (s *testEnv) powerStatus(t *testing.T) string {
	t.Helper()
	return s.output(t.Context(), t, func(ctx context.Context, p *ControlPlane, out *strings.Builder) error {
		report, err := p.ReadPower(ctx, s.BMCOptions)
		require.NoError(t, err)
		return report.WriteText(out)
	})
}

func TestPowerDoesNotStopAMemberThatWouldLoseADisk(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.addRootClaim(1, `{"v":1,"state":"Installed"}`)
	s.others[0].SetFinalizers([]string{"kubernetes.io/pvc-protection"})
	s.others[0].SetDeletionTimestamp(new(metav1.Now()))
	for _, resetType := range []redfish.ResetType{redfish.ResetForceOff, redfish.ResetGracefulRestart} {
		require.Contains(t, s.power(t, resetType), "prod-1: failed: its PersistentVolumeClaim prod-1-root is being deleted")
	}
	require.Zero(t, s.writes.Load())
}

func TestPowerReturnsOnceTheStateIsReached(t *testing.T) {
	s := newTestEnv(t, passThrough)
	vmi := func() (vmi kubevirtv1.VirtualMachineInstance, err error) {
		err = s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.vms[1]), &vmi)
		return vmi, err
	}
	require.Equal(t, 3, strings.Count(s.power(t, redfish.ResetOn), ": On\n"))
	first, err := vmi()
	require.NoError(t, err)
	require.Equal(t, kubevirtv1.Running, first.Status.Phase)

	time.Sleep(time.Second) // LastResetTime has whole seconds, and simulated guests restart at once
	s.Members = []string{"prod-1"}
	require.Regexp(t, "prod-1: On\n$", s.power(t, redfish.ResetForceRestart))
	second, err := vmi()
	require.NoError(t, err)
	require.NotEqual(t, first.UID, second.UID)
	require.Equal(t, kubevirtv1.Running, second.Status.Phase)

	require.Regexp(t, "prod-1: Off\n$", s.power(t, redfish.ResetForceOff))
	last, err := vmi()
	require.True(t, apierrors.IsNotFound(err) || last.IsFinal())
	s.Members = nil
	require.Equal(t, "MEMBER   POWER   IMAGE\nprod-0   On      -\nprod-1   Off     -\nprod-2   On      -\n", s.powerStatus(t))
}

func TestRestartDoesNotTakeTheOldGuestForTheNewOne(t *testing.T) {
	var ignore atomic.Bool
	s := newTestEnv(t, func(r *http.Request) int {
		if r.Method == http.MethodPost && ignore.Load() {
			return http.StatusNoContent
		}
		return 0
	})
	s.Members = []string{"prod-0"}
	require.Regexp(t, "prod-0: On\n$", s.power(t, redfish.ResetOn))
	ignore.Store(true)
	require.Contains(t, s.output(t.Context(), t, func(ctx context.Context, p *ControlPlane, out *strings.Builder) error {
		ctx, cancel := context.WithCancel(ctx)
		defer cancel()
		return p.Power(ctx, cancelOn{"waiting; On", out, cancel}, s.BMCOptions, redfish.ResetForceRestart)
	}), "the BMC has accepted the reset")
}

// cancelOn cancels a command when it prints text.
type cancelOn struct {
	text   string
	out    *strings.Builder
	cancel func()
}

func (c cancelOn) Write(line []byte) (int, error) {
	if strings.Contains(string(line), c.text) {
		c.cancel()
	}
	return c.out.Write(line)
}

func TestPowerChangesNothingUnlessAllMembersAnswer(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.secrets[2].Data["password"] = []byte("another one")
	require.Regexp(t, "prod-2: failed: .*401.*\nerror: nothing was changed; checks failed for prod-2$", s.power(t, redfish.ResetOn))
	require.Zero(t, s.writes.Load())
}

func TestEjectSparesAMemberThatMayBeInstalling(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.Members = []string{"prod-0", "prod-1"}
	require.NotContains(t, s.boot(t.Context(), t), "error")
	s.plane.Status.Members[0].Installed, s.Members = true, nil
	require.Regexp(t, "^prod-1: failed: not installed yet.*\nerror: nothing was changed; checks failed for prod-1$", s.eject(t, false))
	require.Equal(t, 2, strings.Count(s.powerStatus(t), s.ISO))

	out := s.eject(t, true)
	require.ElementsMatch(t, []string{"prod-0: ejected", "prod-1: ejected", "prod-2: no image is inserted", ""}, strings.Split(out, "\n"))
	require.NotContains(t, s.powerStatus(t), s.ISO)
}
