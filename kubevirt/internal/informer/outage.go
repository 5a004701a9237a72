package informer

import (
	"context"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
)

// outage is the time and error of the first of a series of failed requests.
type outage struct {
	since time.Time
	err   error
}

// unreachableAfter is how long requests must fail before an outage is reported.
const unreachableAfter = 5 * time.Second

// handleResponse tracks permissions and outages. A denial or a missing CRD means that there is nothing to read.
func (inf *Informer) handleResponse(path string, err error, onDenied func()) {
	if permission := kubeapi.Permission("list and watch " + resourceOf(path)); err == nil {
		inf.Permissions.RecordAllowed(permission, kubeapi.NamespaceOf(path))
	} else if apierrors.IsForbidden(err) {
		inf.Permissions.RecordDenied(permission, kubeapi.NamespaceOf(path))
		onDenied()
		err = nil
	}
	if err != nil && apierrors.IsNotFound(err) { // the CRD is not installed
		onDenied()
	}
	inf.mu.Lock()
	defer inf.mu.Unlock()
	if err != nil && !inf.logged[path] && !errors.Is(err, context.Canceled) && !apierrors.IsResourceExpired(err) && !apierrors.IsGone(err) {
		inf.Logger.Warn("failed to list or watch; retrying", "resource", resourceOf(path), "namespace", kubeapi.NamespaceOf(path), "err", err)
	}
	inf.logged[path] = err != nil
	if !isUnavailable(err) {
		delete(inf.failing, path)
	} else if _, failing := inf.failing[path]; !failing {
		inf.failing[path] = outage{inf.Now(), err}
	}
	inf.reportOutage()
}

// errWatchDown is the cause of an outage while the request that reopens a watch has not even failed yet.
var errWatchDown = errors.New("the watch has ended and the API server has not accepted a new one")

// handleStaleness counts a watch that is down as a failure, since a hanging request reports none.
func (inf *Informer) handleStaleness(path string, since time.Time) {
	inf.mu.Lock()
	defer inf.mu.Unlock()
	if _, failing := inf.failing[path]; since.IsZero() || failing || inf.logged[path] {
		return
	}
	inf.failing[path] = outage{since, errWatchDown}
	time.AfterFunc(unreachableAfter-inf.Now().Sub(since), func() {
		inf.mu.Lock()
		defer inf.mu.Unlock()
		if !inf.stopped {
			inf.reportOutage()
		}
	})
}

// currentOutage returns the oldest failure if it has lasted for unreachableAfter.
func (inf *Informer) currentOutage() outage {
	var first outage
	for _, o := range inf.failing {
		if first.since.IsZero() || o.since.Before(first.since) {
			first = o
		}
	}
	if first.since.IsZero() || inf.Now().Sub(first.since) < unreachableAfter {
		return outage{}
	}
	return first
}

// reportOutage publishes the start or end of an outage to the log and the metric. The caller holds the lock.
func (inf *Informer) reportOutage() {
	current := inf.currentOutage()
	if current.since.IsZero() {
		inf.APIUp.Set(1)
	}
	old := inf.unreachableSince
	if old.IsZero() == current.since.IsZero() {
		return
	}
	inf.unreachableSince = current.since
	if current.since.IsZero() {
		inf.Logger.Info("Kubernetes API server is reachable again", "away", inf.Now().Sub(old).Round(time.Millisecond).String())
		return
	}
	inf.APIUp.Set(0)
	text := "Kubernetes API server is unreachable; the VM cache has not synced yet"
	if inf.everSynced {
		text = "Kubernetes API server is unreachable; serving reads from the cache"
	}
	inf.Logger.Error(text, "since", current.since, "err", current.err)
}

// isUnavailable reports whether err is a connection error, throttling or a server error.
func isUnavailable(err error) bool {
	if err == nil || errors.Is(err, context.Canceled) {
		return false
	}
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return true
	}
	code := status.Status().Code
	return code == 429 || code >= 500
}
