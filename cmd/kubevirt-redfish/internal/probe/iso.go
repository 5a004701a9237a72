package probe

import (
	"context"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
)

// iso looks at the installer's image. Its size is 0 when it is not known.
func (p *Prober) iso(ctx context.Context) (result preflight.Result, size int64) {
	ctx, cancel := context.WithTimeout(ctx, requestTimeout)
	defer cancel()
	sources := imagesource.NewProber(imagesource.Options{Policy: imagesource.Policy{Loopback: true}})
	switch found, err := sources.Look(ctx, imagesource.Source{URL: p.ISO, Roots: p.Roots}); {
	case err != nil:
		return preflight.Failed.Because("The image cannot be had from here: %s.", imagesource.Scrub(err.Error())).WithFix("correct the URL, or give its authority as --ca-file"), 0
	case found.Size == 0:
		return preflight.Warning.Because("The image does not tell its size.").WithFix("see that it fits datavolume.storage_size of the BMC server"), 0
	case p.ISOMaxSize > 0 && found.Size > p.ISOMaxSize:
		return preflight.Failed.Because("The image has %d bytes, its volume at most %d.", found.Size, p.ISOMaxSize).WithFix("raise datavolume.max_size of the BMC server, and --iso-max-size"), found.Size
	default:
		return preflight.Passed.Because("The image is reached from here and has %d bytes.", found.Size), found.Size
	}
}
