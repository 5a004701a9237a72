package credentials

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/event"
	"sigs.k8s.io/controller-runtime/pkg/handler"
	"sigs.k8s.io/controller-runtime/pkg/reconcile"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// storedCredentials is an entry of [markers.CredentialsSecret].
type storedCredentials struct {
	markers.BMCCredentials
	// ControlPlane is set if the member's name does not reveal it.
	ControlPlane string `json:"controlPlane,omitempty"`
}

// planeOf returns the control plane of an entry, or the zero value for one of another format.
func planeOf(entry []byte) client.ObjectKey {
	var stored storedCredentials
	if json.Unmarshal(entry, &stored) != nil || stored.Version != markers.CredentialsVersion {
		return client.ObjectKey{}
	}
	withoutIndex := stored.Name[:max(0, len(stored.Name)-len("-0"))]
	return client.ObjectKey{Namespace: stored.Namespace, Name: cmp.Or(stored.ControlPlane, withoutIndex)}
}

// hashIndex sorts the entries of one version of [markers.CredentialsSecret] by control plane, so that none has to read them all.
type hashIndex struct {
	version string
	// entries and owners are by the UID of the VM.
	entries map[string][]byte
	owners  map[string]client.ObjectKey
	byPlane map[client.ObjectKey][]string
}

// indexOf decodes only the entries that have changed since its last call.
func (r *Reconciler) indexOf(secret *corev1.Secret) *hashIndex {
	last := cmp.Or(r.index.Load(), &hashIndex{})
	if last.version == secret.ResourceVersion {
		return last
	}
	index := &hashIndex{
		version: secret.ResourceVersion, entries: secret.Data,
		owners: make(map[string]client.ObjectKey, len(secret.Data)), byPlane: map[client.ObjectKey][]string{},
	}
	for uid, entry := range secret.Data {
		owner := last.owners[uid]
		if !bytes.Equal(entry, last.entries[uid]) {
			owner = planeOf(entry)
		}
		index.owners[uid] = owner
		index.byPlane[owner] = append(index.byPlane[owner], uid)
	}
	r.index.Store(index)
	return index
}

// revocations returns a nil entry for each stored member of the control plane, at any index and of any name.
func (index *hashIndex) revocations(plane client.ObjectKey) map[string][]byte {
	entries := map[string][]byte{}
	for _, uid := range index.byPlane[plane] {
		entries[uid] = nil
	}
	return entries
}

// enqueueChangedEntries handles the events of the Secret. At the start that names every control plane with a login, also one that
// was deleted while the controller was down.
var enqueueChangedEntries = handler.Funcs{
	CreateFunc: func(_ context.Context, e event.CreateEvent, queue managed.Queue) {
		enqueueEntries(queue, e.Object, &corev1.Secret{})
	},
	DeleteFunc: func(_ context.Context, e event.DeleteEvent, queue managed.Queue) {
		enqueueEntries(queue, e.Object, &corev1.Secret{})
	},
	UpdateFunc: func(_ context.Context, e event.UpdateEvent, queue managed.Queue) {
		enqueueEntries(queue, e.ObjectOld, e.ObjectNew)
		enqueueEntries(queue, e.ObjectNew, e.ObjectOld)
	},
}

// enqueueEntries enqueues the control planes of the entries that differ in the other Secret.
func enqueueEntries(queue managed.Queue, secret, other client.Object) {
	for uid, entry := range secret.(*corev1.Secret).Data {
		if bytes.Equal(entry, other.(*corev1.Secret).Data[uid]) {
			continue
		}
		if plane := planeOf(entry); plane.Name != "" {
			queue.Add(reconcile.Request{NamespacedName: plane})
		}
	}
}

func (s scope) hashesSecret() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: s.ServerNamespace, Name: markers.CredentialsSecret, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
}

func (s scope) readHashes(ctx context.Context, from client.Reader) (*hashIndex, error) {
	secret := s.hashesSecret()
	if err := from.Get(ctx, client.ObjectKeyFromObject(secret), secret, client.UnsafeDisableDeepCopy); err != nil {
		return &hashIndex{}, client.IgnoreNotFound(err)
	}
	return s.reconciler.indexOf(secret), nil
}

// storeHashes patches only changed keys, so control planes never conflict on the shared Secret.
func (s scope) storeHashes(ctx context.Context, stored, entries map[string][]byte) error {
	changes := maps.Clone(entries)
	maps.DeleteFunc(changes, func(uid string, entry []byte) bool { return bytes.Equal(entry, stored[uid]) })
	if len(changes) == 0 {
		return nil
	}
	text, err := json.Marshal(map[string]any{"data": changes})
	if err != nil {
		return fmt.Errorf("failed to encode patch: %w", err)
	}
	if stored == nil {
		if err := s.Client.Create(ctx, s.hashesSecret()); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return s.Client.Patch(ctx, s.hashesSecret(), client.RawPatch(types.MergePatchType, text))
}

// revokeAll removes all logins of the control plane that the reader knows.
func (s scope) revokeAll(ctx context.Context, from client.Reader) error {
	stored, err := s.readHashes(ctx, from)
	if err != nil {
		return err
	}
	return s.storeHashes(ctx, stored.entries, stored.revocations(s.Key()))
}
