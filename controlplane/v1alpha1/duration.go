package v1alpha1

import "time"

// Duration is a length of time, such as 90s or 1h30m.
//
// +kubebuilder:validation:MaxLength=24
// +kubebuilder:validation:Pattern=`^([0-9]{1,5}(ms|s|m|h))+$`
type Duration string

// Value returns the parsed duration, or 0 if d is empty or invalid.
func (d Duration) Value() time.Duration {
	span, _ := time.ParseDuration(string(d))
	return span
}
