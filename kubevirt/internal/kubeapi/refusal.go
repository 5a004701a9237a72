package kubeapi

import (
	"errors"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// A status code does not tell a refusal from an outage, nor a temporary refusal from a permanent one. virt-api wraps
// the errors of its own writes in a 500, and a webhook chooses any code. So these rules also read the message.

// temporaryCauses are parts of the messages of refusals that end without anybody's help.
var temporaryCauses = []string{
	`until snapshot "`,           // KubeVirt: a change of the run strategy or the volumes
	`until restore "`,            // KubeVirt: a change of the run strategy
	"VM snapshot is in progress", // KubeVirt: unpause
	"migration is in progress",   // KubeVirt: any update of a VM that has volume requests
	"backup in progress",         // Harvester: a stop or a restart
	"currently attached to VM",   // Harvester: the deletion of a PVC, until it has seen the eject
	webhookFailure,
	"status unknown for quota",         // a new ResourceQuota
	"error looking up service account", // a pod in a new namespace
	"not yet ready to handle request",  // an admission plugin of an API server that is starting
}

const (
	webhookFailure = "failed calling webhook"
	wrapperPrefix  = "Internal error occurred: "
)

var (
	// denial matches what admission webhooks and admission policies say.
	denial = regexp.MustCompile(`admission webhook "[^"]*" denied the request|ValidatingAdmissionPolicy '[^']*' .*denied request`)
	// wrappedRejection matches a 403 or 422 that virt-api has received.
	wrappedRejection = regexp.MustCompile(`^` + wrapperPrefix + `\S+ "[^"]*" is (forbidden|invalid): `)
	// wrappedConflict matches a 409 that virt-api has received, or a 404 for a VMI that it had just read.
	wrappedConflict = regexp.MustCompile(`^` + wrapperPrefix + `(Operation cannot be fulfilled on |virtualmachineinstances\S* "[^"]*" not found)`)
	// stateConflict matches virt-api's own refusals. They name the kind, and the API server's name the resource.
	stateConflict = regexp.MustCompile(`virtualmachine(instance)?\.kubevirt\.io "|already underway`)
	webhookName   = regexp.MustCompile(webhookFailure + ` "[^"]*"`)
)

// IsTemporary reports whether the cluster has refused a write for a reason that will pass. Nothing was written.
func IsTemporary(err error) bool {
	_, message := statusOf(err)
	return slices.ContainsFunc(temporaryCauses, func(cause string) bool { return strings.Contains(message, cause) })
}

// IsPermanent reports whether the cluster has refused a write and will refuse it again. That includes RBAC denials.
func IsPermanent(err error) bool {
	code, message := statusOf(err)
	if code == 0 || IsTemporary(err) || IsConflict(err) {
		return false
	}
	rejections := []int{http.StatusBadRequest, http.StatusForbidden, http.StatusMethodNotAllowed, http.StatusRequestEntityTooLarge, http.StatusUnprocessableEntity}
	return slices.Contains(rejections, code) || denial.MatchString(message) || wrappedRejection.MatchString(message)
}

// IsConflict reports whether a write failed because the object has changed. Besides 409, that covers a failed JSON
// patch test (422 from the API server, 500 from virt-api) and a state change request in progress.
func IsConflict(err error) bool {
	_, message := statusOf(err)
	if IsTemporary(err) || denial.MatchString(message) {
		return false
	}
	return apierrors.IsConflict(err) || wrappedConflict.MatchString(message) || strings.Contains(err.Error(), "already underway") || IsFailedPrecondition(err)
}

// IsStateConflict reports whether virt-api has rejected a call that does not fit the state of the VM. Any other conflict
// comes from another writer.
func IsStateConflict(err error) bool {
	_, message := statusOf(err)
	return IsConflict(err) && stateConflict.MatchString(message)
}

// IsFailedPrecondition reports whether a test of a JSON patch failed.
func IsFailedPrecondition(err error) bool {
	return strings.Contains(err.Error(), "the server rejected our request due to an error in our request")
}

// IsQuotaExceeded reports whether a ResourceQuota has refused an object. err may be nil.
func IsQuotaExceeded(err error) bool {
	return err != nil && kube.IsQuotaExceeded(err.Error())
}

// statusOf returns 0 and "" unless err is a response of the API server.
func statusOf(err error) (code int, message string) {
	var status apierrors.APIStatus
	if !errors.As(err, &status) {
		return 0, ""
	}
	return int(status.Status().Code), status.Status().Message
}

// StatusMessage returns the API server's message. Unlike err.Error(), it names only the VM's objects and fields.
func StatusMessage(err error) string {
	code, message := statusOf(err)
	if code == 0 {
		return "no reason given"
	}
	if name := webhookName.FindString(message); name != "" {
		return name // the rest has addresses inside the cluster
	}
	message = imagesource.Scrub(message) // it may quote an image URL
	if IsTemporary(err) || IsPermanent(err) {
		return strings.TrimPrefix(message, wrapperPrefix)
	}
	return message
}

// ErrPostponed is the [redfish.ErrUnavailable] of a request that has certainly not been applied.
var ErrPostponed = fmt.Errorf("%w for the moment", redfish.ErrUnavailable)

// Postponed returns the error for the client of a request that will be possible later. The cause may be nil.
func Postponed(reason string, cause error) error {
	return &redfish.Refusal{Kind: ErrPostponed, Reason: reason, Err: cause}
}

// Temporary returns the error for the client that quotes a temporary refusal.
func Temporary(cause error) error {
	return Postponed("The cluster does not accept the request at the moment: "+strings.TrimSuffix(StatusMessage(cause), ".")+".", cause)
}

// Rejected returns a conflict for the client that quotes the API server's message.
func Rejected(reason string, cause error) error {
	return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: reason + ": " + StatusMessage(cause), Err: cause}
}
