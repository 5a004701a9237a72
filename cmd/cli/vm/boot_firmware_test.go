package vm

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestBootWarnsFirstIfEFIBootEntriesWouldBeLost(t *testing.T) {
	s := newTestEnv(t, passThrough)
	for name, tc := range map[string]struct {
		bootloader string
		warns      bool
	}{
		"plain-uefi":       {bootloader: `{"efi":{"secureBoot":false}}`, warns: true},
		"plain-persistent": {bootloader: `{"efi":{"secureBoot":false,"persistent":true}}`},
		"plain-bios":       {bootloader: `{"bios":{}}`},
	} {
		t.Run(name, func(t *testing.T) {
			// The same patch exposes the VM, so the server never shows the earlier firmware.
			s.addPlainVM(t, name, nil)
			patch := fmt.Appendf(nil, `[{"op":"add","path":"/metadata/labels","value":{"redfish-enabled":"true"}},
				{"op":"add","path":"/spec/template/spec/domain/firmware/bootloader","value":%s}]`, tc.bootloader)
			vm := &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "default", Name: name}}
			require.NoError(t, s.cluster.Patch(t.Context(), vm, client.RawPatch(types.JSONPatchType, patch)))
			s.runUntilSuccess(t, "power status vm/"+name)

			before, after, _ := strings.Cut(s.boot(t, "vm/"+name), "inserting the ISO")
			require.Equal(t, tc.warns, strings.Contains(before, "efi.persistent"))
			require.Contains(t, after, ": started")
		})
	}
}

func TestBootClaimsNothingThatTheLogHasNotShown(t *testing.T) {
	firmwareTimeout = poll.Timeout // so the test cannot be parallel
	t.Cleanup(func() { firmwareTimeout = 0 })
	const unconfirmed = "started, but the boot from the ISO could not be confirmed"
	require.Regexp(t, unconfirmed+".*\n$", newTestEnvOn(t, "", passThrough, noLogs).boot(t, "vm/prod-0"))

	s := newTestEnvOn(t, "", passThrough)
	require.Contains(t, s.boot(t, "vm/prod-0 --disk-first"), "started with the image")
}
