package kubevirt

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// volumeRecord is a volume of ours: a DataVolume, or a claim that our own importer fills.
type volumeRecord struct {
	identity
	owner    key // the VM's
	ownerUID string
	device   redfish.MediaID
	insert   int64
	source   string // fingerprint of the image; empty when unknown
	share    *share // of a volume for several machines, which has no single owner; nil for others
	phase    string
	progress string // as "12.34%"; empty when unknown
	// progressed is when this replica saw progress change.
	progressed time.Time
	restarts   int
	running    *condition // why the import does not run, or did not the last time
	bound      *condition // why there is no storage
	// Of a claim of ours alone: its size, what it is for machines, and the pod that fills it, nil without.
	ours  bool
	bytes int64
	block bool
	pod   *podRecord
}

func (r *volumeRecord) DeepCopyObject() runtime.Object { return r }

// Phases of a DataVolume.
const (
	volumePending           = "Pending"
	volumeWaitsForConsumer  = "WaitForFirstConsumer"
	volumePendingPopulation = "PendingPopulation"
	volumeSucceeded         = "Succeeded"
	volumeFailed            = "Failed"
)

// waitsForConsumer reports whether the import begins when a machine uses the volume. Newer CDIs have another name
// for the same where the storage's driver fills the volume.
func (r *volumeRecord) waitsForConsumer() bool {
	return r.phase == volumeWaitsForConsumer || r.phase == volumePendingPopulation
}

// percent is how much of the image is there, 0 to 100, which is 0 for a volume that there is not yet; nil when it is
// not known.
func (r *volumeRecord) percent() *int {
	if r == nil {
		return new(0)
	}
	whole, _, _ := strings.Cut(strings.TrimSuffix(r.progress, "%"), ".")
	if n, err := strconv.Atoi(whole); err == nil && n >= 0 && n <= 100 {
		return &n
	}
	return nil
}

// trouble is what hinders the import, and since when; empty when nothing does.
func (r *volumeRecord) trouble() (why string, since time.Time) {
	switch quota := r.quotaError(); {
	case r.phase == volumeSucceeded:
		return "", time.Time{}
	case quota != nil:
		return "The quota leaves no room for the image: " + quota.message, quota.since
	case r.waitsForConsumer():
		return "", time.Time{}
	case r.noStorage():
		return "No storage class gives a volume for the image (datavolume.storage_class, or the default of the cluster): " + r.bound.message, r.bound.since
	case r.phase == volumeFailed && r.running != nil && r.running.message != "":
		return "The import has failed: " + r.running.message, r.running.since
	case r.failsWith(certificateErrors):
		return "The source's certificate is not trusted (set datavolume.cert_config_map or allow_insecure_tls): " + r.running.message, r.running.since
	case r.running != nil && r.running.reason == "Error":
		return "The import does not get on: " + r.running.message, r.running.since
	case r.phase == volumeFailed:
		return "The import has failed.", time.Time{}
	case r.restarts >= definiteAfter: // CDI forgets why while it tries again
		return fmt.Sprintf("The import does not get on: it has failed %d times and is tried again.", r.restarts), time.Time{}
	default:
		return "", time.Time{}
	}
}

// Reasons of CDI for a volume without storage.
const (
	claimInvalid  = "ErrClaimNotValid" // no storage class, or one that says too little
	quotaExceeded = "ErrExceededQuota"
)

func (r *volumeRecord) noStorage() bool {
	return r.bound != nil && r.bound.reason == claimInvalid
}

// quotaError returns the condition that reports an exceeded ResourceQuota, or nil. For scratch and populator PVCs only its
// message says so, and the message may outlast the error.
func (r *volumeRecord) quotaError() *condition {
	if r.running.is("True") || r.running != nil && (r.running.reason == "Error" || r.running.reason == "Completed") {
		return nil
	}
	for _, c := range []*condition{r.bound, r.running} {
		if c != nil && (c.reason == quotaExceeded || strings.Contains(c.message, "exceeded quota")) {
			return c
		}
	}
	return nil
}

// How often the importer may fail before an error that a retry does not cure ends the import.
const definiteAfter = 2

// definite are parts of the importer's errors that stay when it is tried again: the server has no such image or wants
// other credentials, or what it has does not fit.
var definite = regexp.MustCompile(`(got|answers) (401|403|404|410)|401 Unauthorized|403 Forbidden|404 Not Found|410 Gone|too small to contain|no space left|no such host`)

// certificateErrors match the errors of Go and of curl for a certificate that fails verification.
var certificateErrors = regexp.MustCompile(`x509: |SSL certificate problem`)

func (r *volumeRecord) failsWith(message *regexp.Regexp) bool {
	return r.running != nil && r.running.reason == "Error" && message.MatchString(r.running.message)
}

// hopeless reports whether the import will fail however often it is tried.
func (r *volumeRecord) hopeless() bool {
	return r.phase == volumeFailed || r.restarts >= definiteAfter && (r.failsWith(definite) || r.failsWith(certificateErrors))
}

// wireVolumeMeta are the metadata of a volume that may be ours.
type wireVolumeMeta struct {
	wireMeta
	Notes struct {
		Medium string `json:"kubevirt-redfish.io/medium"`
		Source string `json:"kubevirt-redfish.io/source"`
		Node   string `json:"volume.kubernetes.io/selected-node"`
		Shared string `json:"kubevirt-redfish.io/shared"`
	} `json:"annotations"`
	Owners []struct {
		Kind string `json:"kind"`
		Name string `json:"name"`
		UID  string `json:"uid"`
	} `json:"ownerReferences"`
}

// volume is what the metadata say of a volume; without an owner's UID it is not one of ours.
func (w *wireVolumeMeta) volume(id identity) *volumeRecord {
	r := &volumeRecord{identity: id, source: w.Notes.Source}
	for _, o := range w.Owners {
		if o.Kind == "VirtualMachine" {
			r.owner, r.ownerUID = key{id.namespace, o.Name}, o.UID
		}
	}
	device, n, _ := strings.Cut(w.Notes.Medium, "/")
	r.device = redfish.MediaID(shared(device))
	var err error
	if r.insert, err = strconv.ParseInt(n, 10, 64); err != nil || r.insert < 0 || r.insert > largestInsert {
		r.ownerUID = "" // not made by us, whatever its label says
	}
	return r
}

type wireDataVolume struct {
	Metadata wireVolumeMeta `json:"metadata"`
	Spec     struct {
		Source struct {
			HTTP struct {
				Unverified bool `json:"insecureSkipVerify"`
			} `json:"http"`
		} `json:"source"`
	} `json:"spec"`
	Status struct {
		Phase      string          `json:"phase"`
		Progress   string          `json:"progress"`
		Restarts   int             `json:"restartCount"`
		Conditions []wireCondition `json:"conditions"`
	} `json:"status"`
}

func (w *wireDataVolume) record() (*volumeRecord, error) {
	id, err := w.Metadata.identity()
	if err != nil {
		return nil, err
	}
	r := w.Metadata.volume(id)
	if r.share = w.Metadata.share(id.namespace); r.share != nil {
		r.ownerUID = ""
	}
	r.phase, r.restarts = shared(w.Status.Phase), w.Status.Restarts
	if w.Status.Progress != "N/A" {
		r.progress = w.Status.Progress
	}
	for _, c := range w.Status.Conditions {
		kept := &condition{shared(c.Type), shared(c.Status), shared(c.Reason), imagesource.Scrub(c.Message), c.LastTransitionTime}
		switch c.Type {
		case "Running":
			r.running = kept
		case "Bound":
			r.bound = kept
		}
	}
	return r, nil
}
