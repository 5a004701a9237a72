package config

import (
	"bytes"
	"crypto/sha256"
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// AdminUser is the user that the chart adds.
const AdminUser = "admin"

// passwordFromFile rejects a hash, like a plain password in the configuration.
func (c *Config) passwordFromFile(u *User) (auth.Password, error) {
	path := u.Password.File
	text, err := c.readPassword(u)
	switch {
	case err != nil:
		return auth.Password{}, fmt.Errorf("failed to read password file: %w", err)
	case text == "":
		return auth.Password{}, fmt.Errorf("password file %s is empty", path)
	case auth.IsHash(text):
		return auth.Password{}, fmt.Errorf("password file %s holds a hash instead of a password", path)
	}
	return auth.PlainPassword(text)
}

// readPassword returns the text of a user's password file, or [Source.AdminPassword] in its place.
func (c *Config) readPassword(u *User) (string, error) {
	text, err := readPasswordFile(u.Password.File)
	unset := errors.Is(err, fs.ErrNotExist) || err == nil && text == ""
	if unset && u.Username == AdminUser && c.adminPassword != nil {
		return inputfile.Secret(bytes.NewReader(c.adminPassword()))
	}
	return text, err
}

// readPasswordFile refuses pipes and devices, which cannot be read repeatedly.
func readPasswordFile(path string) (string, error) {
	if info, err := os.Stat(path); err == nil && !info.Mode().IsRegular() {
		return "", fmt.Errorf("%s is not a regular file", path)
	}
	content, err := inputfile.ReadFile(path, inputfile.MaxSecretBytes)
	if err != nil {
		return "", err
	}
	return inputfile.Secret(bytes.NewReader(content))
}

// hashPasswordFiles changes when a password file does.
func (c *Config) hashPasswordFiles() string {
	var hashes []byte
	for _, user := range c.Authentication.Users {
		if user.Password.File != "" {
			text, err := c.readPassword(&user)
			hashes = fmt.Appendf(hashes, "%x %v\n", sha256.Sum256([]byte(text)), err)
		}
	}
	return string(hashes)
}

// warnOfPasswordFiles skips files that cannot be read. [Config.Accounts] reports those.
func (c *Config) warnOfPasswordFiles(warnings *Problems) {
	for i, user := range c.Authentication.Users {
		if user.Password.File == "" {
			continue
		}
		if text, err := c.readPassword(&user); err == nil && auth.PasswordWarning(text) != "" {
			warnings.add(fmt.Sprintf("authentication.users[%d].password", i), "the password in the file %s", auth.PasswordWarning(text))
		}
	}
}
