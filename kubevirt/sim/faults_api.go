package sim

import (
	"fmt"
	"io"
	"net/http"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
)

// faultsPath is the fault injection endpoint. GET lists the active faults, POST adds one fault per line of the body,
// and DELETE removes all.
const faultsPath = "/faults"

func (a *api) serveFaults(w http.ResponseWriter, r *http.Request, user string) error {
	if user != DefaultUser {
		return apierrors.NewForbidden(noResource, "", fmt.Errorf("only %s may inject faults", DefaultUser))
	}
	switch r.Method {
	case http.MethodGet:
	case http.MethodPost:
		if err := a.injectFaults(r.Body); err != nil {
			return err
		}
	case http.MethodDelete:
		a.faults.Clear()
	default:
		return apierrors.NewMethodNotSupported(noResource, r.Method)
	}
	w.Header().Set("Content-Type", "text/plain")
	for _, rule := range a.faults.Rules() {
		_, _ = fmt.Fprintln(w, rule) // fails only if the client has disconnected
	}
	return nil
}

// injectFaults activates all faults, or none if one is invalid.
func (a *api) injectFaults(body io.Reader) error {
	b, err := io.ReadAll(http.MaxBytesReader(nil, io.NopCloser(body), maxBody))
	if err != nil {
		return apierrors.NewRequestEntityTooLargeError(err.Error())
	}
	var faults []func()
	for line := range strings.Lines(string(b)) {
		if line = strings.TrimSpace(line); line == "" {
			continue
		}
		activate, err := a.faults.parse(line)
		if err != nil {
			return apierrors.NewBadRequest(err.Error())
		}
		faults = append(faults, activate)
	}
	for _, activate := range faults {
		activate()
	}
	return nil
}
