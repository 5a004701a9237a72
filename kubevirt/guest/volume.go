package guest

// Volume is the type of storage that backs a disk or CD-ROM.
type Volume int

// Volume types.
const (
	NoVolume      Volume = iota // an empty drive, or media that is not hotplugged yet
	Claim                       // a PVC without an imported image
	ImportedClaim               // a PVC with an imported image
	ContainerDisk
	EmptyDisk
	ConfigDrive // cloud-init, a ConfigMap or similar
)

// Holds returns the content of a disk or CD-ROM. The VMI's annotation for the device takes precedence over the PVC's
// annotation, which takes precedence over the volume type's default. An invalid annotation yields the default and an
// error.
func Holds(kind DeviceKind, volume Volume, onVMI, onPVC string) (Content, error) {
	for _, text := range []string{onVMI, onPVC} {
		if text == "" {
			continue
		}
		c, err := ParseContent(text)
		if err != nil {
			fallback, _ := Holds(kind, volume, "", "") // cannot fail without annotations
			return fallback, err
		}
		return c, nil
	}
	switch {
	case volume == NoVolume:
		return Of(Empty), nil
	case volume == ConfigDrive:
		return Of(Data), nil
	case volume == Claim || volume == EmptyDisk:
		return Of(Blank), nil
	case kind == CDROM:
		return Of(Live), nil
	}
	return Of(OS), nil
}
