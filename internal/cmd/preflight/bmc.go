package preflight

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	corev1 "k8s.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/markers"
)

// checkBMC stops at the first failure, because wrong passwords trigger a lockout.
func (p *Prober) checkBMC(ctx context.Context, plane *v1alpha1.VirtualizedControlPlane) preflight.Result {
	if base := plane.Spec.BMC.URL; base != "" {
		if r := p.checkURL(ctx, strings.TrimSuffix(base, "/")+"/redfish/v1/", nil); r.Status != preflight.Passed {
			return r
		}
	}
	members := slices.DeleteFunc(slices.Clone(plane.Status.Members), func(m v1alpha1.MemberStatus) bool { return m.BMCAddress == "" })
	if len(members) == 0 {
		return preflight.NotChecked.Because("No member has a BMC address and credentials yet.").WithFix("run it again when the control plane is provisioned")
	}
	for _, m := range members {
		if r := p.checkLogin(ctx, plane.Namespace, m); r.Status != preflight.Passed {
			return r
		}
	}
	return preflight.Passed.Because("Each member's BMC has a trusted certificate and accepts its credentials.")
}

func (p *Prober) checkLogin(ctx context.Context, namespace string, m v1alpha1.MemberStatus) preflight.Result {
	secret := &corev1.Secret{}
	if err := p.Client.Get(ctx, client.ObjectKey{Namespace: namespace, Name: m.BMCSecretName}, secret); client.IgnoreNotFound(err) != nil {
		return preflight.NotChecked.Because("Failed to read the credentials of %s: %v.", m.Name, err).WithFix("grant RBAC permission to get that Secret")
	}
	// Without the label, the author of a spec could have any Secret of the namespace sent anywhere.
	if secret.Labels[markers.Credentials] != "true" {
		return preflight.Failed.Because("There is no Secret %s with the label %s=true.", m.BMCSecretName, markers.Credentials).WithFix("create or label it")
	}
	return p.checkURL(ctx, strings.TrimPrefix(m.BMCAddress, "redfish-virtualmedia+"), secret)
}

// checkURL sends one GET. It sends credentials only over verified TLS and follows no redirects.
func (p *Prober) checkURL(ctx context.Context, address string, secret *corev1.Secret) preflight.Result {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, http.MethodGet, address, nil)
	if err != nil || request.URL.Scheme != "https" {
		return preflight.Warning.Because("%s is not an https URL, so credentials were not sent.", address).WithFix("use https in spec.bmc.url")
	}
	if secret != nil {
		request.SetBasicAuth(string(secret.Data[corev1.BasicAuthUsernameKey]), string(secret.Data[corev1.BasicAuthPasswordKey]))
	}
	roots, _ := x509.SystemCertPool()
	roots = cmp.Or(roots, x509.NewCertPool())
	roots.AppendCertsFromPEM(p.Roots)
	transport := &http.Transport{DialContext: p.Dial, DisableKeepAlives: true, TLSClientConfig: &tls.Config{RootCAs: roots, MinVersion: tls.VersionTLS12}}
	response, err := transport.RoundTrip(request)
	if err != nil {
		return connectionFailure(request.URL, err)
	}
	_ = response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return preflight.Failed.Because("%s returned %s.", address, response.Status).WithFix("check the member's Secret, and that the address points to this cluster's BMC server")
	}
	return preflight.Result{Status: preflight.Passed}
}

func connectionFailure(address *url.URL, err error) preflight.Result {
	const fix = "set spec.bmc.url to where installers reach the BMC server"
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		return preflight.Failed.Because("%s: %v.", address.Host, err).WithFix("serve a certificate for that name, and pass its CA to the installer and --ca-file")
	}
	if strings.HasSuffix(address.Hostname(), ".svc") {
		return preflight.NotChecked.Because("%s is only reachable inside the hosting cluster.", address.Host).WithFix(fix)
	}
	return preflight.Failed.Because("%s is unreachable: %v.", address.Host, err).WithFix(fix)
}
