package record

// WasEjectedFrom reports whether the value of the annotation markers.MediaCd shows that the VMI with that UID has lost the disc
// while it ran.
func WasEjectedFrom(annotation, vmi string) bool {
	var medium struct {
		EjectedFrom string `json:"ejectedFrom"`
	}
	return Decode(annotation, &medium) == nil && medium.EjectedFrom == vmi
}
