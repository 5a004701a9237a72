package vm

import (
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func TestPowerReturnsOnceTheStateIsReached(t *testing.T) {
	s := newTestEnv(t, passThrough)
	vmi := func() (vmi kubevirtv1.VirtualMachineInstance, err error) {
		err = s.cluster.Get(t.Context(), client.ObjectKeyFromObject(s.VMs[1]), &vmi)
		return vmi, err
	}
	require.Equal(t, 3, strings.Count(s.run(t, "power on prod"), ": On\n"))
	first, err := vmi()
	require.NoError(t, err)
	require.Equal(t, kubevirtv1.Running, first.Status.Phase)

	require.Regexp(t, "prod-1: On\n$", s.run(t, "power restart prod --member prod-1 --force"))
	second, err := vmi()
	require.NoError(t, err)
	require.NotEqual(t, first.UID, second.UID)
	require.Equal(t, kubevirtv1.Running, second.Status.Phase)

	require.Regexp(t, "prod-1: Off\n$", s.run(t, "power off prod --member prod-1 --force"))
	last, err := vmi()
	require.True(t, apierrors.IsNotFound(err) || last.IsFinal())
	require.Equal(t, "MEMBER   POWER   MEDIA\nprod-0   On      -\nprod-1   Off     -\nprod-2   On      -\n", s.run(t, "power status prod"))
}

func TestRestartDoesNotTakeTheOldGuestForTheNewOne(t *testing.T) {
	var ignore atomic.Bool
	s := newTestEnv(t, respondIf(http.StatusNoContent, func(r *http.Request) bool { return r.Method == http.MethodPost && ignore.Load() }))
	require.Regexp(t, "prod-0: On\n$", s.run(t, "power on vm/prod-0"))
	ignore.Store(true)
	out := s.runUntil(t.Context(), t, "power restart prod --member prod-0 --force", "waiting; the power state is On")
	require.Contains(t, out, "the BMC has accepted the reset")
	require.Regexp(t, `prod-0: failed: .*\(last progress: waiting; the power state is On`, out, "among many VMs, that line is far up")
}

func TestPowerChangesNothingUnlessAllMembersAnswer(t *testing.T) {
	s := newTestEnv(t, passThrough)
	s.Secrets[2].Data["password"] = []byte("another one")
	require.Regexp(t, "prod-2: failed: .*401.*\nerror: nothing was changed; checks failed for prod-2$", s.run(t, "power on prod"))
	require.Zero(t, s.writes.Load())
}

func TestEjectSparesAMemberThatMayBeInstalling(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.NotContains(t, s.boot(t, "prod --member prod-0,prod-1"), "error")
	require.NotContains(t, s.run(t, "power off vm/prod-0 --force"), "error")
	require.Regexp(t, "^.*: --member prod-0,prod-2\nprod-1: failed: An installer may still need the ISO.*\nerror: nothing was changed; checks failed for prod-1$", s.run(t, "eject prod"))
	require.Contains(t, s.run(t, "eject vm/prod-1"), "use --accept-risk InstallerNeedsImage.")
	require.Equal(t, 2, strings.Count(s.run(t, "power status prod"), s.iso))

	out := s.run(t, "eject prod --accept-risk InstallerNeedsImage")
	const accepted = "prod-1: warning: An installer may still need the ISO."
	require.ElementsMatch(t, []string{accepted, "prod-0: ejected", "prod-1: ejected", "prod-2: no ISO is inserted", ""}, strings.Split(out, "\n"))
	require.NotContains(t, s.run(t, "power status prod"), s.iso)
}

func TestPowerStatusSaysWhenItsStateIsOnlyTheLastKnown(t *testing.T) {
	s := newTestEnv(t, passThrough)
	require.NotContains(t, s.run(t, "power on prod"), "error")
	s.simulator.Faults().Add(sim.Rule{Resource: "virtualmachineinstances", Status: http.StatusUnauthorized})
	s.simulator.Faults().DropWatches("virtualmachineinstances")
	const stale = "The Kubernetes API server is unreachable; this is the last known state."
	for i := range s.VMs {
		s.awaitSystem(t, s.VMs[i].Name, func(r computerSystem) bool { return strings.Contains(r.Status.Conditions.appendTo(""), stale) })
	}
	for line, names := range map[string]string{
		"power status prod": "prod-0, prod-1, prod-2", "power status -A": "default/prod-0, default/prod-1, default/prod-2",
	} {
		require.NotContains(t, s.run(t, line), stale, "scripts that read the table get only the table")
		require.Contains(t, s.stderr.String(), names+": Warning: "+stale)
		require.Regexp(t, `"severity": "Warning",\s+"message": "`+stale, s.run(t, line+" -o json"))
	}
}
