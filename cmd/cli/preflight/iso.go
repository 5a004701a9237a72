package preflight

import (
	"context"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
)

// checkISO probes the installer image. size is 0 if unknown.
func (p *Prober) checkISO(ctx context.Context) (result preflight.Result, size int64) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	sources := imagesource.NewProber(imagesource.Options{Policy: imagesource.Policy{Loopback: true}})
	switch found, err := sources.Probe(ctx, imagesource.Source{URL: p.ISO, Roots: p.Roots}); {
	case err != nil:
		cause := strings.TrimSuffix(imagesource.Scrub(err.Error()), ".")
		return preflight.Failed.Because("Failed to fetch the ISO: %s.", cause).WithFix("correct the URL or, if its certificate is not trusted, pass the CA with --ca-file"), 0
	case found.Size == 0:
		return preflight.Warning.Because("The size of the ISO is unknown.").WithFix("check that it fits datavolume.storage_size of the BMC server"), 0
	case p.ISOMaxSize > 0 && found.Size > p.ISOMaxSize:
		return preflight.Failed.Because("The ISO has %d bytes; the limit is %d.", found.Size, p.ISOMaxSize).WithFix("raise datavolume.max_size of the BMC server, and --iso-max-size"), found.Size
	default:
		return preflight.Passed.Because("The ISO is reachable and has %d bytes.", found.Size), found.Size
	}
}
