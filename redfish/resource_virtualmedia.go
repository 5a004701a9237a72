package redfish

import (
	"errors"
	"log/slog"
	"net/http"
	"net/url"
	"path"
	"slices"
	"strconv"
	"strings"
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
	if d.Image != "" {
		body.TransferProtocol, body.TransferMethod = optional(transferProtocol(d.Image)), optional(transferStream)
	}
	return body
}

// imageName returns the URL's last path segment, or else its host. Clients treat an empty name as an empty device.
func imageName(image string) string {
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
	task, err := m.InsertMedia(req.r.Context(), device, medium)
	if err == nil {
		req.auditChange(ReasonMediaInserted, "inserted an image from "+strconv.Quote(server)+" into "+string(device))
	}
	return task, err
}

// eject ejects and audits a medium.
func (req *request) eject(m Machine, device MediaID) error {
	err := m.EjectMedia(req.r.Context(), device)
	if err == nil {
		req.auditChange(ReasonMediaEjected, "ejected "+string(device))
	}
	return err
}

// insertError reports an occupied device as ResourceInUse.
func insertError(err error) error {
	if errors.Is(err, ErrConflict) {
		return &Error{Status: http.StatusConflict, Message: MsgResourceInUse, Err: err}
	}
	return err
}

// ejectMedia handles EjectMedia, which needs no parameters and often has no body.
func ejectMedia(req *request) error {
	m, device, err := req.mediaDevice()
	if err != nil {
		return err
	}
	if _, err := req.parseParameters(ejectAction, mediaParameters...); err != nil {
		return err
	}
	if err := req.eject(m, device.ID); err != nil {
		return err
	}
	req.sendNoContent()
	return nil
}

// patchVirtualMedia serves clients that insert and eject by setting Image or Inserted.
func patchVirtualMedia(req *request) error {
	m, device, err := req.mediaDevice()
	if err != nil {
		return err
	}
	p := mediaPatch{current: device}
	return req.servePatch(p.writable(), func() error { return p.apply(req, m) })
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

func stringValue(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}
