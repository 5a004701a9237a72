package config

import (
	"bytes"
	"crypto/sha256"
	"fmt"
	"os"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/inputfile"
)

// passwordFromFile rejects a hash, like a plain password in the configuration.
func passwordFromFile(path string) (auth.Password, error) {
	text, err := readPasswordFile(path)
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
			text, err := readPasswordFile(user.Password.File)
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
		if text, err := readPasswordFile(user.Password.File); err == nil && auth.PasswordWarning(text) != "" {
			warnings.add(fmt.Sprintf("authentication.users[%d].password", i), "the password in the file %s", auth.PasswordWarning(text))
		}
	}
}
