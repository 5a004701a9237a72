package administrator

import (
	"cmp"
	"slices"
	"strings"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
)

// snapshot is what matters of one version of an object.
type snapshot struct {
	ref
	revision          revision
	uid, owner        types.UID
	gone, terminating bool
	// origin is the UID, or that of the object from which this one was restored.
	origin types.UID
	// applied is true if the administrator created it, or its DataVolume.
	applied bool

	// node is that of a VMI or a pod.
	node string
	// ready is true for a node that is Ready, and for a VMI that runs an installed system.
	ready bool
	// hardware is that of a VM or a VMI.
	hardware hardware
	// installer is true for a VMI that runs one.
	installer bool
	// These describe a VM.
	halted, labelled, guard, leftEtcd, backsOff bool
	// These describe a node. override is its annotation.
	cordoned bool
	override string
	// allowsAll is true for a PDB that keeps no pod.
	allowsAll bool
	// installed holds the VMIs that a vcp reports as installed, at observedGeneration.
	installed          []types.UID
	observedGeneration int64
}

// hardware is what an installation depends on.
type hardware struct {
	macs, claims []string
}

func (h hardware) equal(other hardware) bool {
	return slices.Equal(h.macs, other.macs) && slices.Equal(h.claims, other.claims)
}

func (h hardware) String() string { return strings.Join(slices.Concat(h.macs, h.claims), " ") }

func newSnapshot(r ref, o *manifest) *snapshot {
	annotations := o.GetAnnotations()
	s := &snapshot{
		ref: r, revision: revisionOf(o), uid: o.GetUID(), terminating: o.GetDeletionTimestamp() != nil,
		origin: cmp.Or(types.UID(annotations[originAnnotation]), o.GetUID()), applied: annotations[appliedAnnotation] != "",
	}
	if owner := metav1.GetControllerOf(o); owner != nil {
		s.owner = owner.UID
	}
	switch r.kind {
	case kindNode:
		s.ready, s.override = condition(o, "Ready")["status"] == "True", annotations[overrideAnnotation]
		s.cordoned = field[bool](o.Object, "spec.unschedulable")
	case kindPod:
		s.node = field[string](o.Object, "spec.nodeName")
	case kindPDB:
		s.allowsAll = field[any](o.Object, "spec.minAvailable") == int64(0)
	case kindVM:
		s.hardware = hardwareOf(field[map[string]any](o.Object, "spec.template.spec"))
		s.halted, s.labelled = field[string](o.Object, "spec.runStrategy") == "Halted", o.GetLabels()[clusterLabel] == r.plane
		s.guard, s.leftEtcd = annotations[guardAnnotation] == "true", annotations[leftEtcdAnnotation] == "true"
		s.backsOff = field[any](o.Object, "status.startFailure") != nil
	case kindVMI:
		s.hardware, s.node = hardwareOf(field[map[string]any](o.Object, "spec")), field[string](o.Object, "status.nodeName")
		s.installer = strings.HasPrefix(annotations[guest.KeyProgram], string(guest.Installer))
		s.ready = field[string](o.Object, "status.phase") == "Running" && annotations[guest.KeyProgram] == string(guest.OS)
	case kindVCP:
		s.observedGeneration = field[int64](o.Object, "status.observedGeneration")
		for _, m := range items(o.Object, "status.members") {
			if field[bool](m, "installed") && m["phase"] == "Healthy" {
				s.installed = append(s.installed, types.UID(field[string](m, "instance")))
			}
		}
	}
	return s
}

// hardwareOf takes the spec of a VMI, and leaves out virtual media.
func hardwareOf(spec map[string]any) (h hardware) {
	for _, nic := range items(spec, "domain.devices.interfaces") {
		h.macs = append(h.macs, field[string](nic, "macAddress"))
	}
	for _, volume := range items(spec, "volumes") {
		claim := cmp.Or(field[string](volume, "dataVolume.name"), field[string](volume, "persistentVolumeClaim.claimName"))
		if claim != "" && !strings.HasPrefix(field[string](volume, "name"), "kubevirt-redfish") {
			h.claims = append(h.claims, claim)
		}
	}
	slices.Sort(h.claims)
	return h
}

// objects holds the latest snapshot of each object that exists.
type objects map[ref]*snapshot

func (all objects) update(s *snapshot) {
	if s.gone {
		delete(all, s.ref)
	} else {
		all[s.ref] = s
	}
}

// live returns nil if the object is absent or being deleted.
func (all objects) live(r ref) *snapshot {
	if s := all[r]; s != nil && !s.terminating {
		return s
	}
	return nil
}
