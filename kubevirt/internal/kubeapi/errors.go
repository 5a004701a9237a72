package kubeapi

import (
	"errors"
	"net"
	"net/http"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const unknownOutcomeReason = "The Kubernetes API server failed or did not respond, so it is not known whether the change was applied. Read the resource before you retry the request."

// WriteFailureReason returns the reason to give a client for a failed write: definiteReason if the write was certainly
// not applied, and otherwise a warning that the outcome is unknown.
func WriteFailureReason(err error, definiteReason string) string {
	if isDefiniteFailure(err) {
		return definiteReason
	}
	return unknownOutcomeReason
}

// isDefiniteFailure reports whether the API server rejected the write or never received it. After a timeout, a lost
// response or a server error, the write may have been applied.
func isDefiniteFailure(err error) bool {
	var status apierrors.APIStatus
	if errors.As(err, &status) {
		return status.Status().Code < http.StatusInternalServerError
	}
	var opErr *net.OpError
	return errors.As(err, &opErr) && opErr.Op == "dial"
}

// ReadFailedReason is the reason for clients when a request needs the VM's current state and cannot get it.
const ReadFailedReason = "Could not read the VM's state from the Kubernetes API server. Retry the request."

// IsConflict reports whether a write failed because the object has changed. Besides 409, that covers a failed JSON
// patch test (422 from the API server, 500 from virt-api) and a state change request in progress.
func IsConflict(err error) bool {
	return apierrors.IsConflict(err) || strings.Contains(err.Error(), "already underway") || IsFailedPrecondition(err)
}

// IsFailedPrecondition reports whether a test of a JSON patch failed.
func IsFailedPrecondition(err error) bool {
	return strings.Contains(err.Error(), "the server rejected our request due to an error in our request")
}

// StatusMessage returns the API server's message. Unlike err.Error(), it names only the VM's objects and fields.
func StatusMessage(err error) string {
	var status apierrors.APIStatus
	if errors.As(err, &status) {
		return status.Status().Message
	}
	return "no reason given"
}

// Unavailable returns an error that the client should retry. The cause, which may be nil, is only logged.
func Unavailable(reason string, cause error) error {
	return &redfish.Refusal{Kind: redfish.ErrUnavailable, Reason: reason, Err: cause}
}

// Rejected returns a conflict for the client that quotes the API server's message.
func Rejected(reason string, cause error) error {
	return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: reason + ": " + StatusMessage(cause), Err: cause}
}
