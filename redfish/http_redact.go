package redfish

import (
	"cmp"
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// redactable is implemented by resources that have an image URL, whose path or query is often a credential. Only
// those who may insert media see it; they compare the whole URL with their own.
type redactable interface {
	// redact returns the resource without the URL's secrets, or nil if it has none.
	redact() resource
}

var (
	_ redactable = virtualMedia{}
	_ redactable = computerSystem{}
)

func (v virtualMedia) redact() resource {
	image := stringValue(v.Image)
	public := withoutSecrets(image)
	if public == image {
		return nil
	}
	v.Image, v.ImageName = &public, optional(imageName(public))
	return v
}

func (s computerSystem) redact() resource {
	image := stringValue(s.Boot.HTTPURI)
	public := withoutSecrets(image)
	if public == image {
		return nil
	}
	s.Boot.HTTPURI = &public
	return s
}

// withoutSecrets returns the scheme and host of an image URL. An upload keeps its name, which gives no access to it.
func withoutSecrets(image string) string {
	if image == "" || oem.IsUpload(image) {
		return image
	}
	return cmp.Or(serverOf(image), redacted) // the legacy implementation or an edit of the VM may have stored any text
}

// authorizeMedia returns ErrDenied if the caller may not insert media into the request's VM.
func (req *request) authorizeMedia() error {
	if !needComponents.allows(&req.principal, "") {
		return ErrDenied
	}
	return req.target.AuthorizeMedia(req.r.Context())
}

// redactFor returns the form of a response that the caller may see. If that is unknown it fails, because a client that
// misses its own URL would replace the medium.
func (req *request) redactFor(resp *response) (*response, error) {
	if resp.redacted == nil {
		return resp, nil
	}
	err := req.authorizeMedia()
	if errors.Is(err, ErrDenied) {
		return resp.redacted, nil
	}
	if err != nil {
		return nil, err
	}
	return resp, nil
}
