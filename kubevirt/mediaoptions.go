package kubevirt

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/imagesource"
)

// MediaOptions is how images for virtual media are imported. The zero value is usable.
type MediaOptions struct {
	// Sources are those that are allowed, and how they are reached from here.
	Sources imagesource.Options
	// StorageClass, AccessMode and VolumeMode of the volumes; empty leaves them to the cluster's defaults.
	StorageClass, AccessMode, VolumeMode string
	// DefaultSize is the size in bytes of a volume for an image whose size cannot be found out; default 10 GiB.
	DefaultSize int64
	// MinSize is the size in bytes of the smallest volume for an image of known size; default 1 GiB.
	MinSize int64
	// MaxSize of an image in bytes; 0 is no limit.
	MaxSize int64
	// Unverified leaves the certificates of sources unverified unless a client says otherwise.
	Unverified bool
	// CertConfigMap is the ConfigMap, in the namespace of the machine, with the CA bundle for sources; empty for
	// none.
	CertConfigMap string
	// Timeout of an import; default 30 minutes.
	Timeout time.Duration
	// Limit of the imports that run in one namespace, whichever replica has begun them; 0 is none. Replicas that begin one
	// within the same moment, before the watch shows them each other's, may exceed it together.
	Limit int
	// Share lets the machines of a namespace use one import of the same unchanged image together where the storage can be
	// used by several at once.
	Share bool
	// Importer imports what CDI cannot.
	Importer ImporterOptions
	// Network is a NetworkAttachmentDefinition, as name or namespace/name, that importer pods join besides the pod network.
	Network string
	// Chassis overrides options for the VMs of a chassis. The first of a VM's chassis that sets an option wins.
	Chassis map[auth.ChassisName]ChassisMediaOptions
}

// ChassisMediaOptions override the [MediaOptions] of the same names, unless they are empty.
type ChassisMediaOptions struct {
	StorageClass, CertConfigMap, Network string
}

// ImporterOptions is how our own importer runs, in a pod beside the machine: for https sources whose certificate is not
// verified, before CDI 1.66.
type ImporterOptions struct {
	// Image of the pod: this program's own. Without Image and ServerPod such an import fails.
	Image string
	// ServerPod is the pod that this program runs in. Its image is the default of Image.
	ServerPod types.NamespacedName
	// Proxy is the environment that says which proxy is used, as HTTPS_PROXY.
	Proxy map[string]string
}

func (o *ImporterOptions) enabled() bool { return o.Image != "" || o.ServerPod.Name != "" }

// mediaSettings are the options with defaults, and the prober that they make.
type mediaSettings struct {
	MediaOptions
	prober *imagesource.Prober
}

// SetMedia replaces how images are imported, from now on.
func (b *Backend) SetMedia(opts MediaOptions) {
	opts.DefaultSize = cmp.Or(opts.DefaultSize, 10<<30)
	opts.Timeout = cmp.Or(opts.Timeout, 30*time.Minute)
	b.media.Store(&mediaSettings{opts, imagesource.NewProber(opts.Sources)})
	if opts.Unverified && !opts.Importer.enabled() {
		b.Logger.Warn("unverified HTTPS imports will fail with CDI before 1.66; set datavolume.importer_image")
	}
}

// mediaFor returns the settings with the overrides of the VM's chassis.
func (b *Backend) mediaFor(m *machine) *mediaSettings {
	b.store.mu.RLock()
	exposure := b.store.exposure
	b.store.mu.RUnlock()
	s := *b.media.Load()
	for _, i := range slices.Backward(exposure.Of(nil, m.namespace, m.name, m.vm.labels)) {
		c := s.Chassis[exposure.Chassis()[i].Name]
		s.StorageClass, s.CertConfigMap, s.Network = cmp.Or(c.StorageClass, s.StorageClass), cmp.Or(c.CertConfigMap, s.CertConfigMap), cmp.Or(c.Network, s.Network)
	}
	return &s
}

// networkAnnotations attach a pod to the importer network. CDI copies them from a DataVolume to its importer pod.
func (s *mediaSettings) networkAnnotations() map[string]string {
	if s.Network == "" {
		return nil
	}
	return map[string]string{"k8s.v1.cni.cncf.io/networks": s.Network}
}

// refuses is why a source is not allowed; empty when it is.
func (s *mediaSettings) refuses(image string) string {
	if err := s.Sources.Policy.Check(image); err != nil {
		return err.Error()
	}
	return ""
}
