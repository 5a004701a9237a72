package vcp

import (
	"errors"
	"slices"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

var errStale = errors.New("cached object is stale")

// isConflict reports whether a write failed its precondition. The watch will deliver the new state. A joined error
// is a conflict only if all its parts are, because callers do not report conflicts.
func isConflict(err error) bool {
	return err != nil && !slices.ContainsFunc(splitErrors(err), func(failure error) bool {
		return !errors.Is(failure, errStale) && !apierrors.IsConflict(failure)
	})
}

// provisionError has its own reason in the Provisioned condition.
type provisionError struct{ reason, message string }

func (e provisionError) Error() string { return e.message }

func nameTaken(kind, name string) error {
	return provisionError{v1alpha1.ReasonNameTaken, kind + " " + name + " already exists and does not belong to this control plane"}
}

// needsUser reports whether a single failure is reported in the status only, because no retry can fix it.
func needsUser(failure error) bool {
	_, is := errors.AsType[provisionError](failure)
	return is
}

// splitErrors undoes [errors.Join], in order. It does not look inside a wrapped error, so wrap errors before joining them.
func splitErrors(err error) (failures []error) {
	if err == nil {
		return nil
	}
	joined, ok := err.(interface{ Unwrap() []error })
	if !ok || len(joined.Unwrap()) == 0 {
		return []error{err}
	}
	for _, part := range joined.Unwrap() {
		failures = append(failures, splitErrors(part)...)
	}
	return failures
}
