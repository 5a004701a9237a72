package kubevirt

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestSecureBootFollowsThePersistentEFIStore(t *testing.T) {
	t.Parallel()
	s := simulatedWith(t, sim.Options{Delays: quick()})
	b, _ := s.run(t)
	restartWith := func(efi string) {
		b.reset(t, redfish.ResetForceOff)
		b.becomes(t, isDown)
		b.patchVM(t, `{"spec":{"template":{"spec":{"domain":{"firmware":{"bootloader":{"efi":`+efi+`}}}}}}}`)
		b.reset(t, redfish.ResetOn)
		b.becomes(t, hasRun)
	}
	enable := func() error { return b.handleOf(t).Configure(t.Context(), redfish.Change{SecureBoot: new(true)}) }

	restartWith(`{"persistent":true,"secureBoot":false}`)
	require.ErrorIs(t, enable(), redfish.ErrConflict)
	require.ErrorContains(t, enable(), "persistent-state-for=node-0")
	poll.Until(t, func() bool { return strings.Contains(s.patched(), "efi-store") }, time.Minute, time.Millisecond)

	restartWith(`{"secureBoot":true}`) // as with kubectl
	description := b.handleOf(t).Describe()
	require.Equal(t, redfish.Firmware{UEFI: true, Version: "edk2"}, description.Firmware)
	require.Contains(t, fmt.Sprint(description.Status.Conditions), "persistent-state-for=node-0")

	b.reset(t, redfish.ResetForceOff)
	b.becomes(t, isDown)
	require.ErrorIs(t, enable(), redfish.ErrConflict)
	pvcs := b.core(t).CoreV1().PersistentVolumeClaims("cp1")
	stores, err := pvcs.List(t.Context(), metav1.ListOptions{LabelSelector: "persistent-state-for=node-0"})
	require.NoError(t, err)
	require.NoError(t, pvcs.Delete(t.Context(), stores.Items[0].Name, metav1.DeleteOptions{}))
	b.becomes(t, func(*model.Machine) bool { return b.handleOf(t).Describe().Firmware.SecureBoot })
	require.NoError(t, enable())
	b.reset(t, redfish.ResetOn)
	b.becomes(t, hasRun)
	require.True(t, b.handleOf(t).Describe().Firmware.SecureNow)
}
