package redfish

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// The virtual CD enters and leaves BootOrder with its image, so that property changes although nobody has set it. This
// file keeps that from failing the PATCH of a client that has read the System before.

// bootWithoutMedia returns what If-Match compares in place of the properties that change with the image.
func bootWithoutMedia(m *System) map[string]string {
	others := slices.DeleteFunc(slices.Clone(m.Boot.Devices), func(d BootDevice) bool { return d == m.VirtualCD.device() })
	return map[string]string{
		"BootOrder": fmt.Sprint(others),
		"BootNext":  fmt.Sprint(m.Boot.Next), // the property is null while its device is absent
	}
}

// cdPlacement is the virtual CD's place in BootOrder. The zero value means that it is absent.
type cdPlacement struct {
	position  string // its index, or "" at the end, where a new drive appears
	insertion string // a hash
}

func newCDPlacement(m *System) cdPlacement {
	index := slices.Index(m.Boot.Devices, m.VirtualCD.device())
	if index < 0 {
		return cdPlacement{}
	}
	p := cdPlacement{insertion: shortHash([]byte(m.VirtualCD.Insertion))}
	if index < len(m.Boot.Devices)-1 {
		p.position = strconv.Itoa(index)
	}
	return p
}

// String returns the placement as a part of an ETag.
func (p cdPlacement) String() string { return p.position + "." + p.insertion }

// wasMovedSince reports whether a client has moved the CD since an ETag had that part, which is "" if the CD was absent
// or at the end.
func (p cdPlacement) wasMovedSince(part string) bool {
	position, insertion, _ := strings.Cut(part, ".")
	// An eject can remove the drive, and its position with it.
	lostWithDrive := p.position == "" && p.insertion != insertion
	return p.position != position && !lostWithDrive
}

// dropAbsentCD removes what a client has written back about a virtual CD that has left BootOrder since its read. A request
// that only moves the absent CD forward cannot be honoured, and is left for [Change.Resolve] to reject.
func (c *Change) dropAbsentCD(m *System) {
	cd := m.VirtualCD.device()
	if slices.Contains(m.Boot.Devices, cd) {
		return
	}
	id := bootOptionIDs(&System{Boot: Boot{Devices: append([]BootDevice{cd}, m.Boot.Devices...)}})[0]
	if c.Next != nil && c.Next.ID == id && m.Boot.Next == cd {
		c.Next = nil
	}
	index := slices.Index(c.Order, id)
	isLast := index == len(c.Order)-1
	setsOverride := c.Enabled != nil || c.Target != nil
	if index >= 0 && (isLast || setsOverride) {
		c.Order = slices.Delete(c.Order, index, index+1)
	}
}
