package hosting

import (
	"context"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/events"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// RecordEvent records e's type, reason and message, truncated to the API's limits. The message doubles as the
// action, because recorders merge Events that differ only in their message.
func RecordEvent(recorder events.EventRecorder, object client.Object, e corev1.Event) {
	note := text.Unquoted(text.Shorten(e.Message, 1024-len(text.Ellipsis)))
	recorder.Eventf(object, nil, e.Type, e.Reason, text.Prefix(e.Message, 128), "%s", note)
}

// EventSubject returns where the owner of g looks for an Event about a member that has a VMI: the VirtualizedControlPlane,
// or else that VMI. The result has no resourceVersion, which would keep a recorder from merging equal Events.
func EventSubject(ctx context.Context, cache client.Reader, g *quorum.Group, m *quorum.Member) client.Object {
	var plane v1alpha1.VirtualizedControlPlane
	key := client.ObjectKey{Namespace: g.Namespace, Name: g.Name}
	if g.Managed && cache.Get(ctx, key, &plane, client.UnsafeDisableDeepCopy) == nil {
		return &v1alpha1.VirtualizedControlPlane{ObjectMeta: identityOf(&plane)}
	}
	return &kubevirtv1.VirtualMachineInstance{ObjectMeta: identityOf(m.VMI)}
}

func identityOf(o client.Object) metav1.ObjectMeta {
	return metav1.ObjectMeta{Namespace: o.GetNamespace(), Name: o.GetName(), UID: o.GetUID()}
}
