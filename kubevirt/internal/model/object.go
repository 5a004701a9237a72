package model

import (
	"slices"
	"strconv"
	"strings"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Key identifies an object of a given kind.
type Key struct{ Namespace, Name string }

// Object is the cached form of an API object. It is immutable and holds only the fields that are read.
type Object interface {
	*VM | *VMI | *PVC | *Volume | *Event | *Pod
	runtime.Object
	Metadata() Meta
}

// Meta is the metadata of an [Object].
type Meta struct {
	Key
	UID             string
	ResourceVersion uint64 // Kubernetes documents it as an increasing number
	Created         time.Time
	Deleted         time.Time // zero without a deletionTimestamp
}

func (m *Meta) Metadata() Meta { return *m }

// DeepCopyObject implements runtime.Object. Each kind overrides it to return itself, since objects are immutable.
func (m *Meta) DeepCopyObject() runtime.Object { return nil }

// GetObjectKind implements runtime.Object.
func (m *Meta) GetObjectKind() schema.ObjectKind { return schema.EmptyObjectKind }

// GetObjectMeta returns the fields that a reflector reads.
func (m *Meta) GetObjectMeta() metav1.Object {
	return &metav1.ObjectMeta{Name: m.Name, Namespace: m.Namespace, ResourceVersion: strconv.FormatUint(m.ResourceVersion, 10)}
}

// VM is a VirtualMachine.
type VM struct {
	Meta
	Generation  int64
	Labels      map[string]string
	Annotations Annotations
	// The one-byte fields share a word, which keeps a VM in a smaller size class of the heap.
	HasAnnotations  bool
	UsesSpecRunning bool // spec.running is set instead of spec.runStrategy
	HasVMI          bool // status.created
	everStarted     bool
	AwaitsNode      bool // a node that it could run on is under maintenance
	DiskFirst       bool // see markers.BootDiskFirst
	HarvesterManual bool // harvester.RunStrategyAnnotation is Manual
	Protection      Protection
	HealthyVMI      string // see markers.HealthyVMI
	LegacyMarkers   LegacyMarkers

	RunStrategy        RunStrategy // spec.runStrategy, or the equivalent of spec.running
	StatusStrategy     RunStrategy // status.runStrategy, which virt-controller has last acted on
	Instancetype       string      // "Kind/name", or empty
	Preference         string
	Revisions          string // names of the ControllerRevisions of instancetype and preference
	Template           Hardware
	PrintableStatus    string
	ObservedGeneration int64 // the generation from which the last VMI was created
	Conditions         Conditions
	Requests           []ChangeRequest
	// Optional is nil for most VMs. Read it with [VM.OptionalFields].
	Optional *OptionalFields
}

// OptionalFields are the fields that few VMs set. They are kept apart so that the others use less memory.
type OptionalFields struct {
	Snapshot string // status.snapshotInProgress: the name of a VirtualMachineSnapshot
	Restore  string // status.restoreInProgress: the name of a VirtualMachineRestore
	Hostname string // spec.template.spec.hostname
	// MigratesVolumes is true if spec.updateVolumesStrategy is Migration.
	MigratesVolumes bool
	StartsPaused    bool   // startStrategy is Paused
	BootsKernel     bool   // firmware.kernelBoot names a kernel
	TracksBlocks    bool   // changed block tracking is on
	ProbesLiveness  bool   // the template has a livenessProbe
	NoPodInterface  bool   // autoattachPodInterface is false
	BootRecord      string // the template's [BootRecordAnnotation]
	StartFailures   int
	RetryAfter      *time.Time // nil if KubeVirt reports none
	// Manufacturer and Model replace the defaults that the system reports.
	Manufacturer, Model ProductName
	// Member may be out of date, or about another VM. Read it with [Machine.memberReport].
	Member *record.MemberReport
}

func (r *VM) OptionalFields() OptionalFields {
	if r.Optional == nil {
		return OptionalFields{}
	}
	return *r.Optional
}

// VMI is a VirtualMachineInstance.
type VMI struct {
	Meta
	Hardware     Hardware
	Phase        string
	Node         string
	RunningSince time.Time
	Conditions   Conditions
	NICs         []NICStatus
	Volumes      []VolumeStatus
	Topology     Topology // currentCPUTopology; zero when not reported
	// outlastedGrace is true if it has failed at the end of its grace period. Here it fits into padding.
	outlastedGrace bool
	// probesReadiness is false if Ready says only that QEMU runs. It fits into the same padding.
	probesReadiness bool
	Memory          int64 // guestCurrent in bytes; 0 when not reported
	GuestOS         string
}

// PVC is a PersistentVolumeClaim.
type PVC struct {
	Meta
	Bytes         int64
	Bound         bool
	ReadWriteMany bool
	Block         bool
	Origin        record.ClaimOrigin
	// StateOf names the VM whose persistent EFI variables and TPM state it holds, if any.
	StateOf string
	// Class is its storage class, and Node the node for which it was provisioned, if any.
	Class, Node string
	// MediaVolume is set if the built-in importer writes to this PVC.
	MediaVolume *Volume
}

// ChangeRequest is an item of a VM's status.stateChangeRequests.
type ChangeRequest struct{ Action, UID string }

// NICStatus is an item of a VMI's status.interfaces.
type NICStatus struct {
	Name, MAC string
	Down      bool
	Addresses []string
}

// VolumeStatus is an item of a VMI's status.volumeStatus.
type VolumeStatus struct {
	Name  string
	pvc   string // set for virtual media only
	Bytes int64
	// ready is true once a hotplugged volume is attached to the guest.
	ready bool
}

func (r *VM) DeepCopyObject() runtime.Object  { return r }
func (r *VMI) DeepCopyObject() runtime.Object { return r }
func (r *PVC) DeepCopyObject() runtime.Object { return r }

// RunStrategy is a VM's run strategy. The records that the controller reads have one too.
type RunStrategy = record.RunStrategy

const (
	Always         = record.Always
	RerunOnFailure = record.RerunOnFailure
	Manual         = record.Manual
	Once           = record.Once
	Halted         = record.Halted
	WaitAsReceiver = record.WaitAsReceiver
)

// Phases of a VirtualMachineInstance.
const (
	PhasePending   = "Pending"
	PhaseRunning   = "Running"
	PhaseSucceeded = "Succeeded"
	PhaseFailed    = "Failed"
)

// Version returns the VMI's resourceVersion, or 0 if r is nil.
func (r *VMI) Version() uint64 {
	if r == nil {
		return 0
	}
	return r.ResourceVersion
}

// IsFinal reports whether the VMI has finished.
func (r *VMI) IsFinal() bool { return r.Phase == PhaseSucceeded || r.Phase == PhaseFailed }

// Sibling returns the key of another object in the same namespace.
func (k Key) Sibling(name string) Key { return Key{k.Namespace, name} }

// Compare orders keys by namespace, then name.
func (k Key) Compare(other Key) int {
	if c := strings.Compare(k.Namespace, other.Namespace); c != 0 {
		return c
	}
	return strings.Compare(k.Name, other.Name)
}

// TaskID returns the Redfish ID of a task of the VM. It does not depend on the system ID convention.
func (k Key) TaskID(id string) redfish.TaskID { return redfish.TaskID(k.EnhancedID() + "." + id) }

// SystemOfTask returns the enhanced system ID within a task ID.
func SystemOfTask(id redfish.TaskID) redfish.SystemID {
	return redfish.SystemID(id[:max(strings.LastIndexByte(string(id), '.'), 0)])
}

// EnhancedID returns the system ID that is valid under every convention.
func (k Key) EnhancedID() string { return bmc.SystemID(k.Namespace, k.Name) }

func SortedKeys(keys []Key) []Key {
	slices.SortFunc(keys, Key.Compare)
	return slices.Compact(keys)
}
