package e2e

import (
	"crypto/tls"
	"crypto/x509"
	"net/http"
	"strings"
	"testing"

	"github.com/stmcginnis/gofish/schemas"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/pki"
)

const (
	certificatesURI = "/redfish/v1/Managers/cp1.node-0/NetworkProtocol/HTTPS/Certificates"
	csrURI          = "/redfish/v1/CertificateService/Actions/CertificateService.GenerateCSR"
	replaceURI      = "/redfish/v1/CertificateService/Actions/CertificateService.ReplaceCertificate"
)

func idRef(uri string) map[string]string { return map[string]string{"@odata.id": uri} }

// isTrustedBy reports whether the server's certificate verifies against ca.
func isTrustedBy(t *testing.T, ca pki.Authority, url string) bool {
	t.Helper()
	roots := x509.NewCertPool()
	roots.AddCert(ca.Certificate)
	dialer := &tls.Dialer{Config: &tls.Config{RootCAs: roots, ServerName: "bmc.example.test"}}
	connection, err := dialer.DialContext(t.Context(), "tcp", strings.TrimPrefix(url, "https://"))
	if err != nil {
		return false
	}
	return connection.Close() == nil
}

// A certificate requested from one replica and installed on another is served by all, including later ones. Open
// connections keep working.
func TestReplicasServeAReplacedCertificate(t *testing.T) {
	t.Parallel()
	both, config := startReplicas(t, 2)
	a, b := both[0], both[1]
	ca := pki.NewAuthority(t)
	csr := a.Do(t, Admin, http.MethodPost, csrURI, map[string]any{"CommonName": "bmc.example.test", "CertificateCollection": idRef(certificatesURI)})
	require.Equal(t, http.StatusOK, csr.Status, csr.Text)
	replace := map[string]any{
		"CertificateUri": idRef(certificatesURI + "/1"), "CertificateType": "PEM",
		"CertificateString": string(ca.Sign(t, []byte(csr.Body["CSRString"].(string)), nil)),
	}
	require.Equal(t, http.StatusForbidden, b.Do(t, Operator, http.MethodPost, replaceURI, replace).Status)
	before := b.Calls.Load()
	replaced := b.Do(t, Admin, http.MethodPost, replaceURI, replace)
	require.Equal(t, http.StatusNoContent, replaced.Status, replaced.Text)
	require.LessOrEqual(t, b.Calls.Load()-before, int64(3), "one write, plus a read for each watch event")
	require.True(t, isTrustedBy(t, ca, b.URL), "the replica that installed it serves it immediately")
	harness.Eventually(t, func() bool { return isTrustedBy(t, ca, a.URL) })
	require.True(t, isTrustedBy(t, ca, Start(t, config).URL))
	for _, p := range both {
		require.Equal(t, replace["CertificateString"], p.Get(t, Operator, certificatesURI+"/1")["CertificateString"])
	}

	client, err := kubernetes.NewForConfig(config.Cluster)
	require.NoError(t, err)
	secret, err := client.CoreV1().Secrets(serverNamespace).Get(t.Context(), "kubevirt-redfish-tls", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, corev1.SecretTypeTLS, secret.Type)
	require.Len(t, secret.Data, 2, "the pending key must be removed")
}

// gofish replaces the certificate, reads the inventory and resets a manager.
func TestGofishManagesTheService(t *testing.T) {
	t.Parallel()
	p, _ := startDefaultCluster(t)
	ca, service := pki.NewAuthority(t), p.Gofish(t, Admin).Service
	certificates, err := service.CertificateService()
	require.NoError(t, err)
	csr, err := certificates.GenerateCSR(&schemas.CertificateServiceGenerateCSRParameters{CommonName: "bmc.example.test", CertificateCollection: certificatesURI})
	require.NoError(t, err)
	locations, err := certificates.CertificateLocations()
	require.NoError(t, err)
	installed, err := locations.Certificates()
	require.NoError(t, err)
	require.Len(t, installed, 3, "one per manager")
	_, err = certificates.ReplaceCertificate(&schemas.CertificateServiceReplaceCertificateParameters{
		CertificateURI: installed[0].ODataID, CertificateType: schemas.PEMCertificateType,
		CertificateString: string(ca.Sign(t, []byte(csr.CSRString), nil)),
	})
	require.NoError(t, err)
	require.True(t, isTrustedBy(t, ca, p.URL))

	updates, err := service.UpdateService()
	require.NoError(t, err)
	firmware, err := updates.FirmwareInventory()
	require.NoError(t, err)
	require.Len(t, firmware, 1)
	require.Equal(t, "test", firmware[0].Version)
	harness.Eventually(t, func() bool {
		software, err := updates.SoftwareInventory()
		return err == nil && len(software) == 1 && strings.HasPrefix(software[0].Version, "v1.9.")
	})

	managers, err := service.Managers()
	require.NoError(t, err)
	_, err = managers[0].Reset(schemas.ForceRestartResetType)
	require.NoError(t, err)
	require.Equal(t, int64(1), p.Restarts.Load())
}
