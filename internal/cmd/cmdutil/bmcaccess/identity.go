package bmcaccess

import (
	"context"
	"errors"
	"fmt"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
)

var (
	// ErrOtherVM means that the system is not the VM that was selected.
	ErrOtherVM = errors.New("the server has another VM of that name")
	// ErrNoUID means that a server of an earlier release may be that of another cluster.
	ErrNoUID = errors.New("the server does not give the VM's UID")
)

// identity is the part of a ComputerSystem that says which VM it is. A copy of a VM keeps all else, also its firmware UUID.
type identity struct {
	Oem struct {
		KubeVirt struct {
			client.ObjectKey
			// UID is empty up to release 52769e8.
			UID types.UID
		}
	}
}

// compare fails if the system is known to be another VM.
func (a *Access) compare(system identity) error {
	vm := system.Oem.KubeVirt
	// An earlier release also takes a bare name for an ID, and another VM may have the name NAMESPACE.NAME.
	if vm.Name != "" && vm.ObjectKey != client.ObjectKeyFromObject(a.target.VM) {
		return a.notExposed()
	}
	if vm.UID != "" && vm.UID != a.target.VM.UID {
		return fmt.Errorf("%w: %s serves another cluster, or the VM has just been recreated", ErrOtherVM, a.Address.Service)
	}
	a.matched.Store(true)
	return nil
}

// Verify fails unless the system is known to be the selected VM. The client of [Access.NewClient] calls it before each
// change.
func (a *Access) Verify(ctx context.Context, c *bmc.Client) error {
	var system identity
	if err := a.ReadSystem(ctx, c, &system); err != nil || system.Oem.KubeVirt.UID != "" {
		return err
	}
	if a.cluster == nil { // the VM was selected on this very server
		return nil
	}
	// A name is enough if the server is this cluster's, and the name still belongs to the VM.
	if err := a.verifyCluster(ctx, c); err != nil {
		return err
	}
	var current kubevirtv1.VirtualMachine
	if err := a.cluster.Get(ctx, client.ObjectKeyFromObject(a.target.VM), &current); err != nil {
		return err
	}
	system.Oem.KubeVirt.UID = current.UID
	return a.compare(system)
}

// verifyCluster takes neither the installation's external address nor its certificate as evidence, because a restore
// copies both.
func (a *Access) verifyCluster(ctx context.Context, c *bmc.Client) error {
	if a.route.forwarded {
		return nil
	}
	var namespace corev1.Namespace
	err := a.cluster.Get(ctx, client.ObjectKey{Name: metav1.NamespaceSystem}, &namespace)
	isHidden := apierrors.IsForbidden(err) || apierrors.IsNotFound(err)
	switch {
	case isHidden && a.isNamedByUser: // a tenant has no other way to such a server
		return nil
	case isHidden:
		return fmt.Errorf("%w; upgrade it, or confirm that it serves this cluster with --bmc-url %s", ErrNoUID, a.Address.Service)
	case err != nil:
		return err
	}
	var root struct{ UUID string }
	if err := c.Get(ctx, bmc.ServiceRoot, &root); err != nil {
		return err
	}
	if root.UUID != bmc.ServiceUUID(string(namespace.UID)) {
		return fmt.Errorf("%w, and its UUID is not this cluster's; upgrade it, or give the right one with --bmc-url", ErrNoUID)
	}
	return nil
}

// VerifyAddress is [Access.Verify] for an address that other clients will use. c is a client of that address.
func VerifyAddress(ctx context.Context, cluster client.Reader, t Target, address bmc.Address, c *bmc.Client) error {
	a := Access{Address: address, target: t, cluster: cluster, matched: new(atomic.Bool)}
	return a.Verify(ctx, c)
}
