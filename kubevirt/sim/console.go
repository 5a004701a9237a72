package sim

import (
	"errors"
	"net/http"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

func (q *request) isConsole() bool {
	return q.http.Method == http.MethodGet && q.resource == resource.VirtualMachineInstances.Plural &&
		slices.Contains([]string{virt.Console, virt.VNC, virt.Screenshot}, q.subresource)
}

// serveConsole serves a VMI's serial console, VNC display or screenshot.
func (a *api) serveConsole(w http.ResponseWriter, q *request) error {
	if !a.users.isAllowed(q.attributes()) { // virt-api's own check covers vnc/screenshot, and denies with an empty 401
		w.WriteHeader(http.StatusUnauthorized)
		return nil
	}
	terminal, err := a.virt.Terminal(q.key(), q.subresource)
	switch {
	case err != nil && q.subresource == virt.Screenshot: // virt-api returns these errors as plain text
		http.Error(w, err.Error(), http.StatusInternalServerError)
	case err != nil:
		return err
	case q.subresource == virt.Console:
		terminal.ServeSerial(w, q.http)
	case q.subresource == virt.Screenshot:
		terminal.ServeScreenshot(w, q.http)
	case terminal.RefusesVNC(q.http): // virt-api wraps the 503 of virt-handler
		return apierrors.NewInternalError(errors.New("Active VNC connection. Request denied.")) //nolint:staticcheck // virt-handler's text
	default:
		terminal.ServeVNC(w, q.http)
	}
	return nil
}

func (q *request) isPodLog() bool {
	return q.verb == "get" && q.typ == resource.Pods && q.subresource == "log"
}

// servePodLog serves the log of a guest's serial console.
func (a *api) servePodLog(w http.ResponseWriter, q *request) error {
	log, err := a.virt.ConsoleLog(q.key(), q.query.Get("container"))
	if err != nil {
		return err
	}
	log.Serve(w, q.http, a.virt.Clock.Now())
	return nil
}
