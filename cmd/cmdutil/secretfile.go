package cmdutil

import (
	"errors"
	"fmt"
	"io/fs"
	"os"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// ReadSecretFile returns the text of a file with a token or password.
func ReadSecretFile(path string) (string, error) {
	file, err := os.Open(path)                                //nolint:gosec // the user chooses the path
	if failure, ok := errors.AsType[*fs.PathError](err); ok { // without the path, which may be the secret itself by mistake
		return "", fmt.Errorf("cannot open the file: %w", failure.Err)
	} else if err != nil {
		return "", err
	}
	defer func() { _ = file.Close() }()
	return inputfile.Secret(file)
}

// ReadPasswordFile also rejects a password that the server would.
func ReadPasswordFile(path string) (string, error) {
	password, err := ReadSecretFile(path)
	if err == nil {
		_, err = auth.PlainPassword(password)
	}
	return password, err
}
