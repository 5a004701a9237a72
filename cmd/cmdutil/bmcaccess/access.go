package bmcaccess

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"slices"
	"strings"

	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/parallel"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// ErrNotExposed means that the server does not show a VM to the login.
var ErrNotExposed = errors.New("the server does not expose it")

// Access is the way to one VM's BMC.
type Access struct {
	// Address works with [Access.Client]. Published is the BMC address for other clients.
	Address   bmc.Address
	Published string
	Login     Login

	route  route
	target Target
	// server is nil if the installation is unknown.
	server *server
	// outcomes are those of the finder.
	outcomes *outcomes
}

// Client returns a client on the connection that the finder's VMs share. It sends a change only after [Access.Verify],
// each time, because a VM can be recreated while a command waits or retries.
func (a *Access) Client() *bmcclient.Client {
	c := a.route.pool.Client(a.Login.Authorization)
	c.BeforeChange = a.Verify
	return c
}

// NewClient is [Access.Client] with connections of its own, as streams and WebSockets need.
func (a *Access) NewClient() *bmcclient.Client {
	c := bmcclient.NewClient(a.Address.Service, a.Login.Authorization, a.route.transport)
	c.BeforeChange = a.Verify
	return c
}

// Each is [parallel.Each] for VMs. The first one with a shared login goes alone, and its failure ends the work, so that a
// wrong password is sent only once.
func Each(all []*Access, work func(i int, a *Access) error) error {
	first := slices.IndexFunc(all, func(a *Access) bool { return a.Login.IsShared() })
	if first >= 0 {
		if err := work(first, all[first]); err != nil {
			return err
		}
	}
	return parallel.Each(all, func(i int, a *Access) error {
		if i == first {
			return nil
		}
		return work(i, a)
	})
}

// ReadSystem decodes the VM's ComputerSystem, or returns [ErrOtherVM]. If the VM is not exposed, the error says how to
// change that.
func (a *Access) ReadSystem(ctx context.Context, c *bmcclient.Client, into System) error {
	if err := c.Get(ctx, a.Address.Path(), into); err != nil {
		return a.explain(err)
	}
	return a.compare(into.evidence())
}

func (a *Access) explain(err error) error {
	refusal, ok := errors.AsType[*bmcclient.StatusError](err)
	if isHidden := ok && refusal.Status == http.StatusNotFound && refusal.MessageKey != ""; isHidden {
		return a.notExposed()
	}
	a.outcomes.hasFailure.Store(true)
	usesPlainVMsSecret := a.Login.origin == own && a.target.Plane == nil
	if usesPlainVMsSecret && bmcclient.HasStatus(err, http.StatusUnauthorized) {
		return fmt.Errorf("%w (a VM's own Secret works only if the server may read it and exposes the VM; %s)", err, a.exposureHint())
	}
	return err
}

func (a *Access) notExposed() error { return fmt.Errorf("%w; %s", ErrNotExposed, a.exposureHint()) }

// exposureHint assumes the chart's label if the configuration is unknown.
func (a *Access) exposureHint() string {
	vm := a.target.VM
	if a.target.Plane != nil {
		return "check that the login has access to the namespace " + vm.Namespace + ", and that the control plane has the condition " + v1alpha1.Provisioned
	}
	label := fmt.Sprintf("run: kubectl label vm %s -n %s ", vm.Name, vm.Namespace)
	hint := fmt.Sprintf("list %s in the chart's value namespaces, and %sredfish-enabled=true", vm.Namespace, label)
	if a.server == nil || a.server.config == nil {
		return "check that the login has access to it, " + hint
	}
	for _, chassis := range slices.Backward(a.server.config.AuthChassis()) { // the first one has the last word
		switch {
		case chassis.Namespace != vm.Namespace:
		case chassis.Selects(vm.Namespace, vm.Name, vm.Labels):
			return fmt.Sprintf("chassis %s selects it, so check that the login has access to it, and run: kubevirt-redfish doctor", chassis.Name)
		case chassis.Selects(vm.Namespace, vm.Name, chassis.Labels):
			hint = label + strings.ReplaceAll(labels.Set(chassis.Labels).String(), ",", " ")
		default:
			hint = fmt.Sprintf("add it to the vm_selector of chassis %s in the server's configuration", chassis.Name)
		}
	}
	return hint
}
