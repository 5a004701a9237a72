package secretstore

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"
	"slices"
	"sync/atomic"
	"time"

	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// SessionLag is how long a session change on one replica may take to reach the others.
const SessionLag = time.Second

// Names of Secrets in the service's namespace.
const (
	sessionSecret = "kubevirt-redfish-sessions" //nolint:gosec // a name, not a secret
	accountSecret = "kubevirt-redfish-accounts" //nolint:gosec // a name, not a secret
)

// Sessions stores sessions in a Secret, so that they are valid on every replica and survive a restart. If RBAC denies
// writing the Secret, each replica keeps its sessions in memory. It implements [auth.SessionStore].
type Sessions struct {
	secret *Secret
	memory atomic.Pointer[auth.MemorySessions] // nil until a write is denied
	notify func(auth.SessionState)
	logger *slog.Logger
}

var _ auth.SessionStore = (*Sessions)(nil)

func NewSessions(client kubernetes.Interface, namespace string, logger *slog.Logger) *Sessions {
	return &Sessions{secret: NewSecret(client, namespace, sessionSecret, logger), logger: logger}
}

// Run watches the Secret until ctx ends.
func (s *Sessions) Run(ctx context.Context) { s.secret.Run(ctx) }

// HasSynced reports whether the Secret has been listed once, or permission was denied.
func (s *Sessions) HasSynced() bool { return s.secret.synced.Load() }

// OnChange implements [auth.SessionStore].
func (s *Sessions) OnChange(notify func(auth.SessionState)) {
	s.notify = notify
	s.secret.OnChange(func(data map[string][]byte) {
		if s.memory.Load() == nil {
			notify(decodeSessions(data))
		}
	})
}

// Refresh implements [auth.Refresher].
func (s *Sessions) Refresh(ctx context.Context) error {
	if s.memory.Load() != nil {
		return nil
	}
	return s.secret.refresh(ctx)
}

// Change implements [auth.SessionStore].
func (s *Sessions) Change(ctx context.Context, edit func(*auth.SessionState)) error {
	if memory := s.memory.Load(); memory != nil {
		return memory.Change(ctx, edit)
	}
	err := s.secret.Update(ctx, func(data map[string][]byte) error {
		state := decodeSessions(data)
		edit(&state)
		return encodeSessions(data, state)
	})
	if !errors.Is(err, errDenied) {
		return err
	}
	s.logger.Warn("permission to write Secret denied; sessions are valid on this replica only", "err", err)
	return s.fallBackToMemory(ctx, edit)
}

// fallBackToMemory switches to an empty in-memory store.
func (s *Sessions) fallBackToMemory(ctx context.Context, edit func(*auth.SessionState)) error {
	memory := &auth.MemorySessions{}
	if s.memory.CompareAndSwap(nil, memory) {
		memory.OnChange(s.notify)
	}
	return s.memory.Load().Change(ctx, edit)
}

// timeoutKey cannot collide with the other keys, which are hexadecimal session IDs.
const timeoutKey = "timeout"

// storedSession is a value in the Secret. Times are Unix seconds, and Proof is the concatenation of all proofs.
type storedSession struct {
	Version int           `json:"v"`
	User    auth.UserName `json:"user"`
	Owner   auth.Owner    `json:"owner"`
	Token   []byte        `json:"token"`
	Proof   []byte        `json:"proof"`
	Created int64         `json:"created"`
	Used    int64         `json:"used"`
	From    string        `json:"from,omitempty"`
}

func decodeSessions(data map[string][]byte) auth.SessionState {
	state := auth.SessionState{Sessions: decodeEntries(data, decodeSession)}
	timeout, _ := time.ParseDuration(string(data[timeoutKey])) // a missing or invalid value is ignored
	if timeout >= auth.MinSessionTimeout && timeout <= auth.MaxSessionTimeout {
		state.Timeout = timeout
	}
	return state
}

func decodeSession(id auth.SessionID, value []byte) (auth.Session, bool) {
	var r storedSession
	s := auth.Session{ID: id}
	if json.Unmarshal(value, &r) != nil || r.Version != formatVersion || len(r.Token) != len(s.Token) || len(r.Proof) == 0 || len(r.Proof)%len(auth.Proof{}) != 0 {
		return s, false
	}
	s.User, s.Owner, s.Created, s.Used, s.From = r.User, r.Owner, time.Unix(r.Created, 0), time.Unix(r.Used, 0), r.From
	copy(s.Token[:], r.Token)
	for proof := range slices.Chunk(r.Proof, len(auth.Proof{})) {
		s.Proofs = append(s.Proofs, auth.Proof(proof))
	}
	return s, true
}

func encodeSessions(data map[string][]byte, state auth.SessionState) error {
	if state.Timeout != 0 {
		data[timeoutKey] = []byte(state.Timeout.String())
	}
	return encodeEntries(data, state.Sessions, decodeSession, func(s auth.Session) any {
		var proof []byte
		for i := range s.Proofs {
			proof = append(proof, s.Proofs[i][:]...)
		}
		return storedSession{
			Version: formatVersion, User: s.User, Owner: s.Owner, Token: s.Token[:], Proof: proof, Created: s.Created.Unix(), Used: s.Used.Unix(), From: s.From,
		}
	})
}
