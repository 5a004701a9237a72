package record

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"

// NamesakesAnnotation holds [Namesakes]. The server writes it where system IDs are bare names.
const NamesakesAnnotation = markers.Prefix + "namesakes"

// NamesakesVersion is the format that this code writes.
const NamesakesVersion = 1

// Namesakes says that the VM's name was taken when the VM came. Clients that use the bare name may mean one of those older VMs,
// even after it was deleted. The VM's owner can read the record, so it does not say which VMs they are.
type Namesakes struct {
	// Version is the format version. A value with a newer one is never modified.
	Version int `json:"v"`
	// VM is a UID, because clones and restores copy annotations.
	VM string `json:"vm"`
	// Older is the highest number of older VMs of the same name that were exposed at one time.
	Older int `json:"older"`
}

// ParseNamesakes returns the zero value unless the annotation is valid, and about the VM with that UID.
func ParseNamesakes(value, uid string) Namesakes {
	var n Namesakes
	if value == "" {
		return n
	}
	if err := Decode(value, &n); n.Version <= NamesakesVersion && (err != nil || n.VM != uid) {
		return Namesakes{}
	}
	return n
}
