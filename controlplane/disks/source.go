package disks

import (
	"cmp"
	"context"
	"errors"
	"fmt"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	cdiv1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/managed"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/record"
)

func isBlank(spec *cdiv1.DataVolumeSpec) bool { return spec.Source != nil && spec.Source.Blank != nil }

// isImport reports whether a controller has created the DataVolume from an image, as opposed to a user.
func isImport(v *cdiv1.DataVolume) bool {
	return !isBlank(&v.Spec) && v.Annotations[requestAnnotation] != ""
}

// isSealed reports whether CDI has been told not to repeat a finished import. See [Provisioner.sealImports].
func isSealed(v *cdiv1.DataVolume) bool {
	return isImport(v) && v.Annotations[record.PrePopulatedAnnotation] != ""
}

// resolveSourceRef replaces a sourceRef with what it names now.
func (s Provisioner) resolveSourceRef(ctx context.Context, spec *cdiv1.DataVolumeSpec) error {
	if spec.SourceRef == nil {
		return nil
	}
	source, err := hosting.ResolveDataSource(ctx, s.Live, spec.SourceRef)
	if apierrors.IsNotFound(err) || errors.Is(err, hosting.ErrUnusableDataSource) {
		return managed.Fail(v1alpha1.ReasonImportFailed, err.Error())
	}
	spec.Source, spec.SourceRef = source, nil
	return err
}

// sealImports makes sure that each image is used once. CDI would import it again in place of a claim that is deleted, or
// that a restore has yet to bring, and the member would start a new cluster on it.
func (s Provisioner) sealImports(ctx context.Context) (err error) {
	for i := range s.volumes {
		v := &s.volumes[i]
		if !isImport(v) || v.Status.Phase != cdiv1.Succeeded || v.DeletionTimestamp != nil {
			continue
		}
		sealed := map[string]string{record.PrePopulatedAnnotation: cmp.Or(v.Annotations[record.PrePopulatedAnnotation], v.Name)}
		if failure := hosting.Annotate(ctx, s.Client, v, sealed); failure != nil {
			err = errors.Join(err, fmt.Errorf("failed to mark DataVolume %s as populated: %w", v.Name, failure))
		}
	}
	return err
}
