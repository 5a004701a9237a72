package cli

import (
	"crypto/ed25519"
	"crypto/rand"
	"crypto/x509"
	"encoding/pem"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

func TestSnippetsPrintTheCertificatesOfACAFileButNeverItsKey(t *testing.T) {
	public, private, err := ed25519.GenerateKey(rand.Reader)
	require.NoError(t, err)
	template := &x509.Certificate{DNSNames: []string{"localhost"}, NotAfter: time.Now().Add(time.Hour)}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	require.NoError(t, err)
	certificate, key := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der}), pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: private})
	caFile, passwordFile := filepath.Join(t.TempDir(), "tls.pem"), filepath.Join(t.TempDir(), "password")
	require.NoError(t, os.WriteFile(caFile, append(key, certificate...), 0o600))
	require.NoError(t, os.WriteFile(passwordFile, []byte("\ufeffcorrect horse\r\n"), 0o600))

	var vm kubevirtv1.VirtualMachine
	require.NoError(t, yaml.UnmarshalStrict([]byte(`{metadata: {namespace: cp1, name: w, labels: {role: worker}}, spec: {template: {spec: {
		domain: {cpu: {cores: 2}, memory: {guest: 8Gi}, devices: {interfaces: [{name: a, macAddress: "02:00:00:00:00:01"}], disks: [{name: a, disk: {bus: virtio}}]}},
		volumes: [{name: a, dataVolume: {name: a}}]}}, dataVolumeTemplates: [{metadata: {name: a}, spec: {source: {blank: {}}}}]}}`), &vm))
	commands := cmdutil.Factory{Env: noEnv, Connect: connectTo(fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(&vm).Build())}
	var stdout, stderr strings.Builder
	args := append(strings.Fields("snippets ipi -l role=worker --bmc-url https://bmc.bmc.svc --username installer"), "--password-file", passwordFile, "--ca-file", caFile)
	require.Zero(t, Run(t.Context(), args, Streams{Out: &stdout, Err: &stderr}, commands), stderr.String())

	var printed struct{ BMCVerifyCA string }
	require.NoError(t, yaml.Unmarshal([]byte(stdout.String()), &printed))
	require.Equal(t, string(certificate), printed.BMCVerifyCA)
	require.NotContains(t, stdout.String(), "PRIVATE")
	require.Contains(t, stdout.String(), `password: "correct horse"`)
	require.Regexp(t, `^.*warning: failed to check the BMCs.*\n.*warning: the BMC address bmc.bmc.svc .*\n.*warning: verification will fail.*\n$`, stderr.String())
}
