package vcp

import (
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

var confirmCommand = regexp.MustCompile(`kubectl annotate vcp -n cp1 prod --overwrite kubevirt-redfish.io/confirm=(\S+)`)

// requireHeld returns the token that the Progressing condition and a Warning event ask for.
func (s *testEnv) requireHeld(reason, detail string) string {
	s.Helper()
	require.Empty(s, s.evicted)
	message := s.requireCondition(v1alpha1.Progressing, "True", reason)
	require.Contains(s, message, detail)
	require.Contains(s, s.warnings(), message)
	require.Regexp(s, confirmCommand, message)
	return confirmCommand.FindStringSubmatch(message)[1]
}

func renameNetwork(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Networks[0].Name = "vlan20" }

func TestIdentityChangeWaitsForItsOwnConfirmation(t *testing.T) {
	s := newTestEnv(t)
	s.changeSpec(renameNetwork)
	require.Empty(t, s.updated())
	first := s.requireHeld("ConfirmationRequired", "prod-0, prod-1, prod-2: network machines is removed")

	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) { spec.Firmware = v1alpha1.FirmwareBIOS })
	s.annotate(markers.Confirm, first)
	require.Empty(t, s.updated())
	s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", `changes from "UEFI" to "BIOS"`))
	for _, member := range []string{"prod-0", "prod-1", "prod-2"} {
		require.Equal(t, member, s.evicted)
		s.restart(member)
	}
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")
}

func TestStoppedMembersNeedConfirmationOnlyIfTheyMayHoldData(t *testing.T) {
	for name, c := range map[string]struct {
		edit func(*quorum.Objects)
		held bool
	}{
		"never started": {func(*quorum.Objects) {}, false},
		"installed": {func(o *quorum.Objects) {
			o.Plane.Status.Members[1].Installed = true
		}, true},
		"has run":                   {func(o *quorum.Objects) { o.VMs[1].Status.ObservedGeneration = 1 }, true},
		"control plane was renewed": {func(o *quorum.Objects) { o.Plane.CreationTimestamp = metav1.NewTime(fixture.Started.Add(time.Minute)) }, true},
	} {
		t.Run(name, func(t *testing.T) {
			s := newTestEnv(t, func(o *quorum.Objects) {
				o.Plane.Status.Members = []v1alpha1.MemberStatus{{Name: "prod-0"}, {Name: "prod-1"}, {Name: "prod-2"}} // of a release without records
				for i := range o.VMs {
					o.VMs[i].Spec.RunStrategy = new(kubevirtv1.RunStrategyHalted)
				}
				o.VMIs, o.Launchers = nil, nil
				c.edit(o)
			})
			s.changeSpec(renameNetwork)
			if c.held {
				require.Empty(t, s.updated())
				s.requireHeld("ConfirmationRequired", "prod-1")
			} else {
				require.Len(t, s.updated(), 3)
			}
		})
	}
}

func withAddresses(o *quorum.Objects) {
	for i, address := range []string{"192.0.2.10", "192.0.2.11", "192.0.2.12"} {
		o.VMIs[i].Status.Interfaces = []kubevirtv1.VirtualMachineInstanceNetworkInterface{{Name: "machines", IPs: []string{address, "fe80::1"}}}
	}
}

func TestRolloutStopsWhenAMemberReturnsWithoutItsAddresses(t *testing.T) {
	s := newTestEnv(t, withAddresses)
	s.changeSpec(func(spec *v1alpha1.VirtualizedControlPlaneSpec) {
		spec.Networks[0].NetworkAttachmentDefinition = "other"
	})
	s.annotate(markers.Confirm, s.requireHeld("ConfirmationRequired", "attachment"))
	s.restart("prod-0", "fe80::1")
	require.Equal(t, []string{"prod-0"}, s.updated())
	s.reconciler.caches.Clear()
	s.settle()
	s.annotate(markers.Confirm, s.requireHeld("AddressesLost", "prod-0 had 192.0.2.10 and now has none"))
	require.Equal(t, "prod-1", s.evicted, "the change of the attachment stays confirmed")

	s.restart("prod-1", "192.0.2.100", "192.0.2.11")
	require.Equal(t, "prod-2", s.evicted)
	s.restart("prod-2", "198.51.100.7")
	s.annotate(markers.Confirm, s.requireHeld("AddressesLost", "prod-2 had 192.0.2.12 and now has 198.51.100.7"))
	s.requireCondition(v1alpha1.Progressing, "False", "UpToDate")
}

func TestCorrectedSpecGoesFirstToTheMemberThatLostItsAddresses(t *testing.T) {
	s := newTestEnv(t, withAddresses)
	s.changeSpec(moreCPUs)
	s.restart("prod-0", "192.0.2.10")
	s.restart("prod-1")
	s.requireHeld("AddressesLost", "prod-1")
	s.changeSpec(moreCPUs)
	require.Equal(t, "prod-1", s.evicted)
	s.restart("prod-1", "192.0.2.11")
	require.Equal(t, "prod-0", s.evicted)
}

func TestAddressesMayChangeOutsideARolloutAndOnThePodNetwork(t *testing.T) {
	s := newTestEnv(t, withAddresses)
	s.restart("prod-2", "198.51.100.7")
	s.changeSpec(moreCPUs)
	require.Equal(t, "prod-0", s.evicted)

	s = newTestEnv(t, withAddresses, func(o *quorum.Objects) {
		o.VMIs[0].Spec.Networks[0].NetworkSource = kubevirtv1.NetworkSource{Pod: &kubevirtv1.PodNetwork{}}
	})
	s.changeSpec(moreCPUs)
	s.restart("prod-0", "198.51.100.7")
	require.Equal(t, "prod-1", s.evicted)
}
