package credentials

import (
	"context"
	"errors"
	"maps"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
)

// rereadAfter makes an old password stop working within 30 s.
const rereadAfter = 20 * time.Second

// logins caches the credentials of one control plane's members, because no cache has the content of their Secrets. Generated
// Secrets are reread when [SecretWatch] reports a change. Those that it does not cover are reread after rereadAfter.
//
// A change of the spec that names no other Secret keeps the cache. Otherwise one commit to many control planes would put
// thousands of reads in front of a revocation.
type logins struct {
	// plane is the UID of the control plane.
	plane types.UID
	// sources has the Secret that was read for each VM, and entries its value in [markers.CredentialsSecret], if it has a login.
	sources map[types.UID]secretSource
	entries map[string][]byte
	failure error
	// versions has the resourceVersion at which each generated Secret was read, by name.
	versions map[string]string
	// until is the expiry time, if any. pollAt is a second one, which is set while the watch does not confirm versions.
	until, pollAt time.Time
}

// publishLogins gives the members' password hashes to the BMC server, and revokes all others of the control plane.
func (s scope) publishLogins(ctx context.Context) error {
	stored, err := s.readHashes(ctx, s.Client)
	if err != nil {
		return err
	}
	cached, _ := s.reconciler.logins.LoadOrStore(s.Key(), &logins{})
	l := cached.(*logins)
	if s.checkGeneratedSecrets(l) == secretsChanged || !s.isCurrent(l) {
		*l = s.readLogins(ctx, stored.entries, l.entries)
		s.checkGeneratedSecrets(l)
	}
	s.RequeueAt(l.until)
	s.RequeueAt(l.pollAt)
	entries := stored.revocations(s.Key())
	maps.Copy(entries, l.entries)
	// One member's unusable Secret must not delay the other passwords, or the revocation of its own.
	return errors.Join(s.storeHashes(ctx, stored.entries, entries), l.failure)
}

// checkGeneratedSecrets asks the watch about them, and polls for as long as it does not have the versions that were read.
func (s scope) checkGeneratedSecrets(l *logins) secretState {
	state := s.reconciler.Secrets.compare(s.Namespace, l.versions)
	if state == secretsUnchanged {
		l.pollAt = time.Time{}
	} else if l.pollAt.IsZero() {
		l.pollAt = s.At.Add(rereadAfter)
	}
	return state
}

// isCurrent is false once the cache has expired, a VM has come or gone, or the spec names another Secret for one.
func (s scope) isCurrent(l *logins) bool {
	hasPassed := func(deadline time.Time) bool { return !deadline.IsZero() && !s.At.Before(deadline) }
	hasExpired := hasPassed(l.until) || hasPassed(l.pollAt)
	return l.plane == s.Plane.UID && !hasExpired && maps.Equal(l.sources, s.sources())
}

func (s scope) sources() map[types.UID]secretSource {
	all := map[types.UID]secretSource{}
	for _, vm := range s.ControlledVMs() {
		all[vm.UID] = sourceOf(s.Plane, vm.Name)
	}
	return all
}

// readLogins revokes credentials whose Secret is missing or invalid. A read error keeps the old entry. last has the entries that
// were written before, which the cached ones in stored may not show yet.
func (s scope) readLogins(ctx context.Context, stored, last map[string][]byte) logins {
	l := logins{plane: s.Plane.UID, sources: s.sources(), entries: map[string][]byte{}, versions: map[string]string{}}
	var ownersErr error
	for _, vm := range s.ControlledVMs() {
		uid := string(vm.UID)
		known := last[uid]
		if known == nil {
			known = stored[uid]
		}
		secret, err := s.ensureSecret(ctx, vm.Name)
		if _, isGone := errors.AsType[creationError](err); err != nil && !isGone && !managed.NeedsUser(err) {
			l.entries[uid] = known
		}
		if err != nil {
			l.failure = errors.Join(l.failure, err)
			continue
		}
		l.entries[uid], err = s.hashEntry(vm.Name, secret, known)
		l.failure = errors.Join(l.failure, err)
		if s.isGenerated(secret, l.sources[vm.UID]) {
			l.versions[secret.Name] = secret.ResourceVersion
			ownersErr = errors.Join(ownersErr, s.EnsureOwners(ctx, secret))
		}
	}
	l.failure = errors.Join(l.failure, ownersErr)
	switch {
	case ownersErr != nil, managed.IsConflict(l.failure):
		l.until = s.At // only a reconcile that reads the Secret tries again
	case l.failure != nil:
		l.until = s.At.Add(managed.RetryAfter)
	case len(s.Plane.Spec.BMC.SecretNames) > 0:
		l.until = s.At.Add(rereadAfter)
	}
	return l
}
