package model

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/runtime"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Volume holds a virtual media image. It is a DataVolume, or a PVC that the built-in importer writes to.
type Volume struct {
	Meta
	Owner    Key // the VM
	OwnerUID string
	// Unowned is true for a volume of this service that has lost its owners, as in a restore from a backup.
	Unowned     bool
	Device      redfish.MediaID
	Insertion   int64
	Fingerprint string // of the image; empty when unknown
	Share       *Share // set for a shared volume, which has no single owner
	Phase       string
	Progress    string // such as "12.34%"; empty when unknown
	// progressed is when this replica saw progress change.
	progressed time.Time
	Restarts   int
	Running    *Condition // says why the importer is not running, or why it last failed
	Bound      *Condition // says why the PVC is not bound
	// BuiltIn is true for a PVC of the built-in importer. The fields below are set only then.
	BuiltIn bool
	Bytes   int64
	Block   bool
	Pod     *Pod
	// SourceSize is what the server has measured for this import, in bytes, or 0.
	SourceSize int64
}

func (v *Volume) DeepCopyObject() runtime.Object { return v }

// Phases of a DataVolume.
const (
	VolumePending           = "Pending"
	VolumeWaitsForConsumer  = "WaitForFirstConsumer"
	VolumePendingPopulation = "PendingPopulation"
	VolumeSucceeded         = "Succeeded"
	VolumeFailed            = "Failed"
)

// WaitsForConsumer reports whether the import starts only when a VMI uses the volume. CDI calls this phase
// PendingPopulation when it uses a volume populator.
func (v *Volume) WaitsForConsumer() bool {
	return v.Phase == VolumeWaitsForConsumer || v.Phase == VolumePendingPopulation
}

// Percent returns the import's progress, 0 for a nil volume, or nil if the progress is unknown.
func (v *Volume) Percent() *int {
	if v == nil {
		return new(0)
	}
	whole, _, _ := strings.Cut(strings.TrimSuffix(v.Progress, "%"), ".")
	if n, err := strconv.Atoi(whole); err == nil && n >= 0 && n <= 100 {
		return &n
	}
	return nil
}

// ImportError returns the import's current error, if any, and its time.
func (v *Volume) ImportError() (failure remedy.Failure, since time.Time) {
	switch quota := v.quotaError(); {
	case v.Phase == VolumeSucceeded:
		return remedy.Failure{}, time.Time{}
	case quota != nil:
		return remedy.Without("A ResourceQuota leaves no room for the image: " + quota.Message), quota.Since
	case v.WaitsForConsumer():
		return remedy.Failure{}, time.Time{}
	case v.HasNoStorageClass():
		return remedy.Without("No storage class can provide a volume for the image (check datavolume.storage_class, datavolume.access_mode and the cluster's default class): " + v.Bound.Message), v.Bound.Since
	case v.Phase == VolumeFailed && v.Running != nil && v.Running.Message != "":
		return remedy.Without("The import has failed: " + v.Running.Message), v.Running.Since
	case v.failsWith(certificateErrors):
		return remedy.TrustImageCA.For("The source's certificate is not trusted (" + v.Running.Message + ")."), v.Running.Since
	case v.Running != nil && v.Running.Reason == "Error":
		return remedy.Without("The import is not progressing: " + v.Running.Message), v.Running.Since
	case v.Phase == VolumeFailed:
		return remedy.Without("The import has failed."), time.Time{}
	case v.Restarts >= MaxImporterRestarts: // CDI clears the error while it retries
		return remedy.Without(fmt.Sprintf("The import is not progressing: it has failed %d times and is being retried.", v.Restarts)), time.Time{}
	default:
		return remedy.Failure{}, time.Time{}
	}
}

// Reasons of CDI's Bound condition.
const (
	ReasonClaimInvalid  = "ErrClaimNotValid" // no storage class, or an incomplete StorageProfile
	ReasonQuotaExceeded = "ErrExceededQuota"
)

func (v *Volume) HasNoStorageClass() bool {
	return v.Bound != nil && v.Bound.Reason == ReasonClaimInvalid
}

// quotaError returns the condition that reports an exceeded ResourceQuota, or nil. For scratch and populator PVCs only its
// message says so, and the message may outlast the error.
func (v *Volume) quotaError() *Condition {
	hasImporterExited := v.Running != nil && (v.Running.Reason == "Error" || v.Running.Reason == "Completed")
	if v.Running.HasStatus("True") || hasImporterExited {
		return nil
	}
	for _, c := range []*Condition{v.Bound, v.Running} {
		if c != nil && (c.Reason == ReasonQuotaExceeded || kube.IsQuotaExceeded(c.Message)) {
			return c
		}
	}
	return nil
}

// MaxImporterRestarts is the number of restarts after which a permanent error fails the import.
const MaxImporterRestarts = 2

// permanentErrors matches importer errors that a retry does not fix: a missing image, wrong credentials, a request that
// the source refuses, a loop of redirects, or no space.
// "answers" is the wording of importer pods that the first release started.
var permanentErrors = regexp.MustCompile(`(got|answers) (40[0-7]|41\d|431|451)\b|400 Bad Request|401 Unauthorized|403 Forbidden|404 Not Found|410 Gone|` +
	`stopped after \d+ redirects|too small to contain|no space left|no such host`)

// certificateErrors match the errors of Go and of curl for a certificate that fails verification.
var certificateErrors = regexp.MustCompile(`x509: |SSL certificate problem`)

func (v *Volume) failsWith(message *regexp.Regexp) bool {
	return v.Running != nil && v.Running.Reason == "Error" && message.MatchString(v.Running.Message)
}

func (v *Volume) HasFailedPermanently() bool {
	if v.Phase == VolumeFailed {
		return true
	}
	return v.Restarts >= MaxImporterRestarts && (v.failsWith(permanentErrors) || v.failsWith(certificateErrors))
}

// wireVolumeMeta is the metadata of a DataVolume or PVC.
type wireVolumeMeta struct {
	wireMeta
	VolumeAnnotations map[string]string `json:"annotations"`
	Owners            []struct {
		Kind string `json:"kind"`
		Name string `json:"name"`
		UID  string `json:"uid"`
	} `json:"ownerReferences"`
}

// isOurs reports whether this service created the volume. Restores and migrations copy labels, annotations and owners to
// their own volumes, so the proof is the name. KubeVirt's restore can reuse even that, but it marks its PVCs.
func (w *wireVolumeMeta) isOurs() bool {
	return VolumeNames.MatchString(w.Name) && w.Labels[markers.ManagedBy] == markers.Product && w.VolumeAnnotations["restore.kubevirt.io/name"] == ""
}

// volume converts the metadata. OwnerUID is empty unless this service created the volume.
func (w *wireVolumeMeta) volume(id Meta) *Volume {
	v := &Volume{Meta: id, Fingerprint: w.VolumeAnnotations[markers.Source]}
	if !w.isOurs() {
		return v
	}
	v.Unowned = len(w.Owners) == 0
	for _, o := range w.Owners {
		if o.Kind == "VirtualMachine" {
			v.Owner, v.OwnerUID = Key{id.Namespace, o.Name}, o.UID
		}
	}
	device, n, _ := strings.Cut(w.VolumeAnnotations[markers.Medium], "/")
	v.Device = redfish.MediaID(intern(device))
	var err error
	if v.Insertion, err = strconv.ParseInt(n, 10, 64); err != nil || v.Insertion < 0 || v.Insertion > maxInsertion {
		v.OwnerUID = "" // shared, or not created by this service
	}
	return v
}

// sourceSize returns 0 if the annotation is absent or invalid.
func (w *wireVolumeMeta) sourceSize() int64 {
	size, _ := strconv.ParseInt(w.VolumeAnnotations[markers.SourceSize], 10, 64)
	return max(size, 0)
}

type WireDataVolume struct {
	Metadata wireVolumeMeta `json:"metadata"`
	Spec     struct {
		Source struct {
			HTTP struct {
				Unverified bool `json:"insecureSkipVerify"`
			} `json:"http"`
		} `json:"source"`
		Storage struct {
			Class string `json:"storageClassName"`
		} `json:"storage"`
	} `json:"spec"`
	Status struct {
		Phase      string          `json:"phase"`
		Progress   string          `json:"progress"`
		Restarts   int             `json:"restartCount"`
		Conditions []wireCondition `json:"conditions"`
	} `json:"status"`
}

func (w *WireDataVolume) Convert() (*Volume, error) {
	id, err := w.Metadata.convert()
	if err != nil {
		return nil, err
	}
	v := w.Metadata.volume(id)
	if v.Share = w.Metadata.share(id.Namespace); v.Share != nil {
		v.OwnerUID = ""
	}
	v.Phase, v.Restarts = intern(w.Status.Phase), w.Status.Restarts
	if w.Status.Progress != "N/A" {
		v.Progress = w.Status.Progress
	}
	for _, c := range w.Status.Conditions {
		kept := &Condition{intern(c.Type), intern(c.Status), intern(c.Reason), imagesource.Scrub(c.Message), c.LastTransitionTime}
		switch c.Type {
		case "Running":
			v.Running = kept
		case "Bound":
			v.Bound = kept
		}
	}
	return v, nil
}

// OrphanAge is the age at which a volume that no VM refers to is an orphan. By then, the watch has delivered any
// annotation that was written for it.
const OrphanAge = 2 * time.Minute

// OwnerVMs returns the distinct VMs that own the volume.
func (r *Volume) OwnerVMs() []Key {
	switch {
	case r == nil:
		return nil
	case r.Share != nil:
		return r.Share.ownerVMs()
	case r.OwnerUID != "":
		return []Key{r.Owner}
	default:
		return nil
	}
}

// WithDeletionTime returns a terminating copy, or nil for the zero time.
func (r *Volume) WithDeletionTime(at time.Time) *Volume {
	if at.IsZero() {
		return nil
	}
	next := *r
	next.Deleted = at
	return &next
}
