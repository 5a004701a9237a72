package logging

import (
	"fmt"
	"log/slog"
	"strings"

	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/klog/v2"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// redactAttr removes the secrets that libraries put into their entries and errors. They quote URLs, and log the whole
// object that they have failed to handle, which may be a Secret or have cloud-init data.
func redactAttr(_ []string, a slog.Attr) slog.Attr {
	if a.Value.Kind() == slog.KindAny {
		switch value := a.Value.Any().(type) {
		case klog.KMetadata:
			return slog.String(a.Key, klog.KObj(value).String())
		case watch.Event:
			return slog.String(a.Key, string(value.Type))
		case error:
			a = slog.String(a.Key, fmt.Sprint(value)) // Error would panic for a nil pointer
		}
	}
	hasURL := a.Value.Kind() == slog.KindString && strings.Contains(a.Value.String(), "://")
	if hasURL {
		return slog.String(a.Key, text.WithoutURLSecrets(a.Value.String()))
	}
	return a
}
