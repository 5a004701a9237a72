package virt

import (
	"context"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"sync"
	"time"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/types"
	cdiv1beta1 "kubevirt.io/containerized-data-importer-api/pkg/apis/core/v1beta1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

const (
	progressInterval = 500 * time.Millisecond
	// stallTimeout is how long CDI tolerates a download without progress.
	stallTimeout = 10 * time.Minute
)

var errStalled = errors.New("timed out: no progress for 10 minutes")

// tasks runs at most one goroutine per object: a DataVolume's importer or a pod's container.
type tasks struct {
	mu      sync.Mutex
	running map[store.Key]task
	wg      sync.WaitGroup
}

type task struct {
	uid    types.UID
	cancel context.CancelFunc
}

// start runs a task once per UID. It cancels the task of a previous object with the same key.
func (t *tasks) start(ctx context.Context, key store.Key, uid types.UID, run func(context.Context)) {
	t.mu.Lock()
	defer t.mu.Unlock()
	old, ok := t.running[key]
	if ok && old.uid == uid {
		return
	}
	if ok {
		old.cancel()
	}
	ctx, cancel := context.WithCancel(ctx)
	t.running[key] = task{uid, cancel}
	t.wg.Go(func() { run(ctx) })
}

func (t *tasks) stop(key store.Key) {
	t.mu.Lock()
	defer t.mu.Unlock()
	if r, ok := t.running[key]; ok {
		r.cancel()
		delete(t.running, key)
	}
}

// sleep waits for d. It returns false if ctx is done first.
func (v *Virt) sleep(ctx context.Context, d time.Duration) bool {
	if d <= 0 {
		return ctx.Err() == nil
	}
	select {
	case <-v.Clock.After(d):
		return true
	case <-ctx.Done():
		return false
	}
}

// SampleImage is the source of the sample VMs' disks. It is never downloaded, so that they can be recreated offline.
const SampleImage = "http://images.example.com/base.qcow2"

// populate runs a DataVolume's importer. Sources other than HTTP, PVC and upload succeed without transferring data.
func (v *Virt) populate(ctx context.Context, dv *cdiv1beta1.DataVolume, pvc *corev1.PersistentVolumeClaim) {
	v.reportDataVolumeStatus(dv, v.setImportScheduled)
	if !v.sleep(ctx, v.Delays.Import) {
		return
	}
	switch src := dv.Spec.Source; {
	case src != nil && src.HTTP != nil && src.HTTP.URL != SampleImage:
		v.importHTTP(ctx, dv, pvc)
	case src != nil && src.PVC != nil:
		v.clonePVC(ctx, dv)
	case src != nil && src.Upload != nil:
		v.serveUploads(ctx, dv, pvc)
	default:
		v.reportDataVolumeStatus(dv, v.setImported)
	}
}

// reportDataVolumeStatus updates a DataVolume and logs errors, which can only be internal store failures.
func (v *Virt) reportDataVolumeStatus(dv *cdiv1beta1.DataVolume, f func(*cdiv1beta1.DataVolume)) {
	if err := v.updateDataVolume(dv, f); err != nil {
		v.Log.Error("failed to update DataVolume status", "namespace", dv.Namespace, "name", dv.Name, "err", err)
	}
}

// importHTTP retries the download until it succeeds, the checksum mismatches or ctx is done.
func (v *Virt) importHTTP(ctx context.Context, dv *cdiv1beta1.DataVolume, pvc *corev1.PersistentVolumeClaim) {
	v.reportDataVolumeStatus(dv, func(dv *cdiv1beta1.DataVolume) { // CDI's first importer pod only requests scratch space; this is not a failure
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "Scratch space required", "scratch space required and none found")
	})
	for failures := 0; ; {
		attempt, prepareErr := v.prepareImport(dv, pvc)
		if prepareErr != nil { // the importer pod cannot start
			v.reportDataVolumeStatus(dv, func(dv *cdiv1beta1.DataVolume) {
				v.setImportScheduled(dv)
				v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "ContainerCreating", prepareErr.Error())
			})
		} else {
			done, err := v.tryImport(ctx, dv, attempt)
			if done || ctx.Err() != nil {
				return
			}
			failures++
			v.Log.Info("import failed", "namespace", dv.Namespace, "name", dv.Name, "err", err)
		}
		if !v.sleep(ctx, v.importBackOff(failures)) {
			return
		}
	}
}

// minBackOff prevents a busy loop when all delays are zero.
const minBackOff = 10 * time.Millisecond

// importBackOff returns an exponential backoff with the same cap as for failed VM starts.
func (v *Virt) importBackOff(failures int) time.Duration {
	d := v.Delays.BackOff
	for range failures - 1 {
		if d >= maxBackOff*v.Delays.BackOff {
			break
		}
		d *= 2
	}
	return max(min(d, maxBackOff*v.Delays.BackOff), minBackOff)
}

// tryImport makes one download attempt. done is false if it should be retried.
func (v *Virt) tryImport(ctx context.Context, dv *cdiv1beta1.DataVolume, attempt *importer.Import) (done bool, err error) {
	v.reportDataVolumeStatus(dv, func(dv *cdiv1beta1.DataVolume) {
		v.setImportScheduled(dv)
		dv.Status.Phase = cdiv1beta1.ImportInProgress
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "TransferRunning", "")
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionTrue, "Pod is running", "")
	})
	image, err := v.download(ctx, dv, attempt)
	switch {
	case ctx.Err() != nil:
		return true, nil
	case err == nil:
		return true, v.completeImport(dv, image)
	}
	permanent := errors.Is(err, importer.ErrChecksum)
	v.reportDataVolumeStatus(dv, func(dv *cdiv1beta1.DataVolume) {
		dv.Status.Progress = "N/A"
		dv.Status.RestartCount++
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "", "")
		if permanent {
			dv.Status.Phase = cdiv1beta1.Failed
			v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "Error", err.Error())
		}
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "Error", err.Error())
	})
	return permanent, err
}

func (v *Virt) download(ctx context.Context, dv *cdiv1beta1.DataVolume, attempt *importer.Import) (importer.Image, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	var reporter sync.WaitGroup
	reporter.Go(func() {
		if v.reportProgress(ctx, dv, attempt) {
			cancel(errStalled)
		}
	})
	image, err := attempt.Run(ctx)
	if errors.Is(context.Cause(ctx), errStalled) {
		err = errStalled
	}
	cancel(nil)
	reporter.Wait()
	return image, err
}

// reportProgress updates the progress periodically until ctx is done. It returns true if the download stalls.
func (v *Virt) reportProgress(ctx context.Context, dv *cdiv1beta1.DataVolume, attempt *importer.Import) bool {
	last, since := int64(-1), v.Clock.Now()
	for v.sleep(ctx, progressInterval) {
		v.reportDataVolumeStatus(dv, func(dv *cdiv1beta1.DataVolume) {
			dv.Status.Progress = cdiv1beta1.DataVolumeProgress(attempt.Progress())
		})
		if n := attempt.BytesRead(); n != last {
			last, since = n, v.Clock.Now()
		}
		if v.Clock.Since(since) >= stallTimeout {
			return true
		}
	}
	return false
}

func (v *Virt) completeImport(dv *cdiv1beta1.DataVolume, image importer.Image) error {
	if err := v.recordImage(keyOf(dv), image); err != nil {
		return err
	}
	return v.updateDataVolume(dv, v.setImported)
}

func (v *Virt) recordImage(pvc store.Key, image importer.Image) error {
	annotations := map[string]string{guest.KeyContentSHA256: image.SHA256, guest.KeyContentSize: strconv.FormatInt(image.Size, 10)}
	if content, found, err := guest.ImageContent(image.Head); err != nil {
		v.Log.Warn("image has an invalid GUEST-CONTENT header", "namespace", pvc.Namespace, "name", pvc.Name, "err", err)
	} else if found {
		annotations[guest.KeyContent] = content.String()
	}
	return v.annotatePVC(pvc, annotations)
}

// clonePVC waits for the source PVC and copies its guest annotations.
func (v *Virt) clonePVC(ctx context.Context, dv *cdiv1beta1.DataVolume) {
	from := store.Key{Namespace: dv.Spec.Source.PVC.Namespace, Name: dv.Spec.Source.PVC.Name}
	if from.Namespace == "" {
		from.Namespace = dv.Namespace
	}
	for {
		_, _, changed, err := v.Store.Changes(resource.PersistentVolumeClaims, v.Store.Revision())
		if err != nil {
			continue // the history has just been dropped
		}
		if source, err := v.Store.Get(resource.PersistentVolumeClaims, from); err == nil {
			v.completeClone(dv, source)
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

func (v *Virt) completeClone(dv *cdiv1beta1.DataVolume, source *store.Object) {
	annotations := map[string]string{}
	for name, value := range source.Meta.Annotations {
		if strings.HasPrefix(name, guest.Prefix) {
			annotations[name] = value
		}
	}
	if err := v.annotatePVC(keyOf(dv), annotations); err != nil {
		v.Log.Error("failed to annotate cloned PVC", "namespace", dv.Namespace, "name", dv.Name, "err", err)
	}
	v.reportDataVolumeStatus(dv, v.setImported)
}

// prepareImport resolves the source's ConfigMap and Secret references. The error names the missing object.
func (v *Virt) prepareImport(dv *cdiv1beta1.DataVolume, pvc *corev1.PersistentVolumeClaim) (*importer.Import, error) {
	from := dv.Spec.Source.HTTP
	s := importer.Source{URL: from.URL, Headers: from.ExtraHeaders, Checksum: from.Checksum, Insecure: from.InsecureSkipVerify != nil && *from.InsecureSkipVerify}
	if from.CertConfigMap != "" {
		cm, _, err := load[corev1.ConfigMap](v.Store, resource.ConfigMaps, store.Key{Namespace: dv.Namespace, Name: from.CertConfigMap})
		if err != nil || cm == nil {
			return nil, errors.Join(err, fmt.Errorf("configmap %q not found", from.CertConfigMap))
		}
		s.CAs = [][]byte{}
		for _, pem := range cm.Data {
			s.CAs = append(s.CAs, []byte(pem))
		}
	}
	if from.SecretRef != "" {
		data, err := v.secret(dv.Namespace, from.SecretRef)
		if err != nil {
			return nil, err
		}
		s.User, s.Password = string(data["accessKeyId"]), string(data["secretKey"])
	}
	for _, name := range from.SecretExtraHeaders {
		data, err := v.secret(dv.Namespace, name)
		if err != nil {
			return nil, err
		}
		for _, header := range data {
			s.Headers = append(s.Headers, string(header))
		}
	}
	return &importer.Import{Source: s, Limit: maxImportSize(pvc), Rate: importRate(dv), Clock: v.Clock}, nil
}

func importRate(dv *cdiv1beta1.DataVolume) int64 {
	rate, err := strconv.ParseInt(dv.Annotations[guest.KeyImportRate], 10, 64)
	if err != nil {
		return 0
	}
	return rate
}

func (v *Virt) secret(namespace, name string) (map[string][]byte, error) {
	s, _, err := load[corev1.Secret](v.Store, resource.Secrets, store.Key{Namespace: namespace, Name: name})
	if err != nil || s == nil {
		return nil, errors.Join(err, fmt.Errorf("secret %q not found", name))
	}
	return s.Data, nil
}
