package bmcaccess

import (
	"context"
	"errors"
	"fmt"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// ErrOtherVM means that the system is not the VM that was selected.
var ErrOtherVM = errors.New("the server has another VM of that name")

// Evidence is the part of a ComputerSystem that says which VM it is, and which server offers it. A copy of a VM keeps all
// but the UID, also its firmware UUID.
type Evidence struct {
	Oem oem.Object[oem.System]
}

// System is a pointer to an [Evidence], or to a struct that embeds one beside other properties of a ComputerSystem.
type System interface{ evidence() *Evidence }

func (e *Evidence) evidence() *Evidence { return e }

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

// ReadForChange is [Access.ReadSystem] for a system that a change is decided on. It also returns [ErrOldServer].
func (a *Access) ReadForChange(ctx context.Context, c *bmcclient.Client, into System) error {
	if err := a.ReadSystem(ctx, c, into); err != nil {
		return err
	}
	return into.evidence().CheckServerVersion()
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
