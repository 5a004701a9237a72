package model

import (
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Annotations by which users name a VM for inventory tools. KubeVirt has these SMBIOS fields only for the whole cluster.
const (
	ManufacturerAnnotation = markers.Prefix + "manufacturer"
	ModelAnnotation        = markers.Prefix + "model"
)

// ProductName is the value of one of those annotations.
type ProductName struct {
	// Text is empty if the annotation is absent, blank or invalid.
	Text      string
	IsInvalid bool
}

func parseProductName(value string) ProductName {
	value = strings.TrimSpace(value) // a YAML block ends with a newline
	if !text.IsInventoryString(value) {
		return ProductName{IsInvalid: true}
	}
	return ProductName{Text: value}
}
