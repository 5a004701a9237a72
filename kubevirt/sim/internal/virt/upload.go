package virt

import (
	"context"
	"errors"
	"io"
	"sync/atomic"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// ErrNotUploadReady means that a volume is missing, not ready yet, complete, or busy with another upload.
var ErrNotUploadReady = errors.New("rejecting Upload Request for a PVC that is not ready for one")

// PublishUploadProxy creates the CDIConfig, unless the fleet has one. As for a Route, the address has no scheme.
func (v *Virt) PublishUploadProxy(address string, ca []byte) error {
	err := create(v.Store, resource.CDIConfigs, &cdiv1beta1.CDIConfig{
		ObjectMeta: metav1.ObjectMeta{Name: "config"},
		Spec:       cdiv1beta1.CDIConfigSpec{FeatureGates: []string{"HonorWaitForFirstConsumer"}},
		Status:     cdiv1beta1.CDIConfigStatus{UploadProxyURL: &address, UploadProxyCA: new(string(ca))},
	})
	if apierrors.IsAlreadyExists(err) {
		return nil
	}
	return err
}

// uploadServer stands for CDI's upload pod.
type uploadServer struct {
	// taken is set while an upload runs, and stays set once one has succeeded.
	taken   atomic.Bool
	receive func(body io.Reader) error
}

// serveUploads accepts uploads until ctx ends, which it does when the volume succeeds or is deleted.
func (v *Virt) serveUploads(ctx context.Context, dv *cdiv1beta1.DataVolume, pvc *corev1.PersistentVolumeClaim) {
	published := make(chan struct{})
	server := &uploadServer{receive: func(body io.Reader) error {
		<-published // or UploadReady could overwrite Succeeded
		attempt := importer.Import{Limit: usableBytes(pvc), Rate: importRate(dv), Clock: v.Clock}
		image, err := attempt.Receive(ctx, body)
		if err != nil || ctx.Err() != nil {
			return errors.Join(err, ctx.Err())
		}
		return v.completeUpload(dv, image)
	}}
	v.uploadServers.Store(keyOf(dv), server)
	defer v.uploadServers.CompareAndDelete(keyOf(dv), server)
	v.reportDataVolumeStatus(dv, func(dv *cdiv1beta1.DataVolume) {
		dv.Status.Phase = cdiv1beta1.UploadReady
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "TransferRunning", "")
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionTrue, "Pod is running", "")
	})
	close(published)
	<-ctx.Done()
}

func (v *Virt) completeUpload(dv *cdiv1beta1.DataVolume, image importer.Image) error {
	if err := v.recordImage(keyOf(dv), image); err != nil {
		return err
	}
	return v.updateDataVolume(dv, func(dv *cdiv1beta1.DataVolume) {
		v.setImported(dv)
		dv.Status.Progress = "N/A"
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "Completed", "Upload Complete")
	})
}

// Upload fills a DataVolume. After a failure, the volume stays UploadReady and its status shows nothing, as with CDI.
func (v *Virt) Upload(volume store.Key, body io.Reader) error {
	found, _ := v.uploadServers.Load(volume)
	server, ok := found.(*uploadServer)
	if !ok || server.taken.Swap(true) {
		return ErrNotUploadReady
	}
	err := server.receive(body)
	server.taken.Store(err == nil)
	return err
}
