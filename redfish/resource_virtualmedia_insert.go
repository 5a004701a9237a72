package redfish

import (
	"encoding/json"
	"slices"
	"strings"
)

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
