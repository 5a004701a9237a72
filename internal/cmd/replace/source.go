package replace

import (
	"context"
	"errors"
	"fmt"
	"net/url"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/resource"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/datasource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/userdata"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

const probeTimeout = 10 * time.Second

// unusableImageError means that an import would certainly fail. Any other error means only that the check has.
type unusableImageError struct{ error }

// checkImage fails if the disk's image is known to be gone.
func (r *replacement) checkImage(ctx context.Context, disk *cdiv1.DataVolume, old []client.Object) error {
	err := r.findImage(ctx, &disk.Spec, old)
	if err == nil {
		return nil
	}
	cause := text.Printable(text.WithoutURLSecrets(err.Error()))
	_, isUnusable := errors.AsType[unusableImageError](err)
	if isUnusable || apierrors.IsNotFound(err) || errors.Is(err, datasource.ErrUnusable) {
		return fmt.Errorf("correct the source of rootDisk, from which the new disk cannot be created: %s", cause)
	}
	r.noteUnchecked("The source of rootDisk was not checked: " + cause)
	return nil
}

func (r *replacement) findImage(ctx context.Context, spec *cdiv1.DataVolumeSpec, old []client.Object) (err error) {
	source := spec.Source
	if spec.SourceRef != nil {
		if source, err = datasource.Resolve(ctx, r.client, spec.SourceRef); err != nil {
			return err
		}
	}
	size := spec.Storage.Resources.Requests.Storage()
	switch {
	case source.Blank != nil:
		return nil
	case source.HTTP != nil:
		return probeImage(ctx, source.HTTP, size)
	case source.PVC != nil:
		return r.findClaim(ctx, client.ObjectKey{Namespace: source.PVC.Namespace, Name: source.PVC.Name}, size, old)
	case source.Snapshot != nil:
		return r.findSnapshot(ctx, client.ObjectKey{Namespace: source.Snapshot.Namespace, Name: source.Snapshot.Name})
	default:
		return errors.New("only CDI can read this kind of source")
	}
}

// probeImage asks from this machine, which may not reach what the importer does. It sends no credentials.
func probeImage(ctx context.Context, source *cdiv1.DataVolumeSourceHTTP, size *resource.Quantity) error {
	parsed, _ := url.Parse(source.URL) // the probe reports a malformed one
	hasLogin := source.SecretRef != "" || parsed != nil && parsed.User != nil
	if hasLogin || len(source.ExtraHeaders)+len(source.SecretExtraHeaders) > 0 {
		return errors.New("it needs credentials")
	}
	ctx, cancel := context.WithTimeout(ctx, probeTimeout)
	defer cancel()
	prober := imagesource.NewProber(imagesource.Options{Policy: imagesource.Policy{Loopback: true}})
	found, err := prober.Probe(ctx, imagesource.Source{URL: source.URL, Unverified: true}) // nothing is taken from it
	if _, isPermanent := errors.AsType[*imagesource.Unusable](err); isPermanent {
		return unusableImageError{err}
	}
	if max(found.Size, found.PackedSize) > size.Value() {
		return errTooLarge(size)
	}
	return err
}

func errTooLarge(size *resource.Quantity) error {
	return unusableImageError{fmt.Errorf("it needs more than the %s of the new disk", size)}
}

// checkUserData fails if the new VM could not start for lack of its Secret.
func (r *replacement) checkUserData(ctx context.Context, s *state) error {
	name := userdata.SecretName(&s.Plane.Spec, vmpolicy.IndexOf(s.Plane, r.Member.Name))
	if name == "" {
		return nil
	}
	r.notes = append(r.notes, "The new VM gets the user data in Secret "+name+", which must join the existing cluster instead of creating one.")
	var secret corev1.Secret
	err := r.client.Get(ctx, client.ObjectKey{Namespace: r.Member.Namespace, Name: name}, &secret)
	isDenied := apierrors.IsForbidden(err)
	hasReportedProblem := s.member.Evidence.Previous.UserDataProblem != "" && (s.member.VM == nil || userdata.SecretOf(s.member.VM) == name)
	switch {
	case isDenied && !hasReportedProblem:
		r.noteUnchecked("The Secret " + name + " was not checked: permission to get it is denied.")
		return nil
	case client.IgnoreNotFound(err) != nil && !isDenied:
		return fmt.Errorf("failed to get Secret %s: %w", name, err)
	case !userdata.IsIn(&secret):
		return fmt.Errorf("the new VM could not start, because its user data Secret %s is missing or has nothing under the key userdata", name)
	default:
		return nil
	}
}
