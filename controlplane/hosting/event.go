package hosting

import (
	"strings"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/client-go/tools/events"
	"sigs.k8s.io/controller-runtime/pkg/client"
)

// Tell records an Event with the type, reason and message of e, cut to what the API takes. The message is its action too:
// recorders take Events that differ in their message alone for repetitions.
func Tell(recorder events.EventRecorder, about client.Object, e corev1.Event) {
	cut := func(bytes int) string { return strings.ToValidUTF8(e.Message[:min(len(e.Message), bytes)], "") }
	recorder.Eventf(about, nil, e.Type, e.Reason, cut(128), "%s", cut(1024))
}
