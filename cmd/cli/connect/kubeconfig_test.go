package connect

import (
	"encoding/binary"
	"fmt"
	"os"
	"path/filepath"
	"testing"
	"unicode/utf16"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

const server = "server: 'https://api.example.test:6443'"

func kubeconfig(cluster, user string) string {
	return fmt.Sprintf("{apiVersion: v1, kind: Config, current-context: c, contexts: [{name: c, context: {cluster: c, user: u}}],\r\n"+
		"clusters: [{name: c, cluster: {%s}}], users: [{name: u, user: {%s}}]}", cluster, user)
}

// load writes files into one directory and loads the one named kubeconfig.
func load(t *testing.T, files map[string]string) (*Admin, error) {
	t.Helper()
	dir := t.TempDir()
	for name, content := range files {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), []byte(content), 0o600))
	}
	return LoadAdmin(filepath.Join(dir, "kubeconfig"))
}

func TestKubeconfigMayUseRelativeFilesAndPlugins(t *testing.T) {
	admin, err := load(t, map[string]string{"kubeconfig": kubeconfig(server+", certificate-authority: ca.crt", "tokenFile: token"), "ca.crt": "CA\n", "token": "s3cret"})
	require.NoError(t, err)
	require.Equal(t, []string{"CA\n", "s3cret"}, []string{string(admin.config.CAData), admin.config.BearerToken})

	admin, err = load(t, map[string]string{"kubeconfig": kubeconfig(server, "exec: {command: ./login, apiVersion: client.authentication.k8s.io/v1, interactiveMode: Never}")})
	require.NoError(t, err)
	require.True(t, filepath.IsAbs(admin.config.ExecProvider.Command))
}

func TestKubeconfigMayHaveByteOrderMark(t *testing.T) {
	text := "\ufeff" + kubeconfig(server, "token: s3cret")
	wide, err := binary.Append(nil, binary.LittleEndian, utf16.Encode([]rune(text)))
	require.NoError(t, err)
	for _, content := range []string{text, string(wide)} {
		admin, err := load(t, map[string]string{"kubeconfig": content})
		require.NoError(t, err)
		require.Equal(t, "s3cret", admin.config.BearerToken)
	}
}

func TestInvalidKubeconfigIsNotQuoted(t *testing.T) {
	for _, content := range []string{
		"", "s3cret: [", "users: s3cret", kubeconfig(server, "client-key-data: s3cret!"), kubeconfig("", "token: s3cret"),
		kubeconfig("server: 'http://api.example.test'", "token: s3cret"), kubeconfig("server: 'https://admin:s3cret@api.example.test'", ""),
		kubeconfig(server+", certificate-authority: missing", "token: s3cret"),
		kubeconfig(server+", proxy-url: 'ftp://admin:s3cret@proxy.example.test'", ""),
	} {
		_, err := load(t, map[string]string{"kubeconfig": content})
		require.Error(t, err, content)
		require.NotContains(t, err.Error(), "s3cret")
	}
}

func TestOtherAddressMustPresentTheSameCertificate(t *testing.T) {
	reader := &rest.Config{Host: "https://api.example.test:6443", BearerToken: "reader", TLSClientConfig: rest.TLSClientConfig{CAData: []byte("CA")}}
	for address, want := range map[string][]string{"": {reader.Host, ""}, "https://192.0.2.10:6443": {"https://192.0.2.10:6443", "api.example.test"}} {
		text, err := encodeKubeconfig(reader, address)
		require.NoError(t, err)
		stored, err := clientcmd.RESTConfigFromKubeConfig(text)
		require.NoError(t, err)
		require.Equal(t, want, []string{stored.Host, stored.ServerName})
		require.Equal(t, "reader", stored.BearerToken)
		require.Equal(t, reader.CAData, stored.CAData)
	}
}

func TestKubeconfigErrorsNameTheCause(t *testing.T) {
	for content, want := range map[string]string{
		"users:\n\t- name: u":   "is not a valid kubeconfig",
		"users: []":             "has no current context",
		"current-context: typo": `does not define its current context "typo"`,
		"{current-context: c, contexts: [{name: c, context: {cluster: typo}}]}": "does not define the cluster",
	} {
		_, err := load(t, map[string]string{"kubeconfig": content})
		require.ErrorContains(t, err, want)
	}
}
