package redfish

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// allowedValues lists the values of parameters and properties that have no @Redfish.AllowableValues annotation.
var allowedValues = map[string][]string{
	"AccountTypes": accountTypes, "BootMode": bootModes, "DeliveryRetryPolicy": text.Strings(retryPolicies),
	"EventFormatType": {formatEvent}, "EventType": text.Strings(filterTypes), "EventTypes": text.Strings(filterTypes),
	"MessageSeverity": text.Strings(severities), "Protocol": {protocolRedfish}, "RoleId": text.Strings(auth.Roles),
	"Severities": text.Strings(severities), "SubscriptionType": {kindRedfishEvent},
	"TransferMethod": transferMethods, "TransferProtocolType": transferProtocols,
}

var (
	listHint    = fmt.Sprintf("List at most %d strings of at most %d bytes.", maxListLength, maxStringLength)
	subjectHint = fmt.Sprintf("Use printable text of at most %d bytes.", maxSubjectPart)
)

// valueHints describes the valid values of the others.
var valueHints = map[string]string{
	"AlternativeNames":         "List host names and IP addresses.",
	"BootNext":                 "Use an entry of BootOrder.",
	"BootOptionEnabled":        "BootOptionEnabled must be true. To skip a device, move it to the end of BootOrder, or eject its image.",
	"BootOrder":                "List each entry of the current BootOrder exactly once.",
	"Context":                  fmt.Sprintf("Use at most %d bytes.", maxStringLength),
	"Country":                  "Use a two-letter country code.",
	"Email":                    fmt.Sprintf("Use an email address of at most %d bytes.", maxSubjectPart),
	"EventTimestamp":           "Use a time like 2025-01-31T12:00:00Z.",
	"HttpHeaders":              fmt.Sprintf("List at most %d headers of at most %d bytes. The service sets these itself: %s.", maxListLength, maxHeaderLength, strings.Join(reservedHeaders, ", ")),
	"Image":                    "Use an absolute http or https URL without a fragment. Send credentials as UserName and Password.",
	"IncludeOriginOfCondition": "IncludeOriginOfCondition must be false. Events link to their origin.",
	"Inserted":                 "Inserted must be true: a device cannot hold an image without inserting it.",
	"Locked":                   "Locked must be false. To block an account, set Enabled to false.",
	"MessageId":                fmt.Sprintf("Use an ID like Base.1.22.Success, of at most %d bytes.", maxShownValue),
	"OriginResources":          fmt.Sprintf("List at most %d links to resources of this service.", maxListLength),
	"Password":                 fmt.Sprintf("A password must have at least %d characters and at most %d bytes.", auth.MinPasswordLength, auth.MaxPasswordLength),
	"SendHeartbeat":            "SendHeartbeat must be false. The service sends no heartbeat events.",
	"SessionTimeout":           fmt.Sprintf("Use a value from %.0f to %.0f seconds.", auth.MinSessionTimeout.Seconds(), auth.MaxSessionTimeout.Seconds()),
	"UserName":                 `Use at most 63 letters, digits, "_", "." and "-", not starting with "." or "-". "Members" is reserved.`,
	"WriteProtected":           "Media are read-only. WriteProtected may be false only when inserting a CD.",

	"MessageIds": listHint, "RegistryPrefixes": listHint, "ResourceTypes": listHint,
	"City": subjectHint, "CommonName": subjectHint, "Organization": subjectHint, "OrganizationalUnit": subjectHint, "State": subjectHint,
	"ContactPerson": subjectHint, "GivenName": subjectHint, "Initials": subjectHint, "Surname": subjectHint, "UnstructuredName": subjectHint,
}

// valueHint says what to send instead of value.
func valueHint(name, value string) string {
	if allowed := allowedValues[name]; allowed != nil {
		return allowedHint(name, allowed)
	}
	if name == "Image" && len(value) > maxImageURL {
		return fmt.Sprintf("The URL is too long: %d bytes, and the limit is %d.", len(value), maxImageURL)
	}
	if name == "Image" && oem.LacksBrackets(value) {
		return oem.BracketsHint
	}
	return valueHints[name]
}

func allowedHint(name string, allowed []string) string {
	return name + " must be one of: " + strings.Join(allowed, ", ") + "."
}

// typeHint names the JSON type that a decoder accepts, which it finds by trying a sample of each.
func typeHint(name string, accepts func(sample json.RawMessage) bool) string {
	for _, t := range []struct{ sample, text string }{
		{`"x"`, "a string"}, {`true`, "true or false, without quotes"}, {`1`, "an integer"}, {`["x"]`, "an array of strings"}, {`[{}]`, "an array of objects"},
	} {
		if accepts(json.RawMessage(t.sample)) {
			return name + " must be " + t.text + "."
		}
	}
	return ""
}

// hint lists the writable properties.
func (w writable) hint() string {
	if len(w) == 0 {
		return "No property is writable."
	}
	return "The writable properties are: " + strings.Join(slices.Sorted(maps.Keys(w)), ", ") + "."
}

// similarTo returns the path of a writable property, at any depth, that name could be a misspelling of, or "".
func (w writable) similarTo(name string) string {
	for _, path := range slices.Sorted(maps.Keys(w)) {
		if isSimilar(name, propertyName(path)) {
			return path
		}
	}
	return ""
}

// isSimilar reports whether two names differ only in case and in up to two adjacent letters.
func isSimilar(a, b string) bool {
	a, b = strings.ToLower(a), strings.ToLower(b)
	for a != "" && b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	for a != "" && b != "" && a[len(a)-1] == b[len(b)-1] {
		a, b = a[:len(a)-1], b[:len(b)-1]
	}
	return len(a) <= 2 && len(b) <= 2
}
