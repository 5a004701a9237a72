package redfish

import (
	"net/url"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// MediaID is the Id of a virtual media device.
type MediaID string

// Every VM has these devices.
const (
	MediaCd  MediaID = "Cd"
	MediaUSB MediaID = "USBStick"
)

// Medium is an image to insert.
type Medium struct {
	// Image is an http or https URL.
	Image string
	// UserName and Password are optional credentials for the image server. Password requires UserName.
	UserName, Password string
	// Verify enables TLS verification of the image server. Nil uses the device's or the configured default.
	Verify *bool
	// Replace takes the place of another medium instead of failing with ErrConflict. If Image is refused, that one stays.
	Replace bool
	// Accepted is the list of InsertMedia. BootImage has its own in its options.
	Accepted risk.Accepted
}

// VirtualMedia is the state of a virtual media device.
type VirtualMedia struct {
	ID MediaID
	// Image is the URL as the client gave it; empty for an empty device.
	Image string
	// Inserted is true as soon as an import has begun, and false once it has failed.
	Inserted bool
	// UserName is the login for the image server, if any.
	UserName string
	// Verify reports whether TLS is verified for this image or, in an empty device, the next.
	Verify bool
	Status Status
}

const maxImageURL = 4096 // bytes

// isImageURL checks syntax only. It rejects credentials in the URL, which every reader of the device would see.
func isImageURL(image string) bool {
	u, err := url.Parse(image)
	return err == nil && len(image) <= maxImageURL && (u.Scheme == "http" || u.Scheme == "https") && u.Hostname() != "" && u.User == nil && u.Fragment == ""
}

// serverOf returns the scheme and host of a URL, or "". The rest may be secret.
func serverOf(uri string) string {
	u, err := url.Parse(uri)
	if err != nil || !isImageURL(uri) {
		return ""
	}
	return u.Scheme + "://" + text.Truncate(u.Host, maxShownValue)
}
