package redfish

import (
	"encoding/json"
	"errors"
	"net/http"
)

// mediaPatch is a PATCH of a virtual media device.
type mediaPatch struct {
	current   *VirtualMedia
	image     *string // empty for null
	inserted  *bool
	user      *string
	password  *string
	verify    *bool
	protected *bool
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
		"Inserted": valueSetter(&p.inserted), "UserName": nullableSetter(&p.user), "Password": nullableSetter(&p.password), "VerifyCertificate": valueSetter(&p.verify),
		"WriteProtected": func(value json.RawMessage) MessageID {
			if msg := valueSetter(&p.protected)(value); msg != "" {
				return msg
			}
			if !*p.protected {
				return MsgPropertyValueNotInList
			}
			return ""
		},
		"TransferMethod":       orNull(enumSetter(&method, transferMethods)),
		"TransferProtocolType": orNull(enumSetter(&protocol, transferProtocols)),
	}
}

// apply inserts or ejects, depending on the combination of properties.
func (p *mediaPatch) apply(req *request, m Machine) error {
	if err := p.validate(); err != nil {
		return err
	}
	switch {
	case p.ejects():
		if err := m.EjectMedia(req.r.Context(), p.current.ID); err != nil {
			return err
		}
		return p.applyVerify(req, m)
	case p.image == nil && (p.current.Inserted || p.inserted == nil):
		return p.applyVerify(req, m)
	}
	req.auditImage(p.desiredImage())
	_, err := m.InsertMedia(req.r.Context(), p.current.ID, Medium{Image: p.desiredImage(), UserName: stringValue(p.user), Password: stringValue(p.password), Verify: p.verify})
	if errors.Is(err, ErrInvalid) {
		return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueError, Args: []string{"Image"}, Related: []string{"#/Image"}, Err: err}
	}
	return insertError(err)
}

func (p *mediaPatch) desiredImage() string {
	if p.image != nil {
		return *p.image
	}
	return p.current.Image
}

func (p *mediaPatch) ejects() bool {
	return p.inserted != nil && !*p.inserted || p.image != nil && *p.image == ""
}

// validate rejects contradictory or incomplete combinations.
func (p *mediaPatch) validate() error {
	inserts := p.inserted != nil && *p.inserted
	switch {
	case stringValue(p.password) != "" && stringValue(p.user) == "":
		return missingProperty("UserName")
	case inserts && p.desiredImage() == "", p.dropsImage():
		return propertyConflict("Inserted", "Image")
	case p.ejects() || p.image != nil || inserts && !p.current.Inserted:
		return nil
	case p.changesLogin():
		return missingProperty("Image")
	case p.current.Inserted && p.changesVerify():
		return propertyConflict("VerifyCertificate", "Image") // the download has already started
	default:
		return nil
	}
}

// dropsImage reports whether the patch sets a new image without inserting it, which a device cannot store.
func (p *mediaPatch) dropsImage() bool {
	return p.ejects() && p.desiredImage() != "" && p.desiredImage() != p.current.Image
}

func (p *mediaPatch) changesLogin() bool {
	return stringValue(p.password) != "" || p.user != nil && *p.user != p.current.UserName
}

func (p *mediaPatch) changesVerify() bool { return p.verify != nil && *p.verify != p.current.Verify }

// applyVerify sets the device's default for later insertions.
func (p *mediaPatch) applyVerify(req *request, m Machine) error {
	emptied := p.ejects() && p.current.Image != "" // current.Verify described the ejected image
	if p.verify == nil || !p.changesVerify() && !emptied {
		return nil
	}
	return m.VerifyMedia(req.r.Context(), p.current.ID, *p.verify)
}

func propertyConflict(property, other string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: []string{property, other}, Related: []string{"#/" + property}}
}
