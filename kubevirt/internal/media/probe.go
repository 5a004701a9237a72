package media

import (
	"context"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/utils/ptr"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/remedy"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
)

// sourceProbe asks an image server what the importer would ask.
type sourceProbe struct {
	r         *Reconciler
	namespace string
	settings  *Settings
	source    imagesource.Source // without Roots
	// distrusted is true if an importer has already rejected the source's certificate.
	distrusted bool
	// mustBoot adds the check of the ISO's content.
	mustBoot bool
}

// probeResult is what is known of an image.
type probeResult struct {
	imagesource.Inspection
	// refusal is why the import or the boot is certain to fail, if it is.
	refusal remedy.Failure
	// doubt is why the probe is incomplete, or nil.
	doubt error
}

const tooLargeReason = "The image is larger than the configured limit (datavolume.max_size)."

func (s *Settings) isTooLarge(size int64) bool { return s.MaxSize > 0 && size > s.MaxSize }

// run does not refuse an unreachable server: the importer may reach it.
func (p sourceProbe) run(ctx context.Context) probeResult {
	var bundleErr error
	p.source.Roots, bundleErr = p.r.trustedRoots(ctx, p.namespace, p.settings)
	inspect := p.settings.prober.Inspect
	if p.mustBoot {
		inspect = p.settings.prober.InspectISO
	}
	seen, err := inspect(ctx, p.source)
	if p.settings.isTooLarge(max(seen.Size, seen.PackedSize)) {
		return probeResult{Inspection: seen, refusal: remedy.Without(tooLargeReason)}
	}
	if unusable, ok := errors.AsType[*imagesource.Unusable](err); ok {
		return probeResult{Inspection: seen, refusal: remedy.Failure(*unusable)}
	}
	result := probeResult{Inspection: seen, doubt: err}
	if rejected, ok := errors.AsType[*tls.CertificateVerificationError](err); ok {
		hasSameCAs := func() bool { return bundleErr == nil && (p.distrusted || !p.r.mayHaveProxyCAs(ctx)) }
		result.refusal = certificateFailure(rejected, hasSameCAs)
	}
	return result
}

const (
	// patientTimeout covers four responses of 2 s each: a redirect, the first sectors, the boot catalog and a boot entry.
	patientTimeout = 9 * time.Second
	// writeReserve is the part of a request's time that is kept for the API calls after the probe.
	writeReserve = 2 * time.Second
)

// runPatiently is run for a request whose result matters more than a prompt response.
func (p sourceProbe) runPatiently(ctx context.Context) probeResult {
	ctx, cancel := context.WithTimeout(ctx, p.patience(ctx))
	defer cancel()
	return p.run(ctx)
}

// patience returns how long such a request can wait for the source.
func (p sourceProbe) patience(ctx context.Context) time.Duration {
	timeout := max(patientTimeout, p.r.ProbeTimeout)
	if deadline, ok := ctx.Deadline(); ok {
		left := time.Until(deadline)
		timeout = min(timeout, max(left-writeReserve, left/2))
	}
	return timeout
}

// certificateFailure returns why the importer will reject the certificate too, or nothing if it may not. The importer is also
// written in Go, so it applies the same rules. No CA makes up for a wrong name or an expiry.
func certificateFailure(rejected *tls.CertificateVerificationError, importerHasSameCAs func() bool) remedy.Failure {
	leaf, now := rejected.UnverifiedCertificates[0], time.Now() // the clock that crypto/tls has used
	name, misnamed := errors.AsType[x509.HostnameError](rejected.Err)
	switch {
	case misnamed:
		return remedy.RenewCertificate.For("The source's certificate is not valid for " + name.Host + ".")
	case now.After(leaf.NotAfter):
		return remedy.RenewCertificate.For("The source's certificate expired at " + leaf.NotAfter.UTC().Format(time.RFC3339) + ".")
	case now.Before(leaf.NotBefore): // it may be valid by the time of the import
		return remedy.Failure{}
	case importerHasSameCAs():
		return remedy.TrustImageCA.For("The source's certificate is not signed by a trusted CA.")
	default:
		return remedy.Failure{}
	}
}

// mayHaveProxyCAs reports whether CDI may give its importers a cluster-wide CA bundle. That is in CDI's namespace, where
// the service cannot read it. On OpenShift, CDI takes it from the cluster's proxy configuration.
func (r *Reconciler) mayHaveProxyCAs(ctx context.Context) bool {
	var config cdiv1beta1.CDIConfig
	if err := kubeapi.Send(ctx, r.Raw.Get().AbsPath("/apis/cdi.kubevirt.io/v1beta1/cdiconfigs/config"), nil, &config); err != nil {
		return !apierrors.IsNotFound(err)
	}
	proxy := config.Status.ImportProxy
	return proxy != nil && ptr.Deref(proxy.TrustedCAProxy, "") != ""
}
