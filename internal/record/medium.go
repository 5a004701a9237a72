package record

// IsInstalling reports whether the value of the annotation markers.MediaCd shows an image that has had a one-time boot, and
// whose installer the server has not seen finish.
func IsInstalling(annotation string) bool {
	var medium struct {
		Installing bool `json:"installing"`
	}
	return Decode(annotation, &medium) == nil && medium.Installing
}

// WasEjectedFrom reports whether the value of the annotation markers.MediaCd shows that the VMI with that UID has lost the disc
// while it ran.
func WasEjectedFrom(annotation, vmi string) bool {
	var medium struct {
		EjectedFrom string `json:"ejectedFrom"`
	}
	return Decode(annotation, &medium) == nil && medium.EjectedFrom == vmi
}
