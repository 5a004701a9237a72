package media

import (
	"cmp"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
)

// Options configures how virtual media images are imported. The zero value is usable.
type Options struct {
	// Sources says which image URLs are allowed and how the service reaches them.
	Sources imagesource.Options
	// StorageClass, AccessMode and VolumeMode apply to the volumes. Empty values select the cluster's defaults.
	StorageClass, AccessMode, VolumeMode string
	// DefaultSize is the size in bytes of a volume for an image of unknown size; default 10 GiB.
	DefaultSize int64
	// MinSize is the size in bytes of the smallest volume for an image of known size; default 1 GiB.
	MinSize int64
	// MaxSize limits the size of an image in bytes; 0 means no limit.
	MaxSize int64
	// Unverified skips TLS verification of all image servers, and InsecureHosts that of some. Neither applies if a client
	// requests verification or sends a login.
	Unverified    bool
	InsecureHosts imagesource.HostList
	// CertConfigMap names an optional ConfigMap in the VM's namespace with the CA bundle for image servers.
	CertConfigMap string
	// Timeout limits an import; default 30 minutes.
	Timeout time.Duration
	// Limit is the maximum number of running imports per namespace, across replicas; 0 means no limit. Replicas that
	// start imports at the same moment can exceed it.
	Limit int
	// Share lets the VMs of a namespace share one import of an image if the storage is ReadWriteMany.
	Share bool
	// Importer configures the built-in importer.
	Importer ImporterOptions
	// Network is a NetworkAttachmentDefinition, as name or namespace/name, that importer pods join besides the pod network.
	Network string
	// Chassis overrides options for the VMs of a chassis. The first of a VM's chassis that sets an option wins.
	Chassis map[auth.ChassisName]ChassisOptions
}

// SkipsVerification reports whether the configuration exempts an image's server from TLS verification.
func (o *Options) SkipsVerification(image string) bool {
	return o.Unverified || model.IsHTTPS(image) && o.InsecureHosts.HasHostOf(image)
}

// ChassisOptions override the [MediaOptions] of the same names, unless they are empty.
type ChassisOptions struct {
	StorageClass, CertConfigMap, Network string
}

// ImporterOptions configures the built-in importer. It runs as a pod in the VM's namespace and handles unverified
// HTTPS, which CDI supports only from 1.66.
type ImporterOptions struct {
	// Disabled turns the importer off, so that the service needs no permission to create pods and PVCs.
	Disabled bool
	// Image is this program's container image. Without Image and ServerPod the importer is disabled.
	Image string
	// ServerPod is the pod that this program runs in. Its image is the default of Image.
	ServerPod types.NamespacedName
	// Proxy holds environment variables such as HTTPS_PROXY.
	Proxy map[string]string
}

func (o *ImporterOptions) enabled() bool { return o.check() == nil }

// check returns why an import that needs the importer cannot run, or nil.
func (o *ImporterOptions) check() error {
	switch {
	case o.Disabled:
		return errImporterDisabled
	case o.Image == "" && o.ServerPod.Name == "":
		return errUnverified
	default:
		return nil
	}
}

// Settings holds the options with their defaults applied.
type Settings struct {
	Options
	prober *imagesource.Prober
}

// Settings returns the current settings, without the overrides of any chassis.
func (r *Reconciler) Settings() *Settings { return r.current.Load() }

// ImporterEnabled reports whether the built-in importer is configured.
func (r *Reconciler) ImporterEnabled() bool { return r.Settings().Importer.enabled() }

// SetOptions replaces the options for future imports.
func (r *Reconciler) SetOptions(opts Options) {
	opts.DefaultSize = cmp.Or(opts.DefaultSize, 10<<30)
	opts.Timeout = cmp.Or(opts.Timeout, 30*time.Minute)
	r.current.Store(&Settings{opts, imagesource.NewProber(opts.Sources)})
	hasExceptions := opts.Unverified || len(opts.InsecureHosts) > 0
	if hasExceptions && !opts.Importer.Disabled && !opts.Importer.enabled() {
		r.Logger.Warn("unverified HTTPS imports will fail with CDI before 1.66; set datavolume.importer_image")
	}
}

// settingsFor returns the settings with the overrides of the VM's chassis.
func (r *Reconciler) settingsFor(m *model.Machine) *Settings {
	exposure := r.Store.CurrentExposure()
	s := *r.Settings()
	for _, i := range slices.Backward(exposure.Of(nil, m.Namespace, m.Name, m.VM.Labels)) {
		c := s.Chassis[exposure.Chassis()[i].Name]
		s.StorageClass, s.CertConfigMap, s.Network = cmp.Or(c.StorageClass, s.StorageClass), cmp.Or(c.CertConfigMap, s.CertConfigMap), cmp.Or(c.Network, s.Network)
	}
	return &s
}

// networkAnnotations attach a pod to the importer network. CDI copies them from a DataVolume to its importer pod.
func (s *Settings) networkAnnotations() map[string]string {
	if s.Network == "" {
		return nil
	}
	return map[string]string{"k8s.v1.cni.cncf.io/networks": s.Network}
}

// checkURL returns why an image URL is not allowed, or "".
func (s *Settings) checkURL(image string) string {
	if err := s.Sources.Policy.Check(image); err != nil {
		return err.Error()
	}
	return ""
}
