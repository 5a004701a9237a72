package model

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unique"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

// Wire is the JSON form W of an API object, which converts to its cached form R.
type Wire[W any, R Object] interface {
	*W
	Convert() (R, error)
}

func (w *WireVM) Convert() (*VM, error) {
	id, err := w.Metadata.convert()
	if err != nil {
		return nil, err
	}
	r := &VM{
		Meta: id, Generation: w.Metadata.Generation, Labels: internLabels(w.Metadata.Labels),
		RunStrategy: w.Spec.RunStrategy, StatusStrategy: w.Status.RunStrategy,
		Template: w.Spec.Template.Spec.hardware(), PrintableStatus: intern(w.Status.PrintableStatus),
		HasVMI: w.Status.Created, Conditions: convertConditions(w.Status.Conditions),
	}
	r.ObservedGeneration = w.Status.Observed
	r.everStarted = w.Status.Created || w.Status.Observed != 0 || w.isRestored()
	if a := w.Metadata.Annotations; a != nil {
		r.Annotations, r.HasAnnotations = a.Annotations, true
		r.AwaitsNode, r.Protection = a.AwaitsNode == "true", protections[a.ResetProtection]
		r.DiskFirst, r.HealthyVMI = a.DiskFirst == "true", a.HealthyVMI
		r.HarvesterManual = RunStrategy(a.Harvester) == Manual
	}
	r.LegacyMarkers = w.Metadata.legacyMarkers()
	if w.Spec.RunStrategy == "" {
		r.UsesSpecRunning = true
		r.RunStrategy = Halted
		if w.Spec.Running != nil && *w.Spec.Running {
			r.RunStrategy = Always
		}
	}
	r.Instancetype = intern(w.Spec.Instancetype.String())
	r.Preference = intern(w.Spec.Preference.String())
	r.Revisions = w.revisions()
	r.Optional = w.optionalFields()
	r.Template.Present.Metadata = w.templateMetadata()
	for _, q := range w.Status.Requests {
		r.Requests = append(r.Requests, ChangeRequest{intern(q.Action), q.UID})
	}
	if r.Labels[markers.ManagedBy] == markers.Product {
		r.Template.markBlank()
	}
	r.Template.applyDataVolumeTemplates(w.Spec.DataVolumeTemplates)
	return r, nil
}

// isRestored reports whether KubeVirt or Velero has restored or cloned the VM. It then lacks the status of the original.
func (w *WireVM) isRestored() bool {
	annotations := w.Metadata.Annotations
	return annotations != nil && annotations.LastRestore != "" || w.Metadata.Labels[record.VeleroRestoreLabel] != ""
}

func (w *WireVM) templateMetadata() TemplateMetadata {
	metadata := w.Spec.Template.Metadata
	if metadata == nil {
		return NoMetadata
	}
	for name := range metadata.Annotations {
		if name != BootRecordAnnotation {
			return OtherAnnotations
		}
	}
	return NoOtherAnnotations
}

// optionalFields returns nil if none is set.
func (w *WireVM) optionalFields() *OptionalFields {
	fields := OptionalFields{
		Snapshot:        w.Status.Snapshot,
		Restore:         w.Status.Restore,
		Hostname:        w.Spec.Template.Spec.Hostname,
		MigratesVolumes: w.Spec.VolumesStrategy == "Migration",
		StartsPaused:    w.Spec.Template.Spec.StartStrategy == "Paused",
		ProbesLiveness:  w.Spec.Template.Spec.LivenessProbe != nil,
		TracksBlocks:    w.Status.BlockTracking.State == "Enabled",
	}
	if attach := w.Spec.Template.Spec.Domain.Devices.PodInterface; attach != nil {
		fields.NoPodInterface = !*attach
	}
	if firmware := w.Spec.Template.Spec.Domain.Firmware; firmware != nil {
		fields.BootsKernel = firmware.KernelBoot.Container.KernelPath != ""
	}
	if metadata := w.Spec.Template.Metadata; metadata != nil {
		fields.BootRecord = metadata.Annotations[BootRecordAnnotation]
	}
	if annotations := w.Metadata.Annotations; annotations != nil {
		fields.Member = record.ParseMemberReport(annotations.Member)
		fields.Manufacturer = parseProductName(annotations.Manufacturer)
		fields.Model = parseProductName(annotations.Model)
	}
	if f := w.Status.StartFailure; f != nil {
		fields.StartFailures, fields.RetryAfter = f.Count, f.RetryAfter
	}
	if fields == (OptionalFields{}) {
		return nil
	}
	return new(fields)
}

func (w *WireVMI) Convert() (*VMI, error) {
	id, err := w.Metadata.convert()
	if err != nil {
		return nil, err
	}
	s := &w.Status
	r := &VMI{
		Meta: id, Hardware: w.Spec.hardware(), Phase: intern(s.Phase), Node: intern(s.NodeName), Conditions: convertConditions(s.Conditions),
		Topology: topologyOf(s.Topology.Sockets, s.Topology.Cores, s.Topology.Threads), Memory: int64(s.Memory.GuestCurrent), GuestOS: intern(s.GuestOS.PrettyName),
	}
	r.probesReadiness = w.Spec.ReadinessProbe != nil
	if a := w.Metadata.Annotations; a != nil {
		r.Hardware.installerOnce = ParseBootState(a.BootRecord).IsArmed()
	}
	for _, t := range s.Transitions {
		if t.Phase == PhaseRunning {
			r.RunningSince = t.At
		}
		if t.Phase == PhaseFailed {
			r.outlastedGrace = r.isGraceOver(t.At)
		}
	}
	for _, n := range s.Interfaces {
		r.NICs = append(r.NICs, NICStatus{Name: intern(n.Name), MAC: n.MAC, Down: n.LinkState == "down", Addresses: n.Addresses})
	}
	for _, v := range s.Volumes {
		state := VolumeStatus{Name: intern(v.Name), Bytes: v.Size, ready: v.Phase == "Ready"}
		if v.Claim != nil {
			state.Bytes = max(v.Size, int64(v.Claim.Capacity.Storage), int64(v.Claim.Requests.Storage))
			state.pvc = VolumeNames.FindString(v.Claim.Name)
		}
		r.Volumes = append(r.Volumes, state)
	}
	return r, nil
}

func (w *WirePVC) Convert() (*PVC, error) {
	id, err := w.Metadata.convert()
	if err != nil {
		return nil, err
	}
	size := int64(w.Status.Capacity.Storage)
	if size == 0 {
		size = int64(w.Spec.Resources.Requests.Storage)
	}
	r := &PVC{Meta: id, Bytes: size, Bound: w.Status.Capacity.Storage > 0, ReadWriteMany: slices.Contains(w.Spec.AccessModes, "ReadWriteMany")}
	r.StateOf = w.Metadata.Labels[record.PersistentStateLabel]
	r.Block = w.Spec.VolumeMode == "Block"
	r.Class = intern(w.Spec.Class)
	r.Node = intern(w.Metadata.VolumeAnnotations["volume.kubernetes.io/selected-node"])
	r.Origin = record.Claim{
		Labels: w.Metadata.Labels, Annotations: w.Metadata.VolumeAnnotations, SourceKind: w.Spec.DataSource.Kind, VolumeName: w.Spec.VolumeName,
	}.Origin()
	if volume := w.Metadata.volume(id); volume.OwnerUID != "" { // a DataVolume's PVC is not owned by the VM
		volume.BuiltIn, volume.Bytes, volume.Block = true, size, r.Block
		volume.SourceSize = w.Metadata.sourceSize()
		r.MediaVolume = volume
	}
	return r, nil
}

func (m *wireMeta) convert() (Meta, error) {
	version, err := strconv.ParseUint(m.ResourceVersion, 10, 64)
	if err != nil {
		return Meta{}, fmt.Errorf("invalid resourceVersion of %s/%s: %w", m.Namespace, m.Name, err)
	}
	return Meta{
		Key: Key{intern(m.Namespace), m.Name}, UID: m.UID, ResourceVersion: version,
		Created: m.CreationTimestamp, Deleted: m.DeletionTimestamp,
	}, nil
}

// String returns "Kind/name", or only the name for the default kind.
func (m *wireMatcher) String() string {
	if m == nil || m.Name == "" {
		return ""
	}
	if m.Kind == "" {
		return m.Name
	}
	return m.Kind + "/" + m.Name
}

// revisions returns the names of the ControllerRevisions of the instance type and the preference.
func (w *WireVM) revisions() string {
	var names []string
	for _, m := range []*wireMatcher{w.Spec.Instancetype, w.Spec.Preference} {
		if m != nil {
			names = append(names, m.RevisionName)
		}
	}
	for _, ref := range []*wireRef{w.Status.InstancetypeRef, w.Status.PreferenceRef} {
		if ref != nil && ref.Revision != nil {
			names = append(names, ref.Revision.Name)
		}
	}
	return strings.Join(names, "/")
}

func convertConditions(wire []wireCondition) Conditions {
	list := make([]Condition, len(wire))
	for i, c := range wire {
		list[i] = Condition{c.Type, c.Status, c.Reason, imagesource.Scrub(c.Message), c.LastTransitionTime}
	}
	return PackConditions(list...)
}

// intern deduplicates a string. Most strings repeat across VMs.
func intern(s string) string {
	if s == "" {
		return ""
	}
	return unique.Make(s).Value()
}

func internLabels(labels map[string]string) map[string]string {
	if len(labels) == 0 {
		return nil
	}
	interned := make(map[string]string, len(labels))
	for k, v := range labels {
		interned[intern(k)] = intern(v)
	}
	return interned
}
