package credentials

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"maps"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// storedCredentials is an entry of [markers.CredentialsSecret].
type storedCredentials struct {
	markers.BMCCredentials
	// ControlPlane is set if the member's name does not reveal it.
	ControlPlane string `json:"controlPlane,omitempty"`
}

// revocations returns a nil entry for each stored member of this control plane, at any index and of any name. It
// does not decode the entries, because every control plane scans all of them.
func (s scope) revocations(stored map[string][]byte) map[string][]byte {
	entries := map[string][]byte{}
	prefix := fmt.Appendf(nil, `{"v":%d,"namespace":%q,"name":"`, markers.CredentialsVersion, s.Namespace)
	for uid, entry := range stored {
		if rest, found := bytes.CutPrefix(entry, prefix); found && string(controlPlaneOf(rest)) == s.Name {
			entries[uid] = nil
		}
	}
	return entries
}

// controlPlaneOf returns the control plane of an entry that has been cut off before the member's name.
func controlPlaneOf(entry []byte) []byte {
	if _, name, found := bytes.Cut(entry, []byte(`,"controlPlane":"`)); found {
		return bytes.TrimSuffix(name, []byte(`"}`))
	}
	return entry[:max(0, bytes.IndexByte(entry, '"')-len("-0"))]
}

func (s scope) hashesSecret() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: s.ServerNamespace, Name: markers.CredentialsSecret, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
}

func (s scope) readHashes(ctx context.Context, from client.Reader) (map[string][]byte, error) {
	secret := s.hashesSecret()
	err := from.Get(ctx, client.ObjectKeyFromObject(secret), secret, client.UnsafeDisableDeepCopy)
	return secret.Data, client.IgnoreNotFound(err)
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
	return s.storeHashes(ctx, stored, s.revocations(stored))
}
