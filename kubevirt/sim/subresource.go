package sim

import (
	"net/http"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

// serveSubresource forwards a request to the simulated virt-api. Actions have no response body.
func (a *api) serveSubresource(w http.ResponseWriter, q *request) error {
	if q.isConsole() {
		return a.serveConsole(w, q)
	}
	body, err := readJSON(q)
	if err != nil {
		return err
	}
	code, response, err := a.virt.Call(q.http.Method, q.resource, q.subresource, q.key(), body)
	switch {
	case err != nil && q.subresource == "guestosinfo": // virt-api returns these errors as plain text
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return nil
	case err != nil:
		return err
	}
	if response == nil {
		w.WriteHeader(code)
		return nil
	}
	a.writeJSON(w, code, response)
	return nil
}

// isVersion reports whether this is the KubeVirt version request, which needs no permission.
func (q *request) isVersion() bool {
	return q.group == virt.SubresourceGroup && q.resource == "version"
}
