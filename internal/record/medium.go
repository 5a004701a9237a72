package record

// WasEjectedFrom reports whether the value of the annotation markers.MediaCd shows that the VMI with that UID has lost the disc
// while it ran.
func WasEjectedFrom(annotation, vmi string) bool {
	var medium struct {
		EjectedFrom string `json:"ejectedFrom"`
	}
	return Decode(annotation, &medium) == nil && medium.EjectedFrom == vmi
}

// HoldsImage reports whether the value of the annotation markers.MediaCd has an imported image. Its volume need not be in the
// VM's template.
func HoldsImage(annotation string) bool {
	var medium struct {
		State string `json:"state"`
	}
	return Decode(annotation, &medium) == nil && medium.State == MediumReady
}

// MediumReady is the stored state of an imported image.
const MediumReady = "ready"
