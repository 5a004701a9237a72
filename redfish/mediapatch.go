package redfish

import (
	"encoding/json"
	"errors"
	"net/http"
)

// mediaPatch is a PATCH of a virtual media device.
type mediaPatch struct {
	was      *VirtualMedia
	image    *string // empty for null
	inserted *bool
	user     *string
	password *string
	verify   *bool
	same     *bool // WriteProtected and the like, which have one value
}

func (p *mediaPatch) writable() writable {
	var protocol, method *string
	return writable{
		"Image": func(value json.RawMessage) MessageID {
			var image *string
			if err := json.Unmarshal(value, &image); err != nil {
				return MsgPropertyValueTypeError
			}
			if image != nil && !isImageURL(*image) {
				return MsgPropertyValueFormat
			}
			empty := ""
			if p.image = image; image == nil {
				p.image = &empty
			}
			return ""
		},
		"Inserted": plain(&p.inserted), "UserName": nullable(&p.user), "Password": nullable(&p.password), "VerifyCertificate": plain(&p.verify),
		"WriteProtected": func(value json.RawMessage) MessageID {
			if wrong := plain(&p.same)(value); wrong != "" {
				return wrong
			}
			if !*p.same {
				return MsgPropertyValueNotInList
			}
			return ""
		},
		"TransferMethod":       orNull(oneOf(&method, []string{transferStream})),
		"TransferProtocolType": orNull(oneOf(&protocol, []string{protocolHTTP, protocolHTTPS})),
	}
}

// apply inserts or ejects as the properties together say.
func (p *mediaPatch) apply(c *call, m Machine) error {
	if err := p.refusal(); err != nil {
		return err
	}
	switch {
	case p.ejects():
		if err := m.EjectMedia(c.r.Context(), p.was.ID); err != nil {
			return err
		}
		return p.verifies(c, m)
	case p.image == nil && (p.was.Inserted || p.inserted == nil):
		return p.verifies(c, m)
	}
	c.auditImage(p.wanted())
	_, err := m.InsertMedia(c.r.Context(), p.was.ID, Medium{Image: p.wanted(), UserName: text(p.user), Password: text(p.password), Verify: p.verify})
	if errors.Is(err, ErrInvalid) {
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueError, Args: []string{"Image"}, Related: []string{"#/Image"}, Err: err}
	}
	return insertFailure(err)
}

// wanted is the image that the device is to have; empty for none.
func (p *mediaPatch) wanted() string {
	if p.image != nil {
		return *p.image
	}
	return p.was.Image
}

func (p *mediaPatch) ejects() bool {
	return p.inserted != nil && !*p.inserted || p.image != nil && *p.image == ""
}

// refusal is why the properties together make no sense; nil when they do.
func (p *mediaPatch) refusal() error {
	inserts := p.inserted != nil && *p.inserted
	switch {
	case text(p.password) != "" && text(p.user) == "":
		return needs("UserName")
	case inserts && p.wanted() == "", p.dropsImage():
		return conflicting("Inserted", "Image")
	case p.ejects() || p.image != nil || inserts && !p.was.Inserted:
		return nil
	case p.login():
		return needs("Image")
	case p.was.Inserted && p.reverses():
		return conflicting("VerifyCertificate", "Image") // it has been fetched, or is being
	default:
		return nil
	}
}

// dropsImage reports whether another image is given that is not to be inserted, which no device can keep.
func (p *mediaPatch) dropsImage() bool {
	return p.ejects() && p.wanted() != "" && p.wanted() != p.was.Image
}

// login reports whether another login is given than the device has.
func (p *mediaPatch) login() bool {
	return text(p.password) != "" || p.user != nil && *p.user != p.was.UserName
}

// reverses reports whether the certificates of sources are to be treated otherwise than the device says.
func (p *mediaPatch) reverses() bool { return p.verify != nil && *p.verify != p.was.Verify }

// verifies tells the device what insertions to come do that do not say it.
func (p *mediaPatch) verifies(c *call, m Machine) error {
	emptied := p.ejects() && p.was.Image != "" // what the device said was of that image
	if p.verify == nil || !p.reverses() && !emptied {
		return nil
	}
	return m.VerifyMedia(c.r.Context(), p.was.ID, *p.verify)
}

// conflicting refuses a property that another one, as it is now, does not allow.
func conflicting(property, other string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: []string{property, other}, Related: []string{"#/" + property}}
}
