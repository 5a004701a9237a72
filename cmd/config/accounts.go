package config

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// Exposure returns which VMs the configured chassis expose.
func (c *Config) Exposure() *auth.Exposure { return auth.NewExposure(c.AuthChassis()) }

// AuthChassis returns the configured chassis in order.
func (c *Config) AuthChassis() []auth.Chassis {
	chassis := make([]auth.Chassis, len(c.Chassis))
	for i := range c.Chassis {
		from := &c.Chassis[i]
		chassis[i] = auth.Chassis{
			Name:        auth.ChassisName(from.Name),
			Namespace:   from.Namespace,
			Description: from.Description,
			Labels:      from.VMSelector.Labels,
			Names:       from.VMSelector.Names,
			Empty:       from.VMSelector.none,
		}
	}
	return chassis
}

// Accounts returns the configured users. It fails only if c is invalid or a password file is unusable.
func (c *Config) Accounts() ([]auth.Account, error) {
	accounts := make([]auth.Account, len(c.Authentication.Users))
	for i := range c.Authentication.Users {
		account, err := c.account(&c.Authentication.Users[i])
		if err != nil {
			return nil, fmt.Errorf("authentication.users[%d]: %w", i, err)
		}
		accounts[i] = account
	}
	return accounts, nil
}

// Hints returns advice on a valid configuration that may well be intended, so the server does not log it.
func (c *Config) Hints() Problems {
	if c.SystemIDConvention != Legacy {
		return nil
	}
	namespaces := map[string][]string{}
	for i := range c.Chassis {
		namespaces[c.Chassis[i].Name] = []string{c.Chassis[i].Namespace}
	}
	namespaces[string(auth.AllChassis)] = c.Exposure().Namespaces()
	var hints Problems
	for i, user := range c.Authentication.Users {
		var seen []string
		for _, name := range user.Chassis {
			seen = append(seen, namespaces[name]...)
		}
		slices.Sort(seen)
		if seen = slices.Compact(seen); len(seen) > 1 {
			hints.add(fmt.Sprintf("authentication.users[%d]", i), "%s sees %d namespaces with legacy IDs: if a VM name is in several, "+
				"its ID can stop working when one of these VMs is created or deleted; set system_id_convention: enhanced", user.Username, len(seen))
		}
	}
	hints.finish(nil)
	return hints
}

func (c *Config) account(u *User) (auth.Account, error) {
	password, err := c.passwordOf(u)
	if err != nil {
		return auth.Account{}, err
	}
	granted := make([]auth.ChassisName, len(u.Chassis))
	for i, name := range u.Chassis {
		granted[i] = auth.ChassisName(name)
	}
	return auth.Account{
		Name:     auth.UserName(u.Username),
		Password: password,
		Role:     cmp.Or(u.Role, auth.Operator),
		Grants:   auth.NewGrants(granted...),
	}, nil
}

func (c *Config) passwordOf(u *User) (auth.Password, error) {
	if u.Password.Hash == "" && u.Password.File != "" {
		return c.passwordFromFile(u)
	}
	return u.Password.verifier()
}

// verifier is for a password in the configuration itself. It rejects a hash given as a plain password: anyone who read the file could log in with it.
func (p Password) verifier() (auth.Password, error) {
	switch {
	case p.Hash != "":
		return auth.HashedPassword(p.Hash)
	case p.Plain == "":
		return auth.Password{}, errors.New("the password is empty; quote one that starts with #, ! or &")
	case auth.IsHash(p.Plain):
		return auth.Password{}, errors.New("is a hash; write it as password: {hash: ...}")
	}
	return auth.PlainPassword(p.Plain)
}
