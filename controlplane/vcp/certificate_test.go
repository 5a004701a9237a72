package vcp

import (
	"crypto/x509"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

func TestTheStatusHasTheServersCurrentCertificateAndNeverAKey(t *testing.T) {
	first, key := pki.SelfSigned(t, &x509.Certificate{})
	second, _ := pki.SelfSigned(t, &x509.Certificate{})
	s := newTestEnv(t)
	var log strings.Builder
	c := &s.reconciler.certificate
	c.path, c.logger = filepath.Join(t.TempDir(), "tls.crt"), slog.New(slog.NewTextHandler(&log, nil))
	require.False(t, c.reload(), "the server has yet to generate it")

	for _, step := range []struct {
		name       string
		file, want []byte
		hasChanged bool
	}{
		{"a key and a chain in one file", slices.Concat(key, first, second), first, true},
		{"the same certificate", first, first, false},
		{"rotated", second, second, true},
		{"broken", key, nil, true},
		{"still broken", key, nil, false},
		{"repaired", first, first, true},
	} {
		require.NoError(t, os.WriteFile(c.path, step.file, 0o600))
		require.Equal(t, step.hasChanged, c.reload(), step.name)
		s.settle()
		require.Equal(t, string(step.want), s.plane().Status.BMCCertificate, step.name)
	}

	require.NoError(t, os.Remove(c.path))
	require.True(t, c.reload())
	s.settle()
	require.Empty(t, s.plane().Status.BMCCertificate)
	require.Equal(t, 1, strings.Count(log.String(), "\n"), log.String())
}
