package managed

import (
	"errors"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// ErrStale means that a live read has contradicted the cache.
var ErrStale = errors.New("cached object is stale")

// IsConflict reports whether a write failed its precondition. The watch will deliver the new state. A joined error
// is a conflict only if all its parts are, because callers do not report conflicts.
func IsConflict(err error) bool { return err != nil && FirstFailure(err) == nil }

// FirstFailure returns the first part of err that is no conflict, or nil.
func FirstFailure(err error) error {
	for _, failure := range Split(err) {
		if !errors.Is(failure, ErrStale) && !apierrors.IsConflict(failure) {
			return failure
		}
	}
	return nil
}

// Failure is an error that has its own reason in the Provisioned condition.
type Failure struct{ Reason, Message string }

func (f Failure) Error() string { return f.Message }

// Fail returns a [Failure].
func Fail(reason, message string) error { return Failure{Reason: reason, Message: message} }

// NameTaken returns the [Failure] for a foreign object that has the name of one of ours.
func NameTaken(kind, name string) error {
	return Fail(v1alpha1.ReasonNameTaken, kind+" "+name+" already exists and does not belong to this control plane")
}

// NeedsUser reports whether a single failure is reported in the status only, because no retry can fix it.
func NeedsUser(failure error) bool {
	_, is := errors.AsType[Failure](failure)
	return is
}

// Split undoes [errors.Join], in order. It does not look inside a wrapped error, so wrap errors before joining them.
func Split(err error) (failures []error) {
	if err == nil {
		return nil
	}
	joined, ok := err.(interface{ Unwrap() []error })
	if !ok || len(joined.Unwrap()) == 0 {
		return []error{err}
	}
	for _, part := range joined.Unwrap() {
		failures = append(failures, Split(part)...)
	}
	return failures
}
