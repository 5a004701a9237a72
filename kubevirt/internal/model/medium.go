package model

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/json"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// Medium is the value of the annotations [markers.MediaCd] and [markers.MediaUSB]: the desired content of a virtual
// media device, or the outcome of the last insertion. It is immutable.
//
// Anyone who can edit the VM can write it. The URL is therefore checked again before each import, and the volume's name
// is derived, never read from it.
type Medium struct {
	// Version is the format version. A value with a newer one is never modified.
	Version   int        `json:"v"`
	VM        string     `json:"vm,omitempty"` // UID
	ID        string     `json:"id"`           // random; part of the task ID
	Insertion int64      `json:"insert"`       // sequence number per device
	State     MediaState `json:"state"`
	Image     string     `json:"image,omitempty"` // the URL as the client gave it
	// UserName is for the image server. The password is in a Secret that the volume owns.
	UserName   string `json:"user,omitempty"`
	Unverified bool   `json:"unverified,omitempty"` // skip TLS verification
	// Inherited is true if Unverified is only the default of the device or the configuration, which a retry reads again.
	// Without it a retry keeps Unverified, so a release that drops the field cannot undo a client's demand to verify.
	Inherited bool `json:"inherited,omitempty"`
	// HTTPBoot is true if the service inserted the image for the boot target UefiHttp. It then also ejects it.
	HTTPBoot bool `json:"httpBoot,omitempty"`
	// BootPermit is stored as a [record.StoredPermit].
	record.BootPermit `json:"-"`
	// Verify is the device's VerifyCertificate setting, the default for insertions. If nil, the configuration decides.
	Verify *bool `json:"verify,omitempty"`
	// Size in bytes and Fingerprint come from probing the URL. They are zero if the server did not respond in time.
	// For an upload they are the size and the ID that the client has given.
	Size        int64  `json:"size,omitempty"`
	Fingerprint string `json:"source,omitempty"`
	// Shared selects one of the names of the image's shared volume, starting at 1. 0 means an exclusive volume.
	Shared int `json:"shared,omitempty"`
	// Hotpluggable is true if the volume can be removed from a running VMI.
	Hotpluggable bool `json:"hot,omitempty"`
	// Withheld is true if the volume could not go into the template when it was ready. See [Machine.MediumVolume].
	Withheld bool      `json:"withheld,omitempty"`
	Since    time.Time `json:"since"`
	// Ended is when the import ended, or the volume was attached.
	Ended time.Time `json:"ended,omitzero"`
	// Deferred is when the volume was attached, if its import was still waiting for a consumer then.
	Deferred time.Time `json:"deferred,omitzero"`
	// AvoidNode had an earlier import of the image, and the VM could not run there.
	AvoidNode string    `json:"avoidNode,omitempty"`
	Ejected   time.Time `json:"ejected,omitzero"`
	// EjectedFrom is the UID of the VMI that lost the disc while it ran, if any.
	EjectedFrom string `json:"ejectedFrom,omitempty"`
	// Message and Remedy say why an import failed. 0.6.0 and earlier put both into Message.
	Message string    `json:"message,omitempty"`
	Remedy  remedy.ID `json:"remedy,omitempty"`
	// LegacyPVC is a PVC of the legacy implementation. It holds the image if [Medium.IsAdopted], and is deleted otherwise.
	LegacyPVC string `json:"earlier,omitempty"`
	// Cancelled is true if the medium was ejected during its import.
	Cancelled bool `json:"cancelled,omitempty"`

	// copiedVolume is the volume of a medium that came with the spec. It is never stored.
	copiedVolume string
}

// storedMedium has the fields of a [Medium] without its methods.
type storedMedium struct {
	mediumFields
	record.StoredPermit
}

type mediumFields Medium

// MarshalJSON implements [json.Marshaler].
func (m Medium) MarshalJSON() ([]byte, error) {
	return json.Marshal(storedMedium{mediumFields(m), m.Stored()})
}

// UnmarshalJSON implements [json.Unmarshaler].
func (m *Medium) UnmarshalJSON(data []byte) error {
	var stored storedMedium
	if err := json.Unmarshal(data, &stored); err != nil {
		return err
	}
	*m = Medium(stored.mediumFields)
	m.BootPermit = stored.StoredPermit.Permit()
	return nil
}

const (
	// MediumVersion is the format that this code writes.
	MediumVersion = 1
	// SharedMediumVersion is written with Shared. Code that ignores Shared would take the volume for deleted.
	SharedMediumVersion = 2
)

type MediaState string

const (
	MediaImporting MediaState = "importing"
	MediaReady     MediaState = record.MediumReady
	MediaFailed    MediaState = "failed"
	MediaEmpty     MediaState = "empty" // ejected
)

// MediaAnnotations maps each device to its annotation.
var MediaAnnotations = map[redfish.MediaID]string{redfish.MediaCd: markers.MediaCd, redfish.MediaUSB: markers.MediaUSB}

// maxInsertion keeps a sequence number from an annotation from overflowing.
const maxInsertion = 1 << 52

// ParseMedium returns nil if the annotation is absent or invalid.
func ParseMedium(text string) *Medium {
	if text == "" {
		return nil
	}
	var medium Medium
	if record.Decode(text, &medium) != nil || medium.Version < 1 {
		return nil
	}
	isInRange := medium.Insertion >= 0 && medium.Insertion <= maxInsertion && medium.Size >= 0
	if !isInRange || !record.ValidTaskID.MatchString(medium.ID) {
		return nil
	}
	if medium.LegacyPVC != "" && !isObjectName(medium.LegacyPVC) {
		return nil
	}
	if medium.Shared < 0 || medium.Shared > SharedNames || !medium.IsShareable() {
		medium.Shared = 0
	}
	return &medium
}

// String returns the annotation's value.
func (m *Medium) String() string {
	if m.IsCopied() {
		stored := *m
		stored.VM = copiedID // the volume's name cannot be derived from this VM's UID
		return record.Encode(&stored)
	}
	return record.Encode(m)
}

// Is reports whether the medium is in the state. A nil medium is empty.
func (m *Medium) Is(state MediaState) bool {
	if m == nil {
		return state == MediaEmpty
	}
	return m.State == state
}

// IsNewerFormat reports whether a newer version of the service has written the annotation.
func (m *Medium) IsNewerFormat() bool {
	return m != nil && m.Version > SharedMediumVersion
}

// IsUpload reports whether a client sends the image to its volume. Such an image cannot be imported again.
func (m *Medium) IsUpload() bool { return oem.IsUpload(m.Image) }

// VerifySetting returns Verify, or nil for a nil medium.
func (m *Medium) VerifySetting() *bool {
	if m == nil {
		return nil
	}
	return m.Verify
}

// ShouldVerify reports whether an insertion verifies the server's certificate by default.
func (m *Medium) ShouldVerify(configured bool) bool {
	if verify := m.VerifySetting(); verify != nil {
		return *verify
	}
	return configured
}

// RequestedVerify returns the VerifyCertificate that a retry of the insertion must use, or nil for the current default.
func (m *Medium) RequestedVerify() *bool {
	if m.Inherited || !IsHTTPS(m.Image) {
		return nil
	}
	return new(!m.Unverified)
}

// WithVerifySetting returns a copy with the device's setting. For a failed import, that replaces the request's.
func (m *Medium) WithVerifySetting(verify *bool) *Medium {
	next := *m
	next.Verify = verify
	next.Inherited = m.Inherited || m.Is(MediaFailed)
	return &next
}

// WasDistrusted reports whether the import has failed because the importer rejected the source's certificate.
func (m *Medium) WasDistrusted() bool {
	return m.Is(MediaFailed) && certificateErrors.MatchString(m.Message)
}

const MaxMessageLength = 512

// AsAttached returns a copy for when the volume is in the VM's template.
func (m *Medium) AsAttached(hot bool, now time.Time) *Medium {
	next := *m
	next.State = MediaReady
	next.Hotpluggable = hot
	next.Ended = now.UTC()
	next.Message = ""
	next.Remedy = ""
	return &next
}

// AsFailed returns a copy for a failed import.
func (m *Medium) AsFailed(why remedy.Failure, now time.Time) *Medium {
	next := *m
	next.State = MediaFailed
	next.Hotpluggable = false
	next.Ended = now.UTC()
	next.Message = TruncateMessage(why.Reason)
	next.Remedy = why.Remedy
	return &next
}

// Failure returns why the import has failed.
func (m *Medium) Failure() remedy.Failure { return m.Remedy.For(m.Message) }

// TruncateMessage keeps the annotation bounded.
func TruncateMessage(reason string) string { return text.Truncate(reason, MaxMessageLength) }

// AsEjected returns an empty medium that retains the task's outcome and the sequence number.
func (m *Medium) AsEjected(now time.Time) *Medium {
	next := &Medium{
		Version: MediumVersion, VM: m.VM, ID: m.ID, Insertion: m.Insertion, State: MediaEmpty, Verify: m.Verify,
		Since: m.Since, Ended: m.Ended, Ejected: now.UTC(), Message: m.Message, Remedy: m.Remedy,
	}
	next.LegacyPVC, next.Deferred = m.LegacyPVC, m.Deferred
	next.Phase = record.InstallationFinished // an eject ends any installation
	if m.State == MediaImporting {
		next.Cancelled, next.Ended = true, now.UTC()
	}
	return next
}

// VolumeName returns the name of an insertion's DataVolume, PVC and Secret. It is unique even among concurrent
// insertions, so none reuses another's volume or one that is being deleted.
func VolumeName(vmUID string, device redfish.MediaID, medium *Medium) string {
	sum := sha256.Sum256([]byte(vmUID + "/" + MediumLabel(device, medium.Insertion) + "/" + medium.ID))
	return "kubevirt-redfish-" + strings.ToLower(base32.StdEncoding.EncodeToString(sum[:15]))
}

// VolumeNames matches the results of VolumeName.
var VolumeNames = regexp.MustCompile(`^kubevirt-redfish-[a-z2-7]{24}$`)

// MediumLabel returns the value of [markers.Medium].
func MediumLabel(device redfish.MediaID, n int64) string {
	return string(device) + "/" + strconv.FormatInt(n, 10)
}

func IsHTTPS(image string) bool {
	scheme, _, _ := strings.Cut(image, ":")
	return strings.EqualFold(scheme, "https")
}

// ImportFailed returns the failure of something that needed the import.
func ImportFailed(cause remedy.Failure) remedy.Failure {
	return cause.WithPrefix("The import of the image failed: ")
}
