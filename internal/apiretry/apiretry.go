// Package apiretry repeats Kubernetes API calls. Use it instead of client-go's package retry, which reports success
// when a first attempt ends with a context error. It imports no other package of the project.
package apiretry

import (
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/util/wait"
	"k8s.io/client-go/util/retry" //nolint:depguard // this is the wrapper
)

// OnError repeats attempt while its error is retriable and backoff has steps left. It returns the last attempt's error.
func OnError(backoff wait.Backoff, retriable func(error) bool, attempt func() error) (err error) {
	_ = retry.OnError(backoff, retriable, func() error {
		err = attempt()
		return err
	})
	return err
}

// OnConflict is [OnError] for conflicts, with four attempts within about 300 ms.
func OnConflict(attempt func() error) error {
	return OnError(retry.DefaultBackoff, apierrors.IsConflict, attempt)
}
