package hosting

import (
	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// RecordEvent records e's type, reason and message, truncated to the API's limits. The message doubles as the
// action, because recorders merge Events that differ only in their message.
func RecordEvent(recorder events.EventRecorder, object client.Object, e corev1.Event) {
	recorder.Eventf(object, nil, e.Type, e.Reason, text.Prefix(e.Message, 128), "%s", text.Prefix(e.Message, 1024))
}
