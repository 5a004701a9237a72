package preflight

import (
	"context"
	"crypto/tls"
	"errors"
	"maps"
	"net/url"
	"slices"
	"strings"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/utils/ptr"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

const (
	probeTimeout = 10 * time.Second
	sourceField  = "the source of rootDisk"
	fixSource    = "correct " + sourceField
)

// checkImage returns nothing unless a disk is yet to be created from the image.
func (c *checker) checkImage(ctx context.Context) (Report, error) {
	disks := slices.DeleteFunc(c.newDisks(), func(v *cdiv1.DataVolume) bool { return v.Spec.Source != nil && v.Spec.Source.Blank != nil })
	if len(disks) == 0 {
		return nil, nil
	}
	// All members have the same source, but those that were adopted may differ in size.
	disk := slices.MinFunc(disks, func(a, b *cdiv1.DataVolume) int { return sizeOf(a).Cmp(*sizeOf(b)) })
	source := disk.Spec.Source
	if source == nil || source.PVC != nil || source.Snapshot != nil {
		result, err := c.checkClone(ctx, disk)
		return Report{result}, err
	}
	return c.checkImport(ctx, disk)
}

func sizeOf(disk *cdiv1.DataVolume) *resource.Quantity {
	return disk.Spec.Storage.Resources.Requests.Storage()
}

func tooLarge(disk *cdiv1.DataVolume) Result {
	return Failed.Because("The image needs more than the %s of the new disk.", sizeOf(disk)).WithFix("raise rootDisk.size")
}

// checkImport checks a source from which an importer downloads.
func (c *checker) checkImport(ctx context.Context, disk *cdiv1.DataVolume) (Report, error) {
	references := c.importerReferences(disk.Spec.Source)
	all, err := c.getAll(ctx, references)
	switch {
	case err != nil:
		return nil, err
	case c.User == nil:
		return append(all, onlyInCommand("the image's address")), nil
	}
	if err := c.tryCreation(ctx, disk); err != nil {
		return append(all, Failed.Because("CDI rejects the new disk: %s.", describe(err)).WithFix(fixSource)), nil
	}
	if disk.Spec.Source.HTTP == nil {
		return append(all, notFetched("only CDI can read this kind of source")), nil
	}
	return append(all, probe(ctx, disk, certificatesIn(references))), nil
}

// importerReferences returns the objects without which the importer does not start.
func (f *Facts) importerReferences(source *cdiv1.DataVolumeSource) (all []reference) {
	var secrets []string
	var certificates string
	switch {
	case source.HTTP != nil:
		secrets = append([]string{source.HTTP.SecretRef}, source.HTTP.SecretExtraHeaders...)
		certificates = source.HTTP.CertConfigMap
	case source.Registry != nil:
		secrets = []string{ptr.Deref(source.Registry.SecretRef, "")}
		certificates = ptr.Deref(source.Registry.CertConfigMap, "")
	case source.S3 != nil:
		secrets = []string{source.S3.SecretRef}
		certificates = source.S3.CertConfigMap
	case source.GCS != nil:
		secrets = []string{source.GCS.SecretRef}
	}
	for _, name := range secrets {
		all = append(all, f.secret(name, sourceField))
	}
	all = append(all, f.configMap(certificates, sourceField))
	return slices.DeleteFunc(all, func(r reference) bool { return r.key.Name == "" })
}

// certificatesIn returns the PEM certificates in the ConfigMap among the references, if that has been read.
func certificatesIn(references []reference) []byte {
	for _, r := range references {
		if configMap, ok := r.into.(*corev1.ConfigMap); ok {
			return []byte(strings.Join(slices.Collect(maps.Values(configMap.Data)), "\n"))
		}
	}
	return nil
}

// tryCreation returns an error only if CDI's webhook finds the DataVolume invalid. Any other failure may have to do with
// the user, whose permissions are not the controller's.
func (c *checker) tryCreation(ctx context.Context, disk *cdiv1.DataVolume) error {
	trial := disk.DeepCopy()
	trial.GenerateName = "preflight-" // the disk's own name may still be in use
	trial.Name = ""
	trial.Labels = nil
	if err := c.User.Writer.Create(ctx, trial, client.DryRunAll); apierrors.IsInvalid(err) {
		return err
	}
	return nil
}

// probe asks from this machine, which may not reach what the importer does. It sends no credentials.
func probe(ctx context.Context, disk *cdiv1.DataVolume, roots []byte) Result {
	source := disk.Spec.Source.HTTP
	parsed, _ := url.Parse(source.URL) // the probe reports a malformed one
	hasLogin := source.SecretRef != "" || parsed != nil && parsed.User != nil
	if hasLogin || len(source.ExtraHeaders)+len(source.SecretExtraHeaders) > 0 {
		return notFetched("it needs credentials")
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	prober := imagesource.NewProber(imagesource.Options{Policy: imagesource.Policy{Loopback: true}})
	found, err := prober.Probe(ctx, imagesource.Source{URL: source.URL, Roots: roots, Unverified: ptr.Deref(source.InsecureSkipVerify, false)})
	distrust, isUntrusted := errors.AsType[*tls.CertificateVerificationError](err)
	if isUntrusted { // the importer may trust other CAs than this machine, and nothing is taken from the answer
		found, err = prober.Probe(ctx, imagesource.Source{URL: source.URL, Unverified: true})
	}
	_, isPermanent := errors.AsType[*imagesource.Unusable](err)
	switch {
	case isPermanent:
		return Failed.Because("The image is unusable: %s.", describe(err)).WithFix(fixSource)
	case err != nil:
		return notFetched(describe(err))
	case max(found.Size, found.PackedSize) > sizeOf(disk).Value():
		return tooLarge(disk)
	case isUntrusted:
		return doubtful("The image's server is not trusted on this machine, so the importer may refuse it too: %s.", describe(distrust)).
			WithFix("name a ConfigMap with its CA in rootDisk.source.http.certConfigMap")
	default:
		return Passed.Because("The image can be downloaded from this machine.")
	}
}

func notFetched(cause string) Result {
	return NotChecked.Because("The source of rootDisk was not checked: %s.", cause).WithFix("check the image's address yourself; kubevirt-redfish status shows a failed import")
}

// describe makes an error fit into a reason. It may quote a URL with a key, and text from the image's server.
func describe(err error) string {
	return strings.TrimRight(text.Printable(text.WithoutURLSecrets(err.Error())), ". ")
}
