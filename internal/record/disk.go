package record

// PlainVM holds the evidence about the disks of a VM for which the controller keeps no records.
type PlainVM struct {
	UID string
	// HasStarted is true if the VM has had a VMI, or is a restored or cloned copy of one that may have.
	HasStarted bool
	// HasBootedNothing is the result of [Installation.HasBootedNothing].
	HasBootedNothing bool
	IsRestoring      bool
	// Disks are those that keep what a guest writes.
	Disks []Disk
}

// DataReason is zero only with evidence that each disk began empty, and that no guest has run since.
func (vm PlainVM) DataReason() DataReason {
	if vm.IsRestoring {
		return DataReason{Cause: DataRestoring}
	}
	if vm.HasStarted && !vm.HasBootedNothing {
		return DataReason{Cause: DataStarted}
	}
	for _, d := range vm.Disks {
		if !d.HasBlankTemplate {
			return DataReason{Cause: DataNoBlankTemplate, Disk: d.Name}
		}
		if !d.BeganEmpty(vm.UID) {
			return DataReason{Cause: DataReusedVolume, Disk: d.Name}
		}
	}
	return DataReason{}
}

// Disk says where the volume of a VM's disk comes from.
type Disk struct {
	Name string
	// HasBlankTemplate is true if the VM has a [VolumeTemplate] for the disk's claim, and that is blank.
	HasBlankTemplate bool
	Claim            ClaimOrigin
}

// BeganEmpty reports whether the VM with that UID has had the disk's volume created blank. The age of a claim proves
// nothing: a new claim can bind an old volume, and KubeVirt takes over any DataVolume that has a template's name.
func (d Disk) BeganEmpty(vm string) bool {
	willBeCreated := !d.Claim.Exists
	wasCreated := d.Claim.NewFor != "" && d.Claim.NewFor == vm
	return d.HasBlankTemplate && (willBeCreated || wasCreated)
}

// VolumeTemplate holds the fields of a dataVolumeTemplate that tell where its content comes from.
type VolumeTemplate struct {
	Annotations    map[string]string
	HasBlankSource bool
	// SelectsVolume is true if its claim has a volumeName or a selector.
	SelectsVolume bool
}

// IsBlank reports whether the template asks for a new, empty volume.
func (t VolumeTemplate) IsBlank() bool {
	_, prefersStaticVolume := t.Annotations[staticVolumeAnnotation]
	takesExistingVolume := t.SelectsVolume || prefersStaticVolume || isMarkedRestored(t.Annotations)
	return t.HasBlankSource && !takesExistingVolume
}
