package snippets

import (
	"context"
	"fmt"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// findSharedMACs looks among the VMs that the user may list. Without workers it makes no request, because preflight checks
// the members' addresses.
func (s *snippet) findSharedMACs(ctx context.Context, c client.Reader) error {
	if len(s.Workers) == 0 || s.SecretsOnly {
		return nil
	}
	var vms kubevirtv1.VirtualMachineList
	err := c.List(ctx, &vms)
	if apierrors.IsForbidden(err) {
		err = c.List(ctx, &vms, client.InNamespace(s.Workers[0].VM.Namespace))
	}
	if err != nil {
		return fmt.Errorf("failed to list the VMs, to compare their MAC addresses: %w", err)
	}
	s.sharedMACs = vmpolicy.SharedMACs(vms.Items)
	return nil
}

func (s *snippet) macProblem(h *host) string {
	others := slices.DeleteFunc(slices.Clone(s.sharedMACs[h.BootMAC]), func(vm string) bool { return vm == h.VM.Namespace+"/"+h.VM.Name })
	if len(others) == 0 {
		return ""
	}
	return fmt.Sprintf("its MAC address %s is also that of %s; unless they are on separate networks, give it another", h.BootMAC, text.Join(others, ", ", 6))
}
