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

// OnChange implements [auth.AccountStore].
func (a *Accounts) OnChange(notify func(map[auth.UserName]auth.Account)) {
	a.secret.OnChange(func(data map[string][]byte) { notify(decodeAccounts(data)) })
}

// Change implements [auth.AccountStore]. It returns auth.ErrNoAccountStore if RBAC denies the write.
func (a *Accounts) Change(ctx context.Context, edit func(map[auth.UserName]auth.Account) error) error {
	err := a.secret.Update(ctx, func(data map[string][]byte) error {
		accounts := decodeAccounts(data)
		if err := edit(accounts); err != nil {
			return err
		}
		return encodeAccounts(data, accounts)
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
}

func decodeAccounts(data map[string][]byte) map[auth.UserName]auth.Account {
	accounts := make(map[auth.UserName]auth.Account, len(data))
	for name, value := range data {
		if account, ok := decodeAccount(auth.UserName(name), value); ok {
			accounts[account.Name] = account
		}
	}
	return accounts
}

func decodeAccount(name auth.UserName, value []byte) (auth.Account, bool) {
	var r storedAccount
	if json.Unmarshal(value, &r) != nil || r.Version != formatVersion || !auth.ValidName(string(name)) {
		return auth.Account{}, false
	}
	password, err := auth.HashedPassword(r.Hash)
	return auth.Account{
		Name: name, Password: password, Role: r.Role, Grants: auth.NewGrants(r.Chassis...),
		Disabled: r.Disabled, MustChangePassword: r.MustChangePassword,
	}, err == nil
}

// encodeAccounts writes the accounts into data. It preserves entries that it cannot decode.
func encodeAccounts(data map[string][]byte, accounts map[auth.UserName]auth.Account) error {
	for name, value := range data {
		_, kept := accounts[auth.UserName(name)]
		if _, valid := decodeAccount(auth.UserName(name), value); valid && !kept {
			delete(data, name)
		}
	}
	for name, account := range accounts {
		value, err := json.Marshal(storedAccount{
			Version: formatVersion, Hash: account.Password.Hash(), Role: account.Role, Chassis: account.Grants.Names(),
			Disabled: account.Disabled, MustChangePassword: account.MustChangePassword,
		})
		if err != nil {
			return err
		}
		data[string(name)] = value
	}
	return nil
}
