package hosting

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// RecordEvent records e's type, reason and message, truncated to the API's limits. The message doubles as the
// action, because recorders merge Events that differ only in their message.
func RecordEvent(recorder events.EventRecorder, object client.Object, e corev1.Event) {
	truncate := func(bytes int) string { return strings.ToValidUTF8(e.Message[:min(len(e.Message), bytes)], "") }
	recorder.Eventf(object, nil, e.Type, e.Reason, truncate(128), "%s", truncate(1024))
}

// Deprecated: Use [RecordEvent].
func Tell(r events.EventRecorder, object client.Object, e corev1.Event) { RecordEvent(r, object, e) }
