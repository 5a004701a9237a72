package redfish

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"
	"strings"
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
	hint := func(allowed []string) setter {
		return orNull(checkedSetter(new(*string), MsgPropertyValueNotInList, isOneOf(allowed)))
	}
	return writable{
		"Image": p.setImage, "Inserted": valueSetter(&p.inserted), "UserName": nullableSetter(&p.user), "Password": nullableSetter(&p.password),
		"VerifyCertificate": valueSetter(&p.verify), "WriteProtected": valueSetter(&p.protected),
		"TransferMethod": hint(transferMethods), "TransferProtocolType": hint(transferProtocols),
	}
}

// setImage accepts a URL, or null or "" to eject.
func (p *mediaPatch) setImage(value json.RawMessage) MessageID {
	var image string
	if err := json.Unmarshal(value, &image); err != nil {
		return MsgPropertyValueTypeError
	}
	trimmed := strings.TrimSpace(image)
	if image != "" && !isImageURL(trimmed) {
		return MsgPropertyValueFormat
	}
	p.image = &trimmed
	return ""
}

// apply inserts or ejects, depending on the combination of properties.
func (p *mediaPatch) apply(req *request, m Machine) error {
	if p.repeatsLogin() {
		p.image = nil
	}
	if err := cmp.Or(p.checkProtected(), p.validate()); err != nil {
		return err
	}
	switch {
	case p.ejects():
		if err := req.eject(m, p.current.ID); err != nil {
			return err
		}
		return p.applyVerify(req, m)
	case p.image == nil && (p.current.Inserted || p.inserted == nil):
		return p.applyVerify(req, m)
	}
	_, err := req.insert(m, p.current.ID, Medium{Image: p.desiredImage(), UserName: stringValue(p.user), Password: stringValue(p.password), Verify: p.verify})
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

// repeatsLogin reports whether the patch writes back an inserted image with its user name. Inserting it again would fail
// for lack of the password, which reads as null.
func (p *mediaPatch) repeatsLogin() bool {
	return p.current.Inserted && p.desiredImage() == p.current.Image && stringValue(p.user) != "" && !p.changesLogin()
}

// checkProtected tolerates WriteProtected=false in an eject, and beside a CD's image.
func (p *mediaPatch) checkProtected() error {
	if valueOr(p.protected, true) || p.ejects() || p.image != nil && p.current.ID == MediaCd {
		return nil
	}
	return propertyError(MsgPropertyValueNotInList, "WriteProtected", json.RawMessage("false"))
}

// validate rejects contradictory or incomplete combinations.
func (p *mediaPatch) validate() error {
	inserts := p.inserted != nil && *p.inserted
	switch {
	case stringValue(p.password) != "" && stringValue(p.user) == "":
		return missingProperty("UserName", passwordNeedsUser)
	case inserts && p.desiredImage() == "", p.dropsImage():
		return propertyConflict("Inserted", "Image", "A device is Inserted exactly when it has an Image.")
	case p.ejects() || p.image != nil || inserts && !p.current.Inserted:
		return nil
	case p.changesLogin():
		return missingProperty("Image", "Credentials apply to one insertion.")
	case p.current.Inserted && p.changesVerify():
		return propertyConflict("VerifyCertificate", "Image", "The download has already started. Eject the medium first.")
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
	err := m.VerifyMedia(req.r.Context(), p.current.ID, *p.verify)
	if err == nil {
		req.auditChange(ReasonSettingsChanged, fmt.Sprintf(`set verifyCertificate="%t" on %s`, *p.verify, p.current.ID))
	}
	return err
}

func propertyConflict(property, other, detail string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: []string{property, other}, Related: []string{"#/" + property}, Detail: detail}
}
