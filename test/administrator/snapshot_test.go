package administrator

import (
	"cmp"
	"maps"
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
	ownerKind         string
	gone, terminating bool
	// origin is the UID, or that of the object from which this one was restored.
	origin types.UID
	// applied is true if the administrator created it, or its DataVolume.
	applied bool

	// image is the digest of what was imported into a claim, or "".
	image string
	// node is that of a VMI or a pod.
	node string
	// ready is true for a node that is Ready, and for a VMI that runs an installed system.
	ready bool
	// hardware is that of a VM or a VMI.
	hardware hardware
	// labelled is true if it has the label of its control plane.
	labelled bool
	// These describe a VMI. installer is true if it runs one.
	running, installer, agentStopped, etcdStopped, unschedulable bool
	// These describe a VM.
	halted, staysOff, guard, leftEtcd, backsOff, overridesBoot bool
	// These describe a node. draining is true if it is cordoned or has a drain's taint. The others are its annotations.
	draining                 bool
	override, planeOverrides string
	// instances holds the VMIs in the status of a vcp, and installed those that it reports as installed and healthy.
	instances, installed []types.UID
	observedGeneration   int64
	// phases has the phase of each member that a vcp reports as installed.
	phases map[string]string
	// blank holds the members whose disks a vcp reports as blank.
	blank []string
	// reportsLoss is true for a vcp that reports both verified etcd and QuorumLost.
	reportsLoss bool
	// allPhases lists the phase of each of its members, for a failure's message.
	allPhases []string
	// These come from the spec of a vcp.
	replicas                                                        int
	deletesDisks, allowsDowntime, needsConnection, stabilizesSlowly bool
}

// hardware is what an installation depends on.
type hardware struct {
	macs []string
	// claims has the name of each disk's claim.
	claims map[string]string
}

// equal ignores the names of the claims, which a guest cannot see.
func (h hardware) equal(other hardware) bool {
	return slices.Equal(h.macs, other.macs) && maps.EqualFunc(h.claims, other.claims, func(string, string) bool { return true })
}

func (h hardware) isIdentical(other hardware) bool {
	return h.equal(other) && maps.Equal(h.claims, other.claims)
}

// diskOf returns "" if no disk has the claim.
func (h hardware) diskOf(claim string) string {
	for disk, name := range h.claims {
		if name == claim {
			return disk
		}
	}
	return ""
}

func (h hardware) String() string {
	return strings.Join(slices.Concat(h.macs, slices.Sorted(maps.Values(h.claims))), " ")
}

func newSnapshot(r ref, o *manifest) *snapshot {
	annotations := o.GetAnnotations()
	s := &snapshot{
		ref: r, revision: revisionOf(o), uid: o.GetUID(), terminating: o.GetDeletionTimestamp() != nil,
		origin: cmp.Or(types.UID(annotations[originAnnotation]), o.GetUID()), applied: annotations[appliedAnnotation] != "",
		labelled: o.GetLabels()[clusterLabel] == r.plane,
	}
	if owner := metav1.GetControllerOf(o); owner != nil {
		s.owner, s.ownerKind = owner.UID, owner.Kind
	}
	switch r.kind {
	case kindNode:
		s.ready, s.override = condition(o, "Ready")["status"] == "True", annotations[overrideAnnotation]
		s.draining, s.planeOverrides = isDraining(o), annotations[planeOverridesAnnotation]
	case kindPod:
		s.node = field[string](o.Object, "spec.nodeName")
	case kindClaim:
		s.image = annotations[guest.KeyContentSHA256]
	case kindVM:
		s.hardware = hardwareOf(field[map[string]any](o.Object, "spec.template.spec"))
		s.halted, s.overridesBoot = field[string](o.Object, "spec.runStrategy") == "Halted", annotations[bootAnnotation] != ""
		s.guard, s.leftEtcd = annotations[guardAnnotation] == "true", annotations[leftEtcdAnnotation] == "true"
		s.backsOff, s.staysOff = field[any](o.Object, "status.startFailure") != nil, field[string](o.Object, "spec.runStrategy") == "RerunOnFailure"
	case kindVMI:
		s.hardware, s.node = hardwareOf(field[map[string]any](o.Object, "spec")), field[string](o.Object, "status.nodeName")
		for _, migrated := range items(o.Object, "status.migratedVolumes") { // its spec names claims that it does not use yet
			s.hardware.claims[field[string](migrated, "volumeName")] = field[string](migrated, "sourcePVCInfo.claimName")
		}
		s.installer = strings.HasPrefix(annotations[guest.KeyProgram], string(guest.Installer))
		s.agentStopped, s.etcdStopped = annotations[guest.KeyAgent] == "false", annotations[etcdStoppedAnnotation] != ""
		s.unschedulable = condition(o, "PodScheduled")["reason"] == "Unschedulable"
		s.running = field[string](o.Object, "status.phase") == "Running"
		s.ready = s.running && annotations[guest.KeyProgram] == string(guest.OS) && annotations[guest.KeyHanging] != "true"
	case kindVCP:
		s.describeVCP(o)
	}
	return s
}

func isDraining(node *manifest) bool {
	isDrainTaint := func(taint map[string]any) bool {
		return taint["effect"] == "NoSchedule" && slices.Contains(drainTaints, field[string](taint, "key"))
	}
	return field[bool](node.Object, "spec.unschedulable") || slices.ContainsFunc(items(node.Object, "spec.taints"), isDrainTaint)
}

func (s *snapshot) describeVCP(o *manifest) {
	s.observedGeneration, s.replicas = field[int64](o.Object, "status.observedGeneration"), int(field[int64](o.Object, "spec.replicas"))
	s.deletesDisks, s.allowsDowntime = field[string](o.Object, "spec.deletionPolicy") == "Delete", field[bool](o.Object, "spec.allowDowntime")
	s.reportsLoss = condition(o, "EtcdVerified")["status"] == "True" && condition(o, "Available")["reason"] == "QuorumLost"
	acceptsRule := slices.Contains(field[[]any](o.Object, "spec.acceptedRules"), any(etcdHealthRule))
	s.needsConnection = field[any](o.Object, "spec.health.target") == nil && !acceptsRule
	s.stabilizesSlowly = field[string](o.Object, "spec.health.stabilization") == slowStabilization
	s.phases = map[string]string{}
	for _, m := range items(o.Object, "status.members") {
		s.allPhases = append(s.allPhases, field[string](m, "name")+" "+field[string](m, "phase"))
		if m["data"] == "Blank" {
			s.blank = append(s.blank, field[string](m, "name"))
		}
		if field[bool](m, "installed") {
			s.phases[field[string](m, "name")] = field[string](m, "phase")
		}
		instance := types.UID(field[string](m, "instance"))
		s.instances = append(s.instances, instance)
		if field[bool](m, "installed") && m["phase"] == "Healthy" {
			s.installed = append(s.installed, instance)
		}
	}
}

// hardwareOf takes the spec of a VMI, and leaves out virtual media.
func hardwareOf(spec map[string]any) hardware {
	h := hardware{claims: map[string]string{}}
	for _, nic := range items(spec, "domain.devices.interfaces") {
		h.macs = append(h.macs, field[string](nic, "macAddress"))
	}
	for _, volume := range items(spec, "volumes") {
		if disk := field[string](volume, "name"); claimOf(volume) != "" && !strings.HasPrefix(disk, "kubevirt-redfish") {
			h.claims[disk] = claimOf(volume)
		}
	}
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
