package bmcaccess

import (
	"context"
	"errors"
	"fmt"
	"net/url"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

var (
	// ErrOtherVM means that the system is not the VM that was selected.
	ErrOtherVM = errors.New("the server has another VM of that name")
	// ErrReadOnly means that the server does not publish what the checks of a change need.
	ErrReadOnly = errors.New("no change is sent to this server")
)

// Evidence is the part of a ComputerSystem that says which VM it is, and what a change would do. A copy of a VM keeps all
// but the UID, also its firmware UUID.
type Evidence struct {
	Oem oem.Object[oem.System]
}

// System is a pointer to an [Evidence], or to a struct that embeds one beside other properties of a ComputerSystem.
type System interface{ evidence() *Evidence }

func (e *Evidence) evidence() *Evidence { return e }

// checkComplete is the one home of the rule that nothing is changed through a server that does not publish risks. A
// missing list is not an empty one, and no consent can cover risks that are unknown.
func (e *Evidence) checkComplete() error {
	var missing string
	switch vm := &e.Oem.KubeVirt; {
	case vm.Risks == nil:
		missing = "the risks of a change"
	case vm.UID == "":
		missing = "the VM's UID"
	case vm.Activities == nil:
		missing = "the changes that are under way"
	default:
		return nil
	}
	return fmt.Errorf("%w, because it does not publish %s; upgrade it to the version of this command", ErrReadOnly, missing)
}

// compare fails if the system is known to be another VM.
func (a *Access) compare(system *Evidence) error {
	vm := system.Oem.KubeVirt
	// A server may take the ID for a bare name, and another VM may have the name NAMESPACE.NAME.
	hasOtherName := vm.Namespace != a.target.VM.Namespace || vm.Name != a.target.VM.Name
	if vm.Name != "" && hasOtherName {
		return a.notExposed()
	}
	if vm.UID != "" && types.UID(vm.UID) != a.target.VM.UID {
		return fmt.Errorf("%w: %s serves another cluster, or the VM has just been recreated", ErrOtherVM, a.Address.Service)
	}
	a.outcomes.hasMatch.Store(true)
	return nil
}

// ReadForChange is [Access.ReadSystem] for a system that a change is decided on. It returns [ErrReadOnly] unless that is
// known to be the selected VM, and has its risks.
func (a *Access) ReadForChange(ctx context.Context, c *bmcclient.Client, into System) error {
	if err := a.ReadSystem(ctx, c, into); err != nil {
		return err
	}
	return into.evidence().checkComplete()
}

// Verify fails if [Access.ReadForChange] does. The client of [Access.Client] calls it before each change.
func (a *Access) Verify(ctx context.Context, c *bmcclient.Client) error {
	return a.ReadForChange(ctx, c, &Evidence{})
}

// VerifyAddress is [Access.Verify] for an address that other clients will use. c is a client of that address.
func VerifyAddress(ctx context.Context, t Target, address bmc.Address, c *bmcclient.Client) error {
	a := Access{Address: address, target: t, outcomes: new(outcomes)}
	return a.Verify(ctx, c)
}

// VerifyServer is [Access.Verify] when no VM is selected. It judges the server by its first system, if it shows any.
func VerifyServer(ctx context.Context, c *bmcclient.Client) error {
	var page struct{ Members []Evidence }
	if err := c.GetExpanded(ctx, bmc.ServiceRoot+"Systems", 1, url.Values{"$top": {"1"}}, &page); err != nil {
		return err
	}
	if len(page.Members) == 0 || page.Members[0].Oem.KubeVirt.Name == "" { // it may be deleted during the expansion
		return nil
	}
	return page.Members[0].checkComplete()
}
