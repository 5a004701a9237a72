package redfish

import (
	"log/slog"
	"strings"
)

// Change is what a client asks of a machine's configuration. Members that are nil stay as they are.
type Change struct {
	// Enabled and Target are the boot override, two independent values: it is armed while neither is Disabled
	// or None. A Target alone arms it again with the Enabled value that is reported.
	Enabled *BootOverrideEnabled
	Target  *BootSource
	// Next is the one of [Boot].Devices that the target [BootNext] boots; the zero value chooses none.
	Next *BootDevice
	// UEFI chooses the firmware of the next start, UEFI or BIOS. It reads back at once.
	UEFI *bool
	// SecureBoot of the next start; needs UEFI.
	SecureBoot *bool
	// Order is the ids of all of [Boot].Devices in the order in which firmware is to try them.
	Order []string
}

// attrs are the values of the change for the audit record: enumerations and names of devices.
func (c *Change) attrs() []slog.Attr {
	var attrs []slog.Attr
	if c.Enabled != nil {
		attrs = append(attrs, slog.String("override", string(*c.Enabled)))
	}
	if c.Target != nil {
		attrs = append(attrs, slog.String("target", string(*c.Target)))
	}
	if c.Next != nil {
		attrs = append(attrs, slog.String("next", c.Next.ID))
	}
	if c.UEFI != nil {
		attrs = append(attrs, slog.Bool("uefi", *c.UEFI))
	}
	if c.SecureBoot != nil {
		attrs = append(attrs, slog.Bool("secureBoot", *c.SecureBoot))
	}
	if c.Order != nil {
		attrs = append(attrs, slog.String("order", strings.Join(c.Order, " ")))
	}
	return attrs
}

// conflict names the property of a change that the machine does not allow, and the one that stands against it.
func (c *Change) conflict() []string {
	switch {
	case c.Target != nil && *c.Target == BootNext && c.Enabled != nil && *c.Enabled == BootContinuous:
		return []string{"BootSourceOverrideEnabled", "BootSourceOverrideTarget"}
	case c.SecureBoot != nil:
		return []string{"SecureBootEnable", "BootSourceOverrideMode"}
	case c.UEFI != nil:
		return []string{"BootSourceOverrideMode", "SecureBootEnable"}
	case c.Order != nil:
		return []string{"BootOrder", "BootOptions"}
	case c.Next != nil, c.Target != nil && *c.Target == BootNext:
		return []string{"BootSourceOverrideTarget", "BootNext"}
	default:
		return []string{"BootSourceOverrideTarget", "BootOptions"}
	}
}

// MediaID is the Id of a virtual media device.
type MediaID string

// The virtual media devices of every machine.
const (
	MediaCd  MediaID = "Cd"
	MediaUSB MediaID = "USBStick"
)

// Medium is what a client asks to be inserted.
type Medium struct {
	// Image is an http or https URL.
	Image string
	// UserName and Password are for the image's server; empty without, and no Password comes without a UserName.
	UserName, Password string
	// Verify says whether the certificate of the image's server is verified; nil leaves it to what the device was
	// told, or the configuration.
	Verify *bool
}

// VirtualMedia is the state of a virtual media device.
type VirtualMedia struct {
	ID MediaID
	// Image is the URL as the client gave it; empty for an empty device.
	Image string
	// Inserted is true as soon as an import has begun, and false once it has failed.
	Inserted bool
	// UserName for the image's server; empty without.
	UserName string
	// Verify reports whether the certificate of the image's server is verified; of the next image while none is
	// inserted.
	Verify bool
	Status Status
}
