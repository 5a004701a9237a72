package redfish

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

type virtualMedia struct {
	head
	MediaTypes        []string               `json:"MediaTypes"`
	Image             *string                `json:"Image"`
	ImageName         *string                `json:"ImageName"`
	Inserted          bool                   `json:"Inserted"`
	ConnectedVia      string                 `json:"ConnectedVia"`
	WriteProtected    bool                   `json:"WriteProtected"`
	TransferProtocol  *string                `json:"TransferProtocolType"`
	TransferMethod    *string                `json:"TransferMethod"`
	UserName          *string                `json:"UserName"`
	Password          *string                `json:"Password"` // write-only: always null
	VerifyCertificate bool                   `json:"VerifyCertificate"`
	Status            statusBody             `json:"Status"`
	Actions           map[string]mediaAction `json:"Actions"`
	Writeable         []string               `json:"@Redfish.WriteableProperties"`
}

// mediaAction repeats the transfer protocols for Ironic, which does not read ActionInfo.
type mediaAction struct {
	action
	Protocols []string `json:"TransferProtocolType@Redfish.AllowableValues,omitempty"`
}

// mediaAliases holds the legacy implementation's device names.
var mediaAliases = map[string]MediaID{"cdrom0": MediaCd}

const (
	insertAction = "VirtualMedia.InsertMedia"
	ejectAction  = "VirtualMedia.EjectMedia"
)

// Values of TransferMethod and TransferProtocolType.
const (
	transferStream = "Stream"
	protocolHTTP   = "HTTP"
	protocolHTTPS  = "HTTPS"
)

// Both are only hints: the URL's scheme decides the protocol, and every image is imported.
var (
	transferProtocols = []string{protocolHTTP, protocolHTTPS}
	transferMethods   = []string{transferStream, "Upload"}
)

// virtualMediaBuilders returns the builders for the System or Manager tree. Both show the same devices.
func virtualMediaBuilders(owner func(SystemID) string) (buildCollection, buildDevice builder) {
	buildCollection = func(_ *Service, m *System, _ map[string]string) (resource, error) {
		ids := make([]MediaID, len(m.Media))
		for i := range m.Media {
			ids[i] = m.Media[i].ID
		}
		uri := owner(m.ID) + "/VirtualMedia"
		return newCollection(uri, schemaVirtualMediaCollection, "Virtual Media", linksTo(uri, ids)), nil
	}
	buildDevice = func(_ *Service, m *System, vars map[string]string) (resource, error) {
		device, err := m.findMedia(vars["VirtualMediaId"])
		if err != nil {
			return nil, err
		}
		return device.resource(owner(m.ID) + "/VirtualMedia/" + string(device.ID)), nil
	}
	return buildCollection, buildDevice
}

// findMedia returns a device by alias or by ID in any case, or ErrNotFound.
func (m *System) findMedia(name string) (*VirtualMedia, error) {
	id, alias := mediaAliases[name]
	if !alias {
		id = MediaID(name)
	}
	if i := slices.IndexFunc(m.Media, func(d VirtualMedia) bool { return strings.EqualFold(string(d.ID), string(id)) }); i >= 0 {
		return &m.Media[i], nil
	}
	return nil, ErrNotFound
}

func (d *VirtualMedia) resource(uri string) virtualMedia {
	body := virtualMedia{
		head:       newHead(uri, schemaVirtualMedia, "Virtual CD"),
		MediaTypes: []string{"CD", "DVD"}, Image: optional(d.Image), ImageName: optional(imageName(d.Image)),
		Inserted: d.Inserted, ConnectedVia: "NotConnected", WriteProtected: true, UserName: optional(d.UserName),
		VerifyCertificate: d.Verify, Status: newStatusBody(uri, d.Status), Writeable: (&mediaPatch{current: d}).writable().names(""),
		Actions: map[string]mediaAction{
			"#" + insertAction: {action{Target: uri + "/Actions/" + insertAction, Info: uri + insertInfo}, transferProtocols},
			"#" + ejectAction:  {action: action{Target: uri + "/Actions/" + ejectAction}},
		},
	}
	if d.ID == MediaUSB {
		body.Name, body.MediaTypes = "Virtual USB Stick", []string{"USBStick"}
	}
	if d.Inserted {
		body.ConnectedVia = "URI"
	}
	if d.Image != "" && !oem.IsUpload(d.Image) {
		body.TransferProtocol, body.TransferMethod = optional(transferProtocol(d.Image)), optional(transferStream)
	}
	return body
}

// imageName returns the URL's last path segment, or else its host. Clients treat an empty name as an empty device.
func imageName(image string) string {
	if name := oem.UploadedName(image); name != "" {
		return name
	}
	u, err := url.Parse(image)
	if err != nil || image == "" {
		return image
	}
	if name := path.Base(u.Path); name != "." && name != "/" {
		return name
	}
	return u.Host
}

func transferProtocol(image string) string {
	if scheme, _, _ := strings.Cut(image, ":"); strings.EqualFold(scheme, "https") {
		return protocolHTTPS
	}
	return protocolHTTP
}

// mediaDevice returns the VM and device in the URI.
func (req *request) mediaDevice() (Machine, *VirtualMedia, error) {
	m, err := req.machine()
	if err != nil {
		return nil, nil, err
	}
	device, err := m.Describe().findMedia(req.vars["VirtualMediaId"])
	return m, device, err
}

// insertMedia handles InsertMedia. It responds 202 with the import task, or 204 if the medium is already inserted.
func insertMedia(req *request) error {
	m, device, err := req.mediaDevice()
	if err != nil {
		return err
	}
	params, err := req.parseParameters(insertAction, mediaParameters...)
	if err != nil {
		return err
	}
	medium, err := parseMedium(params, device.ID)
	if err != nil {
		return err
	}
	if medium.Accepted, err = params.acceptedRisks(); err != nil {
		return err
	}
	task, err := req.insert(m, device.ID, medium)
	switch {
	case errors.Is(err, ErrInvalid):
		return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueError, Args: []string{"Image", insertAction}, Err: err}
	case err != nil:
		return insertError(err)
	case task != "":
		return req.sendAccepted(task)
	}
	req.sendNoContent()
	return nil
}

// insert inserts and audits a medium. Only the image's server is recorded: the rest of the URL may be secret.
func (req *request) insert(m Machine, device MediaID, medium Medium) (TaskID, error) {
	server := serverOf(medium.Image)
	req.auditAttrs = append(req.auditAttrs, slog.String("image", server))
	req.auditAccepted(medium.Accepted)
	task, err := m.InsertMedia(req.r.Context(), device, medium)
	if err == nil {
		req.auditChange(ReasonMediaInserted, "inserted an image from "+strconv.Quote(server)+" into "+string(device))
	}
	return task, err
}

// insertError reports an occupied device as ResourceInUse.
func insertError(err error) error {
	if errors.Is(err, ErrConflict) && !errors.Is(err, ErrConsent) {
		return &Error{Status: http.StatusConflict, Message: MsgResourceInUse, Err: err}
	}
	return err
}

// mediaParameters are accepted by both actions, because scripts reuse one body. The media type is implied by the device.
var mediaParameters = append(parameterNames(insertParameters), "MediaType", "MediaTypes")

// insertOptions are the parameters of InsertMedia that are only checked.
type insertOptions struct {
	inserted, protected bool
	method, protocol    string
}

// parseMedium parses the parameters of InsertMedia.
func parseMedium(p parameters, device MediaID) (Medium, error) {
	image, err := p.required("Image")
	if err != nil {
		return Medium{}, err
	}
	var medium Medium
	o := insertOptions{inserted: true, protected: true, method: transferStream}
	for name, dst := range map[string]any{
		"Inserted": &o.inserted, "WriteProtected": &o.protected, "UserName": &medium.UserName, "Password": &medium.Password,
		"TransferProtocolType": &o.protocol, "TransferMethod": &o.method, "VerifyCertificate": &medium.Verify,
	} {
		if err := p.optional(name, dst); err != nil {
			return Medium{}, err
		}
	}
	if medium.Replace, err = parseReplace(p); err != nil {
		return Medium{}, err
	}
	if name := o.unsupported(device); name != "" {
		return Medium{}, p.notSupported(name, valueHint(name, ""))
	}
	switch medium.Image = withScheme(strings.TrimSpace(image), o.protocol); {
	case !isImageURL(medium.Image):
		return Medium{}, p.formatError("Image", image)
	case medium.Password != "" && medium.UserName == "":
		return Medium{}, p.missing("UserName", passwordNeedsUser)
	}
	return medium, nil
}

// parseReplace returns Oem.KubeVirt.Replace. Whatever else Oem holds is meant for other vendors.
func parseReplace(p parameters) (bool, error) {
	var oem struct{ KubeVirt json.RawMessage }
	if json.Unmarshal(p.values["Oem"], &oem) != nil || oem.KubeVirt == nil {
		return false, nil //nolint:nilerr // not our extension
	}
	var own struct{ Replace bool }
	if json.Unmarshal(oem.KubeVirt, &own) != nil {
		return false, p.typeError("Oem", "Oem/KubeVirt/Replace must be true or false.")
	}
	return own.Replace, nil
}

const passwordNeedsUser = "A Password needs a UserName."

// unsupported returns the name of a parameter that cannot be honoured, or "".
func (o insertOptions) unsupported(device MediaID) string {
	switch {
	case !o.inserted:
		return "Inserted"
	case !o.protected && device != MediaCd: // nobody expects to write to a CD
		return "WriteProtected"
	case !isOneOf(transferMethods)(o.method):
		return "TransferMethod"
	case o.protocol != "" && !isOneOf(transferProtocols)(o.protocol):
		return "TransferProtocolType"
	default:
		return ""
	}
}

// isOneOf ignores case, which is enough for a hint that changes nothing.
func isOneOf(allowed []string) func(string) bool {
	return func(value string) bool {
		return slices.ContainsFunc(allowed, func(a string) bool { return strings.EqualFold(a, value) })
	}
}

// withScheme completes "host/path" and "//host/path" with the protocol, if there is one.
func withScheme(image, protocol string) string {
	host, _, hasPath := strings.Cut(strings.TrimPrefix(image, "//"), "/")
	if protocol == "" || !hasPath || strings.HasSuffix(host, ":") {
		return image
	}
	return strings.ToLower(protocol) + "://" + strings.TrimPrefix(image, "//")
}

// ejectMedia handles EjectMedia, which needs no parameters and often has no body.
func ejectMedia(req *request) error {
	m, device, err := req.mediaDevice()
	if err != nil {
		return err
	}
	params, err := req.parseParameters(ejectAction, mediaParameters...)
	if err != nil {
		return err
	}
	accepted, err := params.acceptedRisks()
	if err != nil {
		return err
	}
	if err := req.eject(m, device.ID, accepted); err != nil {
		return err
	}
	req.sendNoContent()
	return nil
}

// eject ejects and audits a medium.
func (req *request) eject(m Machine, device MediaID, accepted risk.Accepted) error {
	req.auditAccepted(accepted)
	err := m.EjectMedia(req.r.Context(), device, accepted)
	if err == nil {
		req.auditChange(ReasonMediaEjected, "ejected "+string(device))
	}
	return err
}

// patchVirtualMedia serves clients that insert and eject by setting Image or Inserted.
func patchVirtualMedia(req *request) error {
	m, device, err := req.mediaDevice()
	if err != nil {
		return err
	}
	if withoutSecrets(device.Image) != device.Image {
		// The patch is compared with the whole URL, so its response would confirm a guess.
		if err := req.authorizeMedia(); err != nil {
			return err
		}
	}
	p := mediaPatch{current: device}
	return req.servePatch(p.writable(), func() error { return p.apply(req, m) })
}

// mediaPatch is a PATCH of a virtual media device.
type mediaPatch struct {
	current   *VirtualMedia
	image     *string // empty for null
	inserted  *bool
	user      *string
	password  *string
	verify    *bool
	protected *bool
	// clearsVerify is true if VerifyCertificate is null.
	clearsVerify bool
}

func (p *mediaPatch) writable() writable {
	hint := func(allowed []string) setter {
		return orNull(checkedSetter(new(*string), MsgPropertyValueNotInList, isOneOf(allowed)))
	}
	return writable{
		"Image": p.setImage, "Inserted": valueSetter(&p.inserted), "UserName": nullableSetter(&p.user), "Password": nullableSetter(&p.password),
		"VerifyCertificate": p.setVerify, "WriteProtected": valueSetter(&p.protected),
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

func (p *mediaPatch) setVerify(value json.RawMessage) MessageID {
	problem := nullableSetter(&p.verify)(value)
	p.clearsVerify = problem == "" && p.verify == nil
	return problem
}

// apply inserts or ejects, depending on the combination of properties.
func (p *mediaPatch) apply(req *request, m Machine) error {
	if p.repeatsLogin() {
		p.image = nil
	}
	if err := p.checkProtected(); err != nil {
		return err
	}
	if err := p.validate(); err != nil {
		return err
	}
	switch {
	case p.ejects():
		if err := req.eject(m, p.current.ID, req.accepted); err != nil {
			return err
		}
		return p.applyVerify(req, m)
	case p.image == nil && (p.current.Inserted || p.inserted == nil):
		return p.applyVerify(req, m)
	}
	medium := Medium{Image: p.desiredImage(), UserName: stringValue(p.user), Password: stringValue(p.password), Verify: p.verify, Accepted: req.accepted}
	_, err := req.insert(m, p.current.ID, medium)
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
	if !p.storesVerify() {
		return nil
	}
	err := m.VerifyMedia(req.r.Context(), p.current.ID, p.verify)
	if err == nil {
		value := "null"
		if p.verify != nil {
			value = strconv.FormatBool(*p.verify)
		}
		req.auditChange(ReasonSettingsChanged, fmt.Sprintf("set verifyCertificate=%q on %s", value, p.current.ID))
	}
	return err
}

// storesVerify reports whether the client means to set the device's default, and has not merely written the resource back.
func (p *mediaPatch) storesVerify() bool {
	// An empty device may show only the configuration's default, which does not hold for every image. So even the value
	// that it shows is a change.
	if isAboutNothingElse := !p.current.Inserted && p.image == nil && p.inserted == nil; isAboutNothingElse {
		return p.verify != nil || p.clearsVerify
	}
	emptied := p.ejects() && p.current.Image != "" // current.Verify described the ejected image
	return p.changesVerify() || p.verify != nil && emptied
}

func propertyConflict(property, other, detail string) error {
	return &Error{Status: http.StatusBadRequest, Message: MsgPropertyValueConflict, Args: []string{property, other}, Related: []string{"#/" + property}, Detail: detail}
}

func stringValue(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}
