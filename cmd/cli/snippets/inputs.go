package snippets

import (
	"crypto/x509"
	"encoding/json"
	"encoding/pem"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"golang.org/x/crypto/ssh"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// This file reads the user's files that go into a snippet. No error quotes their content, which may be a secret.

// readCertificates skips all other PEM blocks, so that a private key in the same file is never printed.
func readCertificates(path string) (certificates []*x509.Certificate, err error) {
	text, err := cmdutil.ReadCAFile(path)
	if err != nil {
		return nil, err
	}
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type != "CERTIFICATE" {
			continue
		}
		certificate, err := x509.ParseCertificate(block.Bytes)
		if err != nil {
			return nil, fmt.Errorf("--ca-file: certificate %d in %s: %w", len(certificates)+1, path, err)
		}
		certificates = append(certificates, certificate)
	}
	return certificates, nil
}

// readParsed returns "" if the flag is not set.
func readParsed(flag, path string, parse func(string) (string, error)) (string, error) {
	if path == "" {
		return "", nil
	}
	text, err := cmdutil.ReadSecretFile(path)
	if err != nil {
		return "", fmt.Errorf("%s: %w", flag, err)
	}
	if strings.TrimSpace(text) == "" {
		return "", fmt.Errorf("%s: %s is empty", flag, path)
	}
	parsed, err := parse(text)
	if err != nil {
		return "", fmt.Errorf("%s: %s %w", flag, path, err)
	}
	return parsed, nil
}

// parsePullSecret returns the credentials on one line. It drops the other settings of a container engine's configuration.
func parsePullSecret(text string) (string, error) {
	const format = `it must look like {"auths": {"REGISTRY": {"auth": "..."}}}`
	var config struct {
		Auths map[string]map[string]any `json:"auths"`
	}
	err := json.Unmarshal([]byte(text), &config)
	if syntax, ok := errors.AsType[*json.SyntaxError](err); ok {
		return "", fmt.Errorf("is not valid JSON, at byte %d; %s", syntax.Offset, format)
	}
	if err != nil || len(config.Auths) == 0 {
		return "", errors.New("is not a pull secret; " + format)
	}
	for _, registry := range slices.Sorted(maps.Keys(config.Auths)) {
		if auth, _ := config.Auths[registry]["auth"].(string); auth == "" {
			return "", fmt.Errorf(`has no "auth" for the registry %q; the nodes cannot use a credential helper`, registry)
		}
	}
	line, err := json.Marshal(config)
	return string(line), err
}

// parseSSHKeys returns the public keys of a file like authorized_keys, one per line. It drops their comments, because a
// ZTP hub puts the text into YAML without escaping it, and a comment from Windows has a backslash.
func parseSSHKeys(text string) (string, error) {
	if strings.Contains(text, "PRIVATE KEY") || strings.Contains(text, "PuTTY-User-Key-File") {
		return "", errors.New("holds a private key; name the public one, which usually ends in .pub")
	}
	if strings.Contains(text, "BEGIN SSH2 PUBLIC KEY") || strings.Contains(text, "BEGIN PUBLIC KEY") {
		return "", errors.New("is not in OpenSSH's format; convert it with ssh-keygen -i")
	}
	var keys []string
	for i, line := range strings.Split(strings.NewReplacer("\r\n", "\n", "\r", "\n").Replace(text), "\n") {
		if line = strings.TrimSpace(line); line == "" || strings.HasPrefix(line, "#") {
			continue
		}
		key, _, options, _, err := ssh.ParseAuthorizedKey([]byte(line))
		if err != nil || len(options) > 0 { // any text before a key would count as its options
			return "", fmt.Errorf("has no public key in line %d; it must look like: ssh-ed25519 AAAA... COMMENT", i+1)
		}
		keys = append(keys, strings.TrimSpace(string(ssh.MarshalAuthorizedKey(key))))
	}
	if len(keys) == 0 {
		return "", errors.New("has only comments")
	}
	return strings.Join(keys, "\n"), nil
}
