package cmdutil

import (
	"bytes"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// ReadSecretFile returns the text of a file with a token or password.
func ReadSecretFile(path string) (string, error) {
	content, err := inputfile.ReadSecretFile(path)
	if err != nil {
		return "", err
	}
	return inputfile.Secret(bytes.NewReader(content))
}

// ReadPasswordFile also rejects a password that the server would.
func ReadPasswordFile(path string) (string, error) {
	password, err := ReadSecretFile(path)
	if err == nil {
		_, err = auth.PlainPassword(password)
	}
	return password, err
}
