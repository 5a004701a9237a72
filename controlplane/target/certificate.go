package target

import (
	"crypto/tls"
	"errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

// maxCertificateMisses is how many polls in a row must show a later certificate before the earlier one counts as renewed. A load
// balancer that chooses among seven API servers at random passes over one that often once in five million times.
const maxCertificateMisses = 100

// certificateWatch finds the serving certificate that expires first. A poll reaches one of several API servers, each with
// its own certificate, so storing the last one would rewrite the verdicts at most polls and keep an alert from firing.
type certificateWatch struct {
	first quorum.Certificate
	// misses counts the answered polls since first was last seen.
	misses int
}

func (w *certificateWatch) observe(p *poll) {
	if p.err != nil {
		// Once the certificate has expired, its API server shows only in failed handshakes.
		if _, isRejected := errors.AsType[*tls.CertificateVerificationError](p.err); isRejected {
			w.misses = 0
		}
		return
	}
	seen := p.state.certificate
	w.misses++
	switch {
	case seen.NotAfter == w.first.NotAfter:
		w.misses = 0
	case seen.ExpiresBefore(w.first), w.misses >= maxCertificateMisses:
		*w = certificateWatch{first: seen}
	}
}

// watchCertificate returns the certificate to store after a poll. A new leader goes on from the one in the verdicts.
func (r *reconciler) watchCertificate(group *quorum.Group, p *poll) quorum.Certificate {
	stored, _ := r.certificates.LoadOrStore(group.Key(), &certificateWatch{first: group.TargetCertificate()})
	watch := stored.(*certificateWatch)
	watch.observe(p)
	return watch.first
}
