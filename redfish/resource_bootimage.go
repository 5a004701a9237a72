package redfish

import (
	"errors"
	"log/slog"
	"net/http"
	"regexp"
	"slices"
	"strconv"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

const (
	bootImagePath = "/Actions/Oem/" + oem.BootImage
	bootImageInfo = "/BootImageActionInfo"
	// reasonBootImage is the reason of the action's Kubernetes Events.
	reasonBootImage ChangeReason = "RedfishBootImage"
)

var bootImageResets = text.Strings([]ResetType{ResetOn, ResetGracefulRestart, ResetForceRestart})

var bootImageParameters = []actionParameter{
	{Name: "Image", Required: true, DataType: typeString},
	{Name: "UserName", DataType: typeString},
	{Name: "Password", DataType: typeString},
	{Name: "VerifyCertificate", DataType: typeBoolean},
	{Name: "ResetType", DataType: typeString, Allowed: bootImageResets},
	{Name: "OverwriteData", DataType: typeBoolean},
	{Name: "UploadSizeBytes", DataType: typeNumber},
	{Name: "UploadId", DataType: typeString},
	{Name: "DryRun", DataType: typeBoolean},
	oemParameter,
}

func bootImageActionInfo(_ *Service, m *System, _ map[string]string) (resource, error) {
	return newActionInfo(systemURI(m.ID)+bootImageInfo, "Parameters of BootImage", bootImageParameters), nil
}

// bootImageRequest holds the parsed parameters of KubeVirt.BootImage.
type bootImageRequest struct {
	medium    Medium
	resetType ResetType
	options   oem.BootImageOptions
}

// bootImage handles KubeVirt.BootImage. It responds 202 with a task, and to a dry run 204, or 200 with a warning.
func bootImage(req *request) error {
	m, err := req.machine()
	if err != nil {
		return err
	}
	params, err := req.parseParameters(oem.BootImage, parameterNames(bootImageParameters)...)
	if err != nil {
		return err
	}
	r, err := parseBootImage(params)
	if err != nil {
		return err
	}
	req.auditAttrs = append(req.auditAttrs, r.auditAttrs()...)
	req.auditAccepted(r.options.Accepted)
	task, warnings, err := m.BootImage(req.r.Context(), r.medium, r.resetType, r.options)
	switch {
	case errors.Is(err, ErrInvalid):
		return &Error{Status: http.StatusBadRequest, Message: MsgActionParameterValueError, Args: []string{"Image", oem.BootImage}, Err: err}
	case err != nil:
		return err
	}
	if !r.options.DryRun {
		req.auditChange(reasonBootImage, r.describe())
	}
	isChecked := warnings.Unchecked == ""
	if r.options.DryRun && !oem.IsUpload(r.medium.Image) {
		req.Header().Set(oem.ImageCheckedHeader, strconv.FormatBool(isChecked))
	}
	if isChecked {
		return req.sendActionResult(task, warnings.Disruption)
	}
	return req.sendActionResult(task, warnings.Disruption, warningMessage(warnings.Unchecked, "Make sure that the importer can download the image, and that it boots."))
}

// source names the image's server or file. The rest of a URL may be secret.
func (r *bootImageRequest) source() string {
	if oem.IsUpload(r.medium.Image) {
		return text.Truncate(r.medium.Image, maxShownValue)
	}
	return serverOf(r.medium.Image)
}

func (r *bootImageRequest) mayOverwriteData() bool { return r.options.WithOneConsent().OverwriteData }

func (r *bootImageRequest) auditAttrs() []slog.Attr {
	return []slog.Attr{
		slog.String("image", r.source()), slog.String("reset", string(r.resetType)),
		slog.Bool("overwriteData", r.mayOverwriteData()), slog.Bool("dryRun", r.options.DryRun),
	}
}

// describe completes a sentence that begins with the user.
func (r *bootImageRequest) describe() string {
	description := "requested a one-time boot of an image from " + strconv.Quote(r.source()) + " with reset " + string(r.resetType)
	if r.mayOverwriteData() {
		description += ", allowing it to overwrite data"
	}
	return description
}

func parseBootImage(p parameters) (*bootImageRequest, error) {
	r := &bootImageRequest{resetType: ResetOn}
	image, err := p.required("Image")
	if err != nil {
		return nil, err
	}
	for name, dst := range map[string]any{
		"ResetType": &r.resetType, "OverwriteData": &r.options.OverwriteData, "DryRun": &r.options.DryRun,
		"UploadSizeBytes": &r.options.UploadSize, "UploadId": &r.options.UploadID,
	} {
		if err := p.optional(name, dst); err != nil {
			return nil, err
		}
	}
	if r.options.Accepted, err = p.acceptedRisks(); err != nil {
		return nil, err
	}
	if !slices.Contains(bootImageResets, string(r.resetType)) {
		return nil, p.notInList("ResetType", bootImageResets...)
	}
	if oem.IsUpload(image) {
		r.medium.Image = image
		return r, r.checkUpload(p)
	}
	if r.options.UploadID != "" || r.options.UploadSize != 0 {
		return nil, p.invalid("Image", "With UploadId or UploadSizeBytes, Image must be upload: followed by a percent-encoded file name.")
	}
	r.medium, err = parseMedium(p, MediaCd)
	return r, err
}

// validUploadID is long enough that a random ID cannot be guessed.
var validUploadID = regexp.MustCompile(`^[A-Za-z0-9]{22,64}$`)

const (
	maxUploadSize = 1 << 40
	maxUploadName = 255 // bytes, as in most file systems
)

func (r *bootImageRequest) checkUpload(p parameters) error {
	name := oem.UploadedName(r.medium.Image)
	switch {
	case len(name) > maxUploadName, text.Printable(name) != name:
		return p.invalid("Image", "The file name must be printable and have at most 255 bytes.")
	case r.options.UploadSize <= 0, r.options.UploadSize > maxUploadSize:
		return p.invalid("UploadSizeBytes", "An upload needs its size, from 1 byte to 1 TiB.")
	case !validUploadID.MatchString(r.options.UploadID):
		return p.invalid("UploadId", "An upload needs an ID of 22 to 64 random letters and digits.")
	default:
		return nil
	}
}

// cancelTask handles DELETE on a task monitor (DSP0266, section "Asynchronous operations").
func cancelTask(req *request) error {
	task, err := req.task(TaskID(req.vars["TaskId"]))
	if err != nil {
		return err
	}
	m, err := req.service.Backend.Machine(req.principal, task.System)
	if err != nil {
		return err
	}
	req.system = m.ID()
	req.target = m
	if err := m.CancelTask(req.r.Context(), task.ID); err != nil {
		return err
	}
	if !task.Over() {
		req.auditChange(reasonBootImage, "cancelled the one-time boot of an image")
	}
	req.sendNoContent()
	return nil
}
