package vcp

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"time"

	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// logins caches the members' credentials, because no cache has the content of their Secrets. Generated Secrets are
// reread when [secretWatch] reports a change. Those that it does not cover are reread after rereadAfter.
type logins struct {
	// entries maps a VM UID to its value in [markers.CredentialsSecret]. Nil revokes it.
	entries map[string][]byte
	// isRead has the UIDs of the VMs whose Secrets were read. Any other entry only revokes the login of a VM that the
	// control plane does not control, which it may still take back.
	isRead  map[string]bool
	failure error
	// versions has the resourceVersion at which each generated Secret was read, by name.
	versions map[string]string
	// until is the expiry time, if any. pollAt is a second one, which is set while the watch does not confirm versions.
	until, pollAt time.Time
}

// storedCredentials is an entry of [markers.CredentialsSecret].
type storedCredentials struct {
	markers.BMCCredentials
	// ControlPlane is set if the member's name does not reveal it.
	ControlPlane string `json:"controlPlane,omitempty"`
}

// rereadAfter makes an old password stop working within 30 s.
const rereadAfter = 20 * time.Second

// reconcileCredentials publishes the members' password hashes to the BMC server and revokes stale ones.
func (s *scope) reconcileCredentials(ctx context.Context) error {
	stored, err := s.readHashes(ctx, s.Client)
	if err != nil {
		return err
	}
	if s.checkGeneratedSecrets() == secretsChanged || !s.hasFreshLogins() {
		s.readLogins(ctx, stored)
		s.checkGeneratedSecrets()
	}
	if expiry := s.logins.expiry(); !expiry.IsZero() {
		s.requeueIn(expiry.Sub(s.now))
	}
	// One member's unusable Secret must not delay the other passwords, or the revocation of its own.
	return errors.Join(s.storeHashes(ctx, stored, s.logins.entries), s.logins.failure)
}

func (s *scope) revokeCredentials(ctx context.Context) error {
	stored, err := s.readHashes(ctx, s.Live)
	if err != nil {
		return err
	}
	return s.storeHashes(ctx, stored, s.revocations(stored))
}

// checkGeneratedSecrets asks the watch about them, and polls for as long as it does not have the versions that were read.
func (s *scope) checkGeneratedSecrets() secretState {
	l := &s.logins
	state := s.secrets.compare(s.Namespace, l.versions)
	if state == secretsUnchanged {
		l.pollAt = time.Time{}
	} else if l.pollAt.IsZero() {
		l.pollAt = s.now.Add(rereadAfter)
	}
	return state
}

// expiry returns the zero time if the logins do not expire.
func (l *logins) expiry() time.Time {
	if l.until.IsZero() || !l.pollAt.IsZero() && l.pollAt.Before(l.until) {
		return l.pollAt
	}
	return l.until
}

func (s *scope) hasFreshLogins() bool {
	l := &s.logins
	if expiry := l.expiry(); l.entries == nil || !expiry.IsZero() && !s.now.Before(expiry) {
		return false
	}
	for uid := range l.isRead {
		if s.group.First(func(m *quorum.Member) bool { return s.Controls(m) && string(m.VM.UID) == uid }) == nil {
			l.entries[uid] = nil
			delete(l.isRead, uid)
		}
	}
	return s.group.First(func(m *quorum.Member) bool { return s.Controls(m) && !l.isRead[string(m.VM.UID)] }) == nil
}

// readLogins revokes credentials whose Secret is missing or invalid. A read error keeps the old entry.
func (s *scope) readLogins(ctx context.Context, stored map[string][]byte) {
	l := logins{entries: s.revocations(stored), isRead: map[string]bool{}, versions: map[string]string{}}
	for _, m := range s.group.Members {
		if !s.Controls(m) {
			continue
		}
		uid := string(m.VM.UID)
		known := s.logins.entries[uid]
		if known == nil {
			known = stored[uid]
		}
		entry, err := s.hashEntry(ctx, m.Name, known)
		_, isGone := errors.AsType[creationError](err)
		if err != nil && !isGone && !needsUser(err) {
			entry = known
		}
		l.entries[uid] = entry
		l.isRead[uid] = true
		l.failure = errors.Join(l.failure, err)
	}
	for _, secret := range s.generatedSecrets {
		l.versions[secret.Name] = secret.ResourceVersion
	}
	if l.failure != nil {
		l.until = s.now.Add(retryAfter)
	} else if len(s.Plane.Spec.BMC.SecretNames) > 0 {
		l.until = s.now.Add(rereadAfter)
	}
	s.logins = l
}

// revocations returns a nil entry for each stored member of this control plane, at any index and of any name. It
// does not decode the entries, because every control plane scans all of them.
func (s *scope) revocations(stored map[string][]byte) map[string][]byte {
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

// hashEntry reuses the known hash while the password is unchanged: hashing is slow, and a new hash ends sessions.
func (s *scope) hashEntry(ctx context.Context, member string, known []byte) ([]byte, error) {
	secret, err := s.ensureSecret(ctx, member)
	if err != nil {
		return nil, err
	}
	if secret.DeletionTimestamp != nil { // a finalizer must not keep the password valid
		return nil, unusableSecret(secret.Name, "is being deleted")
	}
	login, err := vmpolicy.MemberLogin(secret)
	if err != nil {
		return nil, unusableSecret(secret.Name, err.Error())
	}
	var previous markers.BMCCredentials
	_ = json.Unmarshal(known, &previous) // a malformed entry is regenerated
	source := sha256.Sum256([]byte(string(secret.UID) + secret.ResourceVersion))
	current := storedCredentials{BMCCredentials: markers.BMCCredentials{
		Version: markers.CredentialsVersion, Namespace: s.Plane.Namespace, Name: member, Username: login.Username, Hash: previous.Hash, Source: source[:6],
	}}
	if member != vmpolicy.MemberName(s.Plane.Name, vmpolicy.IndexOf(s.Plane, member)) {
		current.ControlPlane = s.Plane.Name
	}
	password := []byte(login.Password)
	changed := !bytes.Equal(previous.Source, current.Source)
	if warning := auth.PasswordWarning(login.Password); warning != "" && changed {
		s.recordEvent(s.Plane, corev1.EventTypeWarning, "SuspiciousPassword", "The password in Secret "+secret.Name+" "+warning)
	}
	if changed && bcrypt.CompareHashAndPassword([]byte(previous.Hash), password) != nil {
		hash, err := bcrypt.GenerateFromPassword(password, s.hashCost)
		if err != nil {
			return nil, fmt.Errorf("failed to hash password: %w", err)
		}
		current.Hash = string(hash)
	}
	if hasGeneratedPassword(secret) {
		sum := sha256.Sum256(password)
		current.SHA256 = sum[:]
	}
	return json.Marshal(current)
}

// hasGeneratedPassword also recognizes the Secrets that 0.3.0 and earlier releases generated.
func hasGeneratedPassword(secret *corev1.Secret) bool {
	password := string(secret.Data[corev1.BasicAuthPasswordKey])
	isFromController := secret.Labels[markers.ManagedBy] == markers.Product && ptr.Deref(secret.Immutable, false)
	return auth.IsGeneratedPassword(password) || isFromController && auth.IsUnmarkedPassword(password)
}

func unusableSecret(secret, reason string) error {
	return provisionError{v1alpha1.ReasonCredentialsUnusable, "Secret " + secret + " " + reason}
}

// secretSuffix follows the member's name in the name of a generated Secret.
const secretSuffix = "-bmc"

// secretName returns a member's Secret name, and whether the spec provides it.
func (s *scope) secretName(member string) (name string, given bool) {
	if name := vmpolicy.GivenBMCSecret(s.Plane, member); name != "" {
		return name, true
	}
	return member + secretSuffix, false
}

// creationError means that a generated Secret does not exist, and that no new one could be created.
type creationError struct{ error }

func (e creationError) Unwrap() error { return e.error }

func (s *scope) ensureSecret(ctx context.Context, member string) (*corev1.Secret, error) {
	name, given := s.secretName(member)
	if strings.Contains(name, "/") {
		return nil, provisionError{v1alpha1.ReasonCrossNamespaceReference, "bmc.secretNames contains " + name + ": use the name of a Secret in this namespace, without a prefix"}
	}
	secret := &corev1.Secret{}
	err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Plane.Namespace, Name: name}, secret)
	switch {
	case apierrors.IsNotFound(err) && given:
		return nil, unusableSecret(name, "not found")
	case apierrors.IsNotFound(err):
		secret = s.generateSecret(member, name)
		if err = s.Client.Create(ctx, secret); err != nil {
			return nil, creationError{err}
		}
	case err == nil && !given && !s.isManaged(secret):
		return nil, nameTaken("Secret", name)
	}
	if err == nil && s.isManaged(secret) && (!given || metav1.IsControlledBy(secret, s.Plane)) {
		s.generatedSecrets = append(s.generatedSecrets, secret)
	}
	return secret, err
}

// readGeneratedSecrets also returns those of members that were scaled away.
func (s *scope) readGeneratedSecrets(ctx context.Context) (all []client.Object, err error) {
	for i := range vmpolicy.MaxMembers {
		secret := &corev1.Secret{}
		err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: vmpolicy.NameOf(s.Plane, i) + secretSuffix}, secret)
		if client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		if s.isManaged(secret) {
			all = append(all, secret)
		}
	}
	return all, nil
}

// generateSecret picks a unique username, so that a BMC server that uses bcrypt compares only one hash per login.
func (s *scope) generateSecret(member, name string) *corev1.Secret {
	labels := vmpolicy.Labels(s.Plane.Name)
	labels[markers.Credentials] = "true"
	user := fmt.Sprintf("%.57s-%.5s", member, strings.ToLower(rand.Text())) // at most 63 characters
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: s.Plane.Namespace, Name: name, Labels: labels, OwnerReferences: []metav1.OwnerReference{vmpolicy.Owner(s.Plane)}},
		Type:       corev1.SecretTypeBasicAuth, Immutable: new(true),
		Data: map[string][]byte{
			corev1.BasicAuthUsernameKey: []byte(user), corev1.BasicAuthPasswordKey: []byte(auth.GeneratePassword()),
		},
	}
}

func (s *scope) hashesSecret() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: s.ServerNamespace, Name: markers.CredentialsSecret, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
}

func (s *scope) readHashes(ctx context.Context, from client.Reader) (map[string][]byte, error) {
	secret := s.hashesSecret()
	err := from.Get(ctx, client.ObjectKeyFromObject(secret), secret, client.UnsafeDisableDeepCopy)
	return secret.Data, client.IgnoreNotFound(err)
}

// storeHashes patches only changed keys, so control planes never conflict on the shared Secret.
func (s *scope) storeHashes(ctx context.Context, stored, entries map[string][]byte) error {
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
