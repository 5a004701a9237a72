package vcp

import (
	"bytes"
	"cmp"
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
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// logins is what the Secrets of a control plane's members were when they were read. Tenants' Secrets are never watched. Those
// that we generate are immutable, and read again when the control plane's spec or annotations change; given ones are read
// again after rereadAfter as well.
type logins struct {
	// entries are the values for [markers.CredentialsSecret] by the UIDs of VMs; nil for one that is to have none.
	entries     map[string][]byte
	failure     error
	annotations map[string]string
	// until is zero when they do not get old.
	until time.Time
}

// rereadAfter lets a changed password be over within 30 s.
const rereadAfter = 20 * time.Second

// keepCredentials gives the BMC server the hash of each member's password, and no others.
func (p *pass) keepCredentials(ctx context.Context) error {
	stored, err := p.hashes(ctx, p.Client)
	if err != nil {
		return err
	}
	if !p.loginsHold() {
		p.readLogins(ctx, stored)
	}
	if !p.logins.until.IsZero() {
		p.wake(p.logins.until.Sub(p.now))
	}
	return cmp.Or(p.storeHashes(ctx, stored, p.logins.entries), p.logins.failure)
}

func (p *pass) revokeCredentials(ctx context.Context) error {
	stored, err := p.hashes(ctx, p.Live)
	if err != nil {
		return err
	}
	return p.storeHashes(ctx, stored, p.revocations(stored))
}

func (p *pass) loginsHold() bool {
	l := &p.logins
	if l.entries == nil || !maps.Equal(l.annotations, p.Plane.Annotations) || !l.until.IsZero() && !p.now.Before(l.until) {
		return false
	}
	for uid, entry := range l.entries {
		if entry != nil && p.group.First(func(m *quorum.Member) bool { return p.Controls(m) && string(m.VM.UID) == uid }) == nil {
			l.entries[uid] = nil
		}
	}
	return p.group.First(func(m *quorum.Member) bool {
		if !p.Controls(m) {
			return false
		}
		_, known := l.entries[string(m.VM.UID)]
		return !known
	}) == nil
}

// readLogins revokes what a Secret no longer says; while one cannot be read, what it said stays.
func (p *pass) readLogins(ctx context.Context, stored map[string][]byte) {
	l := logins{entries: p.revocations(stored), annotations: p.Plane.Annotations}
	for _, m := range p.group.Members {
		if !p.Controls(m) {
			continue
		}
		uid := string(m.VM.UID)
		known := p.logins.entries[uid]
		if known == nil {
			known = stored[uid]
		}
		entry, err := p.entry(ctx, m.Name, known)
		if _, definite := errors.AsType[problem](err); err != nil && !definite {
			entry = known
		}
		l.entries[uid], l.failure = entry, cmp.Or(l.failure, err)
	}
	if l.failure != nil {
		l.until = p.now.Add(retryAfter)
	} else if len(p.Plane.Spec.BMC.SecretNames) > 0 {
		l.until = p.now.Add(rereadAfter)
	}
	p.logins = l
}

// revocations has nil for each stored entry with the name of a member, of whatever index.
func (p *pass) revocations(stored map[string][]byte) map[string][]byte {
	entries := map[string][]byte{}
	begin := fmt.Appendf(nil, `{"v":%d,"namespace":%q,"name":"%s-`, markers.CredentialsVersion, p.Namespace, p.Name)
	for uid, entry := range stored {
		if rest, found := bytes.CutPrefix(entry, begin); found && bytes.IndexByte(rest, '"') == 1 {
			entries[uid] = nil
		}
	}
	return entries
}

// entry is the known one as long as the member's Secret has not changed: hashing is slow, and another hash ends sessions.
func (p *pass) entry(ctx context.Context, member string, known []byte) ([]byte, error) {
	secret, err := p.secret(ctx, member)
	if err != nil {
		return nil, err
	}
	user, password := string(secret.Data[corev1.BasicAuthUsernameKey]), secret.Data[corev1.BasicAuthPasswordKey]
	if secret.Labels[markers.Credentials] != "true" {
		return nil, unusable(secret.Name, "has no label "+markers.Credentials+"=true")
	}
	if !auth.ValidName(user) || !auth.ValidLength(string(password)) {
		return nil, unusable(secret.Name, "needs a username of up to 63 letters, digits, _, - and dots, and a password of 8 to 72 characters")
	}
	var was markers.BMCCredentials
	_ = json.Unmarshal(known, &was) // what cannot be read is made anew
	source := sha256.Sum256([]byte(string(secret.UID) + secret.ResourceVersion))
	is := markers.BMCCredentials{
		Version: markers.CredentialsVersion, Namespace: p.Plane.Namespace, Name: member, Username: user, Hash: was.Hash, Source: source[:6],
	}
	if !bytes.Equal(was.Source, is.Source) && bcrypt.CompareHashAndPassword([]byte(was.Hash), password) != nil {
		hash, err := bcrypt.GenerateFromPassword(password, bcrypt.DefaultCost)
		if err != nil {
			return nil, fmt.Errorf("hash a password: %w", err)
		}
		is.Hash = string(hash)
	}
	return json.Marshal(is)
}

func unusable(secret, why string) error {
	return problem{"CredentialsUnusable", "the Secret " + secret + " " + why}
}

// secretName names the Secret of a member, and says whether the spec does.
func (p *pass) secretName(member string) (name string, given bool) {
	switch names := p.Plane.Spec.BMC.SecretNames; {
	case len(names) == 1:
		return names[0], true
	case indexOf(member) < len(names):
		return names[indexOf(member)], true
	default:
		return member + "-bmc", false
	}
}

func (p *pass) secret(ctx context.Context, member string) (*corev1.Secret, error) {
	name, given := p.secretName(member)
	if strings.Contains(name, "/") {
		return nil, problem{"CrossNamespaceReference", "bmc.secretNames has " + name + ": Secrets of this namespace alone are used, by their bare names"}
	}
	secret := &corev1.Secret{}
	switch err := p.Live.Get(ctx, client.ObjectKey{Namespace: p.Plane.Namespace, Name: name}, secret); {
	case apierrors.IsNotFound(err) && given:
		return nil, unusable(name, "is not there")
	case apierrors.IsNotFound(err):
		secret = p.generated(member, name)
		return secret, p.Client.Create(ctx, secret)
	case err == nil && !given && !p.mine(secret):
		return nil, nameTaken("Secret", name)
	default:
		return secret, err
	}
}

// generated has a user name of its own, so that the BMC server has one hash to compare a password with.
func (p *pass) generated(member, name string) *corev1.Secret {
	labels := vmpolicy.Labels(p.Plane.Name)
	labels[markers.Credentials] = "true"
	return &corev1.Secret{
		ObjectMeta: metav1.ObjectMeta{Namespace: p.Plane.Namespace, Name: name, Labels: labels, OwnerReferences: []metav1.OwnerReference{vmpolicy.Owner(p.Plane)}},
		Type:       corev1.SecretTypeBasicAuth, Immutable: new(true),
		Data: map[string][]byte{
			corev1.BasicAuthUsernameKey: []byte(member + "-" + strings.ToLower(rand.Text()[:5])), corev1.BasicAuthPasswordKey: []byte(rand.Text()),
		},
	}
}

func (p *pass) hashesSecret() *corev1.Secret {
	return &corev1.Secret{ObjectMeta: metav1.ObjectMeta{
		Namespace: p.ServerNamespace, Name: markers.CredentialsSecret, Labels: map[string]string{markers.ManagedBy: markers.Product},
	}}
}

func (p *pass) hashes(ctx context.Context, from client.Reader) (map[string][]byte, error) {
	secret := p.hashesSecret()
	err := from.Get(ctx, client.ObjectKeyFromObject(secret), secret, client.UnsafeDisableDeepCopy)
	return secret.Data, client.IgnoreNotFound(err)
}

// storeHashes writes the entries that differ, by key, so that control planes never conflict over the one Secret.
func (p *pass) storeHashes(ctx context.Context, stored, entries map[string][]byte) error {
	changes := maps.Clone(entries)
	maps.DeleteFunc(changes, func(uid string, entry []byte) bool { return bytes.Equal(entry, stored[uid]) })
	if len(changes) == 0 {
		return nil
	}
	text, err := json.Marshal(map[string]any{"data": changes})
	if err != nil {
		return fmt.Errorf("encoding a patch: %w", err)
	}
	if stored == nil {
		if err := p.Client.Create(ctx, p.hashesSecret()); client.IgnoreAlreadyExists(err) != nil {
			return err
		}
	}
	return p.Client.Patch(ctx, p.hashesSecret(), client.RawPatch(types.MergePatchType, text))
}
