package sim

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"strconv"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/clock"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/virt"
)

// api serves Kubernetes API requests from the store. Connection timers use the wall clock; the simulated clock drives
// only the objects.
type api struct {
	store     *store.Store
	virt      *virt.Virt
	schemas   schemas
	users     *users
	uploads   uploadTokens
	faults    *Faults
	wallClock clock.WithTicker
	log       *slog.Logger
}

func (a *api) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if r.URL.Path == uploadPath {
		a.serveUpload(w, r)
		return
	}
	if err := a.serve(w, r); err != nil {
		a.writeError(w, err)
	}
}

func (a *api) serve(w http.ResponseWriter, r *http.Request) error {
	user, err := a.users.authenticate(r)
	if err != nil {
		return err
	}
	if r.URL.Path == faultsPath {
		return a.serveFaults(w, r, user)
	}
	q, ok := parseRequest(r)
	if !ok {
		return a.serveDiscovery(w, r)
	}
	q.user = user
	w, err = a.faults.apply(w, q, a.wallClock)
	if err != nil {
		return err
	}
	if err := a.users.authorize(q); err != nil {
		return err
	}
	return a.dispatch(w, q)
}

func (a *api) dispatch(w http.ResponseWriter, q *request) error {
	switch {
	case q.group == virt.SubresourceGroup:
		return a.serveSubresource(w, q)
	case q.isPodLog():
		return a.servePodLog(w, q)
	case reviews[q.resource] != nil && q.verb == "create":
		return a.serveReview(w, q)
	case q.typ == nil && isCRDGroup(q.group):
		http.Error(w, "404 page not found", http.StatusNotFound) // the real CRD handler responds in plain text
		return nil
	case q.typ == nil:
		return notServed()
	case q.subresource != "" && (q.subresource != "status" || !q.typ.Status):
		return notServed()
	}
	handlers := map[string]func(http.ResponseWriter, *request) error{
		"get": a.get, "list": a.list, "watch": a.watch, "create": a.create, "update": a.update,
		"patch": a.patch, "delete": a.delete, "deletecollection": a.deleteCollection,
	}
	if err := checkOptions(q); err != nil {
		return err
	}
	h := handlers[q.verb]
	if h == nil {
		return apierrors.NewMethodNotSupported(q.typ.GroupResource(), q.verb)
	}
	return h(w, q)
}

func isCRDGroup(group string) bool {
	return slices.ContainsFunc(resource.All, func(t *resource.Type) bool { return t.Group == group && !t.Strategic })
}

func notServed() error {
	return &apierrors.StatusError{ErrStatus: metav1.Status{
		Status: metav1.StatusFailure, Code: http.StatusNotFound, Reason: metav1.StatusReasonNotFound,
		Message: "the server could not find the requested resource", Details: &metav1.StatusDetails{},
	}}
}

func (a *api) writeError(w http.ResponseWriter, err error) {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		a.log.Error("request failed", "err", err)
		status = apierrors.NewInternalError(err)
	}
	s := status.Status()
	s.TypeMeta = metav1.TypeMeta{APIVersion: "v1", Kind: "Status"}
	if d := s.Details; d != nil && d.RetryAfterSeconds > 0 {
		w.Header().Set("Retry-After", strconv.Itoa(int(d.RetryAfterSeconds)))
	}
	a.writeJSON(w, int(s.Code), &s)
}

func (a *api) writeJSON(w http.ResponseWriter, code int, v any) {
	b, err := json.Marshal(v)
	if err != nil {
		a.writeError(w, fmt.Errorf("failed to encode response: %w", err))
		return
	}
	a.writeBytes(w, code, b)
}

func (a *api) writeBytes(w http.ResponseWriter, code int, b []byte) {
	w.Header().Set("Content-Type", "application/json")
	w.Header().Set("Content-Length", strconv.Itoa(len(b)))
	w.WriteHeader(code)
	if _, err := w.Write(b); err != nil { //nolint:gosec // JSON that the client stored, not HTML
		a.log.Debug("failed to write response", "err", err)
	}
}
