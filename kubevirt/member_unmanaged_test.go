package kubevirt

import (
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// unmanagedGuest describes a VMI that is Ready.
type unmanagedGuest struct {
	uptime       time.Duration
	probe, agent bool
}

// unmanagedMembers returns up to three members that have the reset protection Refuse, and no report.
func unmanagedMembers(guests ...unmanagedGuest) *quorum.Objects {
	o := fixture.ControlPlane("cp1")
	o.VMs = o.VMs[:len(guests)]
	o.VMIs = o.VMIs[:len(guests)]
	for i, g := range guests {
		vm := &o.VMs[i]
		vm.ResourceVersion = "1"
		vm.Annotations = map[string]string{markers.ResetProtection: "Refuse"}
		vm.Status.Created = true

		vmi := &o.VMIs[i]
		vmi.ResourceVersion = "1"
		vmi.CreationTimestamp = metav1.NewTime(time.Now().Add(-time.Hour)) // the time to schedule it does not count
		vmi.Spec.ReadinessProbe = nil
		vmi.Status.PhaseTransitionTimestamps = []kubevirtv1.VirtualMachineInstancePhaseTransitionTimestamp{
			{Phase: kubevirtv1.Running, PhaseTransitionTimestamp: metav1.NewTime(time.Now().Add(-g.uptime))},
		}
		vmi.Status.Conditions = []kubevirtv1.VirtualMachineInstanceCondition{{Type: "Ready", Status: corev1.ConditionTrue}}
		if g.probe {
			vmi.Spec.ReadinessProbe = vmpolicy.ReadinessProbe()
		}
		if g.agent {
			vmi.Status.Conditions = append(vmi.Status.Conditions, kubevirtv1.VirtualMachineInstanceCondition{Type: "AgentConnected", Status: corev1.ConditionTrue})
		}
	}
	return o
}

func TestUnmanagedMemberIsNotHealthyJustBecauseQEMURuns(t *testing.T) {
	t.Parallel()
	old := unmanagedGuest{uptime: 5 * time.Minute}
	young := unmanagedGuest{uptime: old.uptime - time.Second}
	for name, tc := range map[string]struct {
		guests  []unmanagedGuest // the first is reset
		healthy int
		quorum  oem.Quorum
		refused bool
	}{
		"all have had time to boot":       {[]unmanagedGuest{old, old, old}, 3, oem.QuorumHeld, false},
		"a peer may be booting":           {[]unmanagedGuest{old, young, old}, 2, oem.QuorumHeld, true},
		"a peer has passed its probe":     {[]unmanagedGuest{old, {probe: true}, old}, 3, oem.QuorumHeld, false},
		"a peer's agent has connected":    {[]unmanagedGuest{old, {agent: true}, old}, 3, oem.QuorumHeld, false},
		"fencing while a peer boots too":  {[]unmanagedGuest{young, young, old}, 1, oem.QuorumUnknown, false},
		"fencing one of two":              {[]unmanagedGuest{young, old}, 1, oem.QuorumUnknown, false},
		"fencing one of two that boot":    {[]unmanagedGuest{young, young}, 0, oem.QuorumUnknown, false},
		"fencing one of two that seem up": {[]unmanagedGuest{old, old}, 2, oem.QuorumHeld, false},
		"the survivor of two":             {[]unmanagedGuest{old, young}, 1, oem.QuorumUnknown, true},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				published, refused := askServer(t, unmanagedMembers(tc.guests...))
				require.Equal(t, tc.refused, refused)
				require.Equal(t, tc.healthy, published.HealthyMembers)
				require.Equal(t, tc.quorum, published.Quorum)
			})
		})
	}
}

func TestResponsesOfAllMembersChangeWhenOneHasHadTimeToBoot(t *testing.T) {
	t.Parallel()
	synctest.Test(t, func(t *testing.T) {
		b := newBackendWithMembers(t, unmanagedMembers(unmanagedGuest{}, unmanagedGuest{agent: true}, unmanagedGuest{agent: true}))
		go b.reconciler.run(t.Context())
		time.Sleep(5*time.Minute - time.Second)
		synctest.Wait()
		require.Equal(t, "Starting", b.systemNamed(t, "prod-0").Describe().KubeVirt.Member.Phase)
		versions := map[string]redfish.Version{}
		for i := range 3 {
			name := fmt.Sprint("prod-", i)
			versions[name] = b.systemNamed(t, name).Version()
		}

		time.Sleep(time.Second)
		synctest.Wait()
		for name, before := range versions {
			require.NotEqual(t, before, b.systemNamed(t, name).Version(), name)
			require.Equal(t, 3, b.systemNamed(t, name).Describe().KubeVirt.Member.HealthyMembers, name)
		}

		next, _ := toCached[model.WireVMI, *model.VMI](t, &unmanagedMembers(unmanagedGuest{}).VMIs[0])
		next.UID = "next"
		b.store.SetVMI(next.Key, next)
		require.Equal(t, 2, b.systemNamed(t, "prod-1").Describe().KubeVirt.Member.HealthyMembers, "the time begins anew with each VMI")
	})
}
