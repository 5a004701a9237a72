package imagesource

import "github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"

type (
	// Policy restricts image sources. The zero value allows http and https to any host without a restricted address.
	Policy = imagesource.Policy
	// Unusable is a permanent failure of a source. Its reason is safe to show to clients.
	Unusable = imagesource.Unusable
	// Options configures a [Prober].
	Options = imagesource.Options
	// Prober probes and downloads images.
	Prober = imagesource.Prober
	// Source locates an image.
	Source = imagesource.Source
	// Found is the result of a probe.
	Found = imagesource.Found
	// Image is a download in progress.
	Image = imagesource.Image
)

// NewProber returns a Prober.
func NewProber(opts Options) *Prober { return imagesource.NewProber(opts) }

// Scrub cuts all URLs in a text down to scheme and host, so that it may be shown and logged.
func Scrub(message string) string { return imagesource.Scrub(message) }

// VolumeSize returns the bytes of storage to request for an image, in whole MiB and at least floor (0 means 1 GiB).
func VolumeSize(image, floor int64) int64 { return imagesource.VolumeSize(image, floor) }
