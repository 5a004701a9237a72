package virt

import (
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest/console"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// The VMI subresources that show the guest's terminal.
const (
	Console    = "console"
	VNC        = "vnc"
	Screenshot = "vnc/screenshot"
)

var errVMINotRunning = apierrors.NewBadRequest("VMI is not running")

// Terminal returns a VMI's terminal for a subresource, or the error of virt-api (pkg/virt-api/rest/console.go, vnc.go).
func (v *Virt) Terminal(key store.Key, subresource string) (*console.Terminal, error) {
	req := &request{virt: v, key: key}
	if err := req.load(resource.VirtualMachineInstances.Plural); err != nil {
		return nil, err
	}
	devices := req.vmi.Spec.Domain.Devices
	switch serial := subresource == Console; {
	case serial && !ptr.Deref(devices.AutoattachSerialConsole, true):
		return nil, apierrors.NewBadRequest("No serial consoles are present.")
	case !serial && !ptr.Deref(devices.AutoattachGraphicsDevice, true):
		return nil, apierrors.NewBadRequest("No graphics devices are present.")
	case serial && isFailed(req):
		return nil, req.conflict("virtualmachineinstance", "VMI is in failed status")
	case isNotRunning(req):
		return nil, errVMINotRunning
	case v.isNodeDown(req.vmi.Status.NodeName):
		return nil, apierrors.NewInternalError(errors.New("virt-handler does not respond"))
	}
	v.domains.mu.Lock()
	defer v.domains.mu.Unlock()
	dom := v.domains.byUID[req.vmi.UID]
	if dom == nil || dom.guest == nil {
		return nil, errVMINotRunning
	}
	dom.updateTerminal(v.Clock.Now())
	return &dom.terminal, nil
}

func (dom *domain) updateTerminal(now time.Time) {
	dom.terminal.Update(dom.guest.ReadConsole(now), dom.guest.Responsive(now))
	dom.log.Append(now, dom.guest.ReadSerialLog(now))
}
