package oem

import (
	"net/url"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// BootImage is the name of the action that docs/reference/boot-image.md specifies.
const BootImage = "KubeVirt.BootImage"

// BootImageOptions are the parameters that the action has besides an image and a reset type.
type BootImageOptions struct {
	// OverwriteData is the consent to boot a VM whose disks may contain data.
	OverwriteData bool
	// Accepted also applies to the restart that follows the import.
	Accepted risk.Accepted
	// DryRun ends the request after its checks.
	DryRun bool
	// UploadSize is the size in bytes of an image that the client uploads.
	UploadSize int64
	// UploadID is the same for all VMs that are to share an upload. No response shows it, so no other client can join.
	UploadID string
}

// WithOneConsent returns options in which OverwriteData and a list of risks agree. Either is consent to overwrite data.
func (o BootImageOptions) WithOneConsent() BootImageOptions {
	if o.OverwriteData || o.Accepted.Has(risk.DataOverwritten) {
		o.OverwriteData = true
		o.Accepted = o.Accepted.With(risk.DataOverwritten)
	}
	return o
}

// BootImageWarnings come with an accepted request. Each may be "".
type BootImageWarnings struct {
	// Disruption says what the restart means for the control plane's quorum.
	Disruption string
	// Unchecked is from [UncheckedImage].
	Unchecked string
}

// ImageCheckedHeader is "true" or "false" in the response to a dry run with a URL. With "false", the last warning says why.
const ImageCheckedHeader = "X-Image-Checked"

// UncheckedImage returns the warning about a check that was not completed, or "" if cause is nil.
func UncheckedImage(cause error) string {
	if cause == nil {
		return ""
	}
	return "The image could not be checked: " + cause.Error() + "."
}

const uploadScheme = "upload:"

// UploadImage returns the value of Image for a file that the client uploads.
func UploadImage(fileName string) string { return uploadScheme + url.PathEscape(fileName) }

// UploadedName is the inverse of UploadImage. It returns "" for any other image.
func UploadedName(image string) string {
	escaped, found := strings.CutPrefix(image, uploadScheme)
	if !found || strings.ContainsAny(escaped, "/?#") {
		return ""
	}
	name, err := url.PathUnescape(escaped)
	if err != nil {
		return ""
	}
	return name
}

// ReadableImage returns the image as a person would write it: the name of an upload is not percent-encoded.
// It omits a query, which is long and may hold a signature.
func ReadableImage(image string) string {
	if name := UploadedName(image); name != "" {
		return uploadScheme + name
	}
	image, _, _ = strings.Cut(image, "?")
	return image
}

// IsUpload reports whether the image stands for an uploaded file.
func IsUpload(image string) bool { return UploadedName(image) != "" }

// BracketsHint is the remedy for [LacksBrackets].
const BracketsHint = "An IPv6 address in a URL needs brackets, as in http://[2001:db8::1]:8080/image.iso."

// LacksBrackets reports whether the host of an image's URL looks like an IPv6 address without brackets.
func LacksBrackets(image string) bool {
	_, rest, _ := strings.Cut(image, "://")
	authority, _, _ := strings.Cut(rest, "/")
	return strings.Count(authority, ":") > 1 && !strings.ContainsAny(authority, "[@")
}
