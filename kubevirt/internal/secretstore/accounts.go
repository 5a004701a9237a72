package secretstore

import (
	"context"
	"encoding/json"
	"errors"
	"log/slog"

	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Accounts stores the accounts that clients create in a Secret, with hashed passwords. It implements
// [auth.AccountStore].
type Accounts struct{ secret *Secret }

var _ auth.AccountStore = (*Accounts)(nil)

func NewAccounts(client kubernetes.Interface, namespace string, logger *slog.Logger) *Accounts {
	return &Accounts{NewSecret(client, namespace, accountSecret, logger)}
}

// Run watches the Secret until ctx ends.
func (a *Accounts) Run(ctx context.Context) { a.secret.Run(ctx) }

// HasSynced reports whether the Secret has been listed once, or permission was denied.
func (a *Accounts) HasSynced() bool { return a.secret.synced.Load() }

// OnChange implements [auth.AccountStore].
func (a *Accounts) OnChange(notify func(map[auth.UserName]auth.Account)) {
	a.secret.OnChange(func(data map[string][]byte) { notify(decodeEntries(data, decodeAccount)) })
}

// Refresh implements [auth.Refresher].
func (a *Accounts) Refresh(ctx context.Context) error { return a.secret.refresh(ctx) }

// Change implements [auth.AccountStore]. It returns auth.ErrNoAccountStore if RBAC denies the write.
func (a *Accounts) Change(ctx context.Context, edit func(map[auth.UserName]auth.Account) error) error {
	err := a.secret.Update(ctx, func(data map[string][]byte) error {
		accounts := decodeEntries(data, decodeAccount)
		if err := edit(accounts); err != nil {
			return err
		}
		return encodeEntries(data, accounts, decodeAccount, toStoredAccount)
	})
	if errors.Is(err, errDenied) {
		return &redfish.Refusal{
			Kind: auth.ErrNoAccountStore, Reason: "Accounts cannot be changed: the service has no RBAC permission to write Secrets in its namespace.", Err: err,
		}
	}
	return err
}

// storedAccount is a value in the Secret. Its key is the user name.
type storedAccount struct {
	Version            int                `json:"v"`
	Hash               string             `json:"hash"`
	Role               auth.Role          `json:"role"`
	Chassis            []auth.ChassisName `json:"chassis"`
	Disabled           bool               `json:"disabled,omitempty"`
	MustChangePassword bool               `json:"mustChangePassword,omitempty"`
	SessionEpoch       uint32             `json:"sessionEpoch,omitempty"`
	// SHA256 is set only for a generated password.
	SHA256 []byte `json:"sha256,omitempty"`
}

func decodeAccount(name auth.UserName, value []byte) (auth.Account, bool) {
	var r storedAccount
	if json.Unmarshal(value, &r) != nil || r.Version != formatVersion || !auth.ValidName(string(name)) {
		return auth.Account{}, false
	}
	password, err := auth.HashedPassword(r.Hash)
	return auth.Account{
		Name: name, Password: password.WithGeneratedDigest(r.SHA256), Role: r.Role, Grants: auth.NewGrants(r.Chassis...),
		Disabled: r.Disabled, MustChangePassword: r.MustChangePassword, SessionEpoch: r.SessionEpoch,
	}, err == nil
}

func toStoredAccount(a auth.Account) any {
	return storedAccount{
		Version: formatVersion, Hash: a.Password.Hash(), SHA256: a.Password.GeneratedDigest(), Role: a.Role, Chassis: a.Grants.Names(),
		Disabled: a.Disabled, MustChangePassword: a.MustChangePassword, SessionEpoch: a.SessionEpoch,
	}
}
