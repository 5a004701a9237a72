package v1alpha1

import "time"

// Duration is a span of time, as 90s or 1h30m.
//
// +kubebuilder:validation:MaxLength=24
// +kubebuilder:validation:Pattern=`^([0-9]{1,5}(ms|s|m|h))+$`
type Duration string

// Value is the span; 0 for the empty one, and for what the API server would have refused.
func (d Duration) Value() time.Duration {
	span, _ := time.ParseDuration(string(d))
	return span
}
