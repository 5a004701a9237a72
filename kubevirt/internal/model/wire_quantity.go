package model

import (
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/kube"
)

// wireQuantity is the value of a Kubernetes quantity, rounded up. It is 0 if the quantity is absent or invalid, because
// an error in one object would fail the list of its whole namespace.
type wireQuantity int64

// UnmarshalJSON implements json.Unmarshaler. A quantity is a string or a number.
func (w *wireQuantity) UnmarshalJSON(text []byte) error {
	*w = wireQuantity(quantityValue(strings.Trim(string(text), `" `)))
	return nil
}

// quantityValue rounds up, and returns 0 for invalid text.
func quantityValue(text string) int64 {
	parsed, err := kube.ParseQuantity(text)
	if err != nil {
		return 0
	}
	return parsed.Value()
}
