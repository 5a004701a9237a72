package preflight

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const fixBMCURL = "set spec.bmc.url to where installers reach the BMC server"

// checkBMC stops at the first failure, because wrong passwords trigger a lockout.
func (p *Prober) checkBMC(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) preflight.Result {
	if plane.Spec.BMC.URL != "" {
		service, err := bmc.ParseService(plane.Spec.BMC.URL)
		if err != nil {
			return preflight.Failed.Because("spec.bmc.url %v.", err).WithFix(fixBMCURL)
		}
		if r := p.endpointOf(plane, service).checkPath(ctx, bmc.ServiceRoot, ""); r.Status != preflight.Passed {
			return r
		}
	}
	members := slices.DeleteFunc(slices.Clone(plane.Status.Members), func(m v1alpha1.MemberStatus) bool { return m.BMCAddress == "" })
	if len(members) == 0 {
		return preflight.NotChecked.Because("No member has a BMC address and credentials yet.").WithFix("run it again when the control plane is provisioned")
	}
	for _, m := range members {
		if r := p.checkLogin(ctx, plane, m); r.Status != preflight.Passed {
			return r
		}
	}
	return preflight.Passed.Because("Each member's BMC has a trusted certificate and accepts its credentials.")
}

// readLogin returns what an installer gets for a member. The result says why it cannot, or is Passed.
func (p *Prober) readLogin(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, m v1alpha1.MemberStatus) (address bmc.Address, login bmc.Login, _ preflight.Result) {
	address, err := bmc.ParseAddress(m.BMCAddress)
	if err != nil {
		return address, login, preflight.Failed.Because("Member %s: %v.", m.Name, err).WithFix(fixBMCURL)
	}
	var secret corev1.Secret
	err = p.Client.Get(ctx, client.ObjectKey{Namespace: plane.Namespace, Name: m.BMCSecretName}, &secret)
	if apierrors.IsNotFound(err) {
		return address, login, preflight.Failed.Because("There is no Secret %s.", m.BMCSecretName).WithFix("create it with the label " + markers.Credentials + "=true")
	}
	if err != nil {
		return address, login, preflight.NotChecked.Because("Failed to read the credentials of %s: %v.", m.Name, err).WithFix("grant RBAC permission to get that Secret")
	}
	if login, err = vmpolicy.MemberLogin(&secret); err != nil {
		return address, login, preflight.Failed.Because("The Secret %s %v.", m.BMCSecretName, err).WithFix("correct that Secret")
	}
	return address, login, preflight.Result{Status: preflight.Passed}
}

func (p *Prober) checkLogin(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane, m v1alpha1.MemberStatus) preflight.Result {
	address, login, result := p.readLogin(ctx, plane, m)
	if result.Status != preflight.Passed {
		return result
	}
	if r := p.endpointOf(plane, address.Service).checkPath(ctx, address.Path(), login.Authorization()); r.Status != preflight.Passed {
		return r
	}
	var vm kubevirtv1.VirtualMachine
	if err := p.Client.Get(ctx, client.ObjectKey{Namespace: plane.Namespace, Name: m.Name}, &vm); err != nil {
		return preflight.NotChecked.Because("Failed to read the VM %s: %v.", m.Name, err).WithFix("run it again when you can get that VM")
	}
	return p.checkIdentity(ctx, bmcaccess.Target{VM: &vm, Plane: plane}, address, login)
}

// checkIdentity finds a copied control plane whose installer would overwrite the original.
func (p *Prober) checkIdentity(ctx context.Context, t bmcaccess.Target, address bmc.Address, login bmc.Login) preflight.Result {
	c := bmcclient.NewClient(address.Service, login.Authorization(), p.transportFor(t.Plane))
	defer c.CloseIdleConnections()
	err := bmcaccess.VerifyAddress(ctx, t, address, c)
	switch {
	case err == nil:
		return preflight.Result{Status: preflight.Passed}
	case errors.Is(err, bmcaccess.ErrOldServer):
		return preflight.NotChecked.Because("Member %s: %v.", t.VM.Name, err).WithFix("check spec.bmc.url, and upgrade the server")
	default:
		return preflight.Failed.Because("Member %s: %v.", t.VM.Name, err).WithFix("set spec.bmc.url to this cluster's BMC server")
	}
}

// transportFor also trusts the certificate in the control plane's status, which a team cannot read elsewhere.
func (p *Prober) transportFor(plane *v1alpha1.VirtualizedControlPlane) bmcclient.Transport {
	transport := p.BMC
	if certificate := bmc.FirstCertificate([]byte(plane.Status.BMCCertificate)); certificate != nil {
		transport.TLS = p.BMC.TLS.Clone()
		transport.TLS.RootCAs = p.BMC.TLS.RootCAs.Clone()
		transport.TLS.RootCAs.AddCert(certificate)
	}
	return transport
}

// endpoint is the server at an address of one control plane.
type endpoint struct {
	service   bmc.Service
	transport bmcclient.Transport
	// awaitsCertificate is true if the user can verify the server only once the control plane has a status.
	awaitsCertificate bool
}

func (p *Prober) endpointOf(plane *v1alpha1.VirtualizedControlPlane, service bmc.Service) endpoint {
	isNew := len(plane.Status.Members) == 0
	return endpoint{service: service, transport: p.transportFor(plane), awaitsCertificate: isNew && p.IsCertificateHidden && p.Roots == nil}
}

// checkPath sends one GET, and only over verified TLS.
func (e endpoint) checkPath(ctx context.Context, path, authorization string) preflight.Result {
	service := e.service
	if !service.UsesTLS() {
		return preflight.Warning.Because("%s is not an https URL, so credentials were not sent.", service).WithFix("use https in spec.bmc.url")
	}
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	c := bmcclient.NewClient(service, authorization, e.transport)
	defer c.CloseIdleConnections()
	err := c.Get(ctx, path, nil)
	switch {
	case err == nil:
		return preflight.Result{Status: preflight.Passed}
	case errors.As(err, new(*bmcclient.StatusError)):
		return preflight.Failed.Because("%s: %s.", service.URL(path), strings.TrimSuffix(err.Error(), ".")).
			WithFix("check the member's Secret, and that the address points to this cluster's BMC server")
	case bmcclient.IsForAnotherName(err):
		return preflight.Failed.Because("%v.", err).WithFix(bmcclient.FixCertificateName)
	case bmcclient.IsUntrusted(err) && e.awaitsCertificate:
		return preflight.NotChecked.Because("The certificate of %s cannot be verified before the control plane exists.", service).
			WithFix("run it again when the control plane is provisioned, or pass --ca-file")
	case bmcclient.IsUntrusted(err):
		return preflight.Failed.Because("%v.", err).WithFix("pass the certificate's CA to the installer and --ca-file, or renew the certificate if it has expired")
	case bmcclient.IsHandshakeRefused(err):
		return preflight.Failed.Because("%v.", err).WithFix("if the server requires a client certificate, pass one to the installer, --client-cert and --client-key")
	case bmc.IsInCluster(service.Hostname()):
		return preflight.NotChecked.Because("%s is only reachable inside the hosting cluster.", service).
			WithFix("expose the server with the chart value expose.type, or " + fixBMCURL)
	default:
		return preflight.Failed.Because("The BMC is unreachable: %v.", err).WithFix(fixBMCURL)
	}
}

// bmcTLSConfig trusts the PEM certificates in roots beside the system's CAs, because --ca-file may be meant for the
// image server alone.
func bmcTLSConfig(roots []byte, certificates []tls.Certificate) *tls.Config {
	pool, err := x509.SystemCertPool()
	if err != nil {
		pool = x509.NewCertPool()
	}
	pool.AppendCertsFromPEM(roots)
	return &tls.Config{RootCAs: pool, Certificates: certificates, MinVersion: tls.VersionTLS12}
}
