package credentials

import (
	"bytes"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"

	"golang.org/x/crypto/bcrypt"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// hashEntry reuses the known hash while the password is unchanged: hashing is slow, and a new hash ends sessions.
func (s scope) hashEntry(member string, secret *corev1.Secret, known []byte) ([]byte, error) {
	if secret.DeletionTimestamp != nil { // a finalizer must not keep the password valid
		return nil, unusableSecret(secret.Name, "is being deleted")
	}
	login, err := vmpolicy.MemberLogin(secret)
	if err != nil {
		return nil, unusableSecret(secret.Name, err.Error())
	}
	var previous markers.BMCCredentials
	_ = json.Unmarshal(known, &previous) // a malformed entry is regenerated
	version := sha256.Sum256([]byte(string(secret.UID) + secret.ResourceVersion))
	current := storedCredentials{BMCCredentials: markers.BMCCredentials{
		Version: markers.CredentialsVersion, Namespace: s.Plane.Namespace, Name: member, Username: login.Username, Hash: previous.Hash, Source: version[:6],
	}}
	if member != vmpolicy.MemberName(s.Plane.Name, vmpolicy.IndexOf(s.Plane, member)) {
		current.ControlPlane = s.Plane.Name
	}
	password := []byte(login.Password)
	changed := !bytes.Equal(previous.Source, current.Source)
	if warning := auth.PasswordWarning(login.Password); warning != "" && changed {
		s.RecordEvent(corev1.EventTypeWarning, "SuspiciousPassword", "The password in Secret "+secret.Name+" "+warning)
	}
	if changed && bcrypt.CompareHashAndPassword([]byte(previous.Hash), password) != nil {
		hash, err := bcrypt.GenerateFromPassword(password, s.reconciler.HashCost)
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
	return managed.Fail(v1alpha1.ReasonCredentialsUnusable, "Secret "+secret+" "+reason)
}

// secretSuffix follows the member's name in the name of a generated Secret.
const secretSuffix = "-bmc"

// secretSource is the Secret with a member's password.
type secretSource struct {
	name string
	// isGiven is true if the spec names it. Otherwise the controller creates it.
	isGiven bool
}

func sourceOf(plane *v1alpha1.VirtualizedControlPlane, member string) secretSource {
	if name := vmpolicy.GivenBMCSecret(plane, member); name != "" {
		return secretSource{name: name, isGiven: true}
	}
	return secretSource{name: member + secretSuffix}
}

// SecretName returns the name of the Secret with a member's password.
func SecretName(plane *v1alpha1.VirtualizedControlPlane, member string) string {
	return sourceOf(plane, member).name
}

// isGenerated is also true for a Secret that the spec names, if this control plane has generated it before.
func (s scope) isGenerated(secret *corev1.Secret, from secretSource) bool {
	return s.IsManaged(secret) && (!from.isGiven || metav1.IsControlledBy(secret, s.Plane))
}

// creationError means that a generated Secret does not exist, and that no new one could be created.
type creationError struct{ error }

func (e creationError) Unwrap() error { return e.error }

func (s scope) ensureSecret(ctx context.Context, member string) (*corev1.Secret, error) {
	from := sourceOf(s.Plane, member)
	name := from.name
	if strings.Contains(name, "/") {
		return nil, managed.Fail(v1alpha1.ReasonCrossNamespaceReference, "bmc.secretNames contains "+name+": use the name of a Secret in this namespace, without a prefix")
	}
	secret := &corev1.Secret{}
	err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Plane.Namespace, Name: name}, secret)
	switch {
	case apierrors.IsNotFound(err) && from.isGiven:
		return nil, unusableSecret(name, "not found")
	case apierrors.IsNotFound(err):
		secret = s.generateSecret(member, name)
		if err = s.Client.Create(ctx, secret); err != nil {
			return nil, creationError{err}
		}
	case err == nil && !from.isGiven && !s.IsManaged(secret):
		return nil, managed.NameTaken("Secret", name)
	}
	return secret, err
}

// GeneratedSecrets reads those of all members, also of the ones that were scaled away.
func GeneratedSecrets(ctx context.Context, s *managed.Scope) (all []client.Object, err error) {
	for i := range vmpolicy.MaxMembers {
		secret := &corev1.Secret{}
		err := s.Live.Get(ctx, client.ObjectKey{Namespace: s.Namespace, Name: vmpolicy.NameOf(s.Plane, i) + secretSuffix}, secret)
		if client.IgnoreNotFound(err) != nil {
			return nil, err
		}
		if s.IsManaged(secret) {
			all = append(all, secret)
		}
	}
	return all, nil
}

// generateSecret picks a unique username, so that a BMC server that uses bcrypt compares only one hash per login.
func (s scope) generateSecret(member, name string) *corev1.Secret {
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
