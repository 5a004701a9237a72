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
	// stallLimit is how long a download may stand still before CDI cancels it.
	stallLimit = 10 * time.Minute
)

var errStalled = errors.New("timed out: no progress for 10 minutes")

// imports are the importers that run, one for each DataVolume, and the containers of pods, one for each of those.
type imports struct {
	mu      sync.Mutex
	running map[store.Key]running
	wg      sync.WaitGroup
}

type running struct {
	uid    types.UID
	cancel context.CancelFunc
}

// begin runs the importer of a volume unless it has been started before.
func (i *imports) begin(ctx context.Context, key store.Key, uid types.UID, run func(context.Context)) {
	i.mu.Lock()
	defer i.mu.Unlock()
	old, ok := i.running[key]
	if ok && old.uid == uid {
		return
	}
	if ok {
		old.cancel()
	}
	ctx, cancel := context.WithCancel(ctx)
	i.running[key] = running{uid, cancel}
	i.wg.Go(func() { run(ctx) })
}

// end stops the importer of a volume, if there is one.
func (i *imports) end(key store.Key) {
	i.mu.Lock()
	defer i.mu.Unlock()
	if r, ok := i.running[key]; ok {
		r.cancel()
		delete(i.running, key)
	}
}

// pause waits; false when ctx ended first.
func (v *Virt) pause(ctx context.Context, d time.Duration) bool {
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

// fill is the life of an importer. Sources other than HTTP, blank, claim and upload end as if their data had come.
func (v *Virt) fill(ctx context.Context, dv *cdiv1beta1.DataVolume, pvc *corev1.PersistentVolumeClaim) {
	v.show(dv, v.setScheduledImport)
	if !v.pause(ctx, v.Delays.Import) {
		return
	}
	switch src := dv.Spec.Source; {
	case src != nil && src.HTTP != nil:
		v.importHTTP(ctx, dv, pvc)
	case src != nil && src.PVC != nil:
		v.clone(ctx, dv)
	case src != nil && src.Upload != nil:
		v.show(dv, func(dv *cdiv1beta1.DataVolume) {
			dv.Status.Phase = cdiv1beta1.UploadReady
			v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionTrue, "Pod is running", "")
		})
	default:
		v.show(dv, v.setImported)
	}
}

// show writes a volume's status. A failure can only be that of the store itself.
func (v *Virt) show(dv *cdiv1beta1.DataVolume, f func(*cdiv1beta1.DataVolume)) {
	if err := v.changeDataVolume(dv, f); err != nil {
		v.Log.Error("status of volume", "namespace", dv.Namespace, "name", dv.Name, "err", err)
	}
}

// importHTTP downloads until it has worked, the checksum is wrong or ctx ends.
func (v *Virt) importHTTP(ctx context.Context, dv *cdiv1beta1.DataVolume, pvc *corev1.PersistentVolumeClaim) {
	v.show(dv, func(dv *cdiv1beta1.DataVolume) { // the first importer pod only asks for scratch space, which is no failure
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "Scratch space required", "scratch space required and none found")
	})
	for failures := 0; ; {
		try, missing := v.prepareImport(dv, pvc)
		if missing != nil { // the pod is not started
			v.show(dv, func(dv *cdiv1beta1.DataVolume) {
				v.setScheduledImport(dv)
				v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "ContainerCreating", missing.Error())
			})
		} else {
			done, err := v.tryImport(ctx, dv, try)
			if done || ctx.Err() != nil {
				return
			}
			failures++
			v.Log.Info("import failed", "namespace", dv.Namespace, "name", dv.Name, "err", err)
		}
		if !v.pause(ctx, v.importBackOff(failures)) {
			return
		}
	}
}

// shortestBackOff is the pause of a cluster in which nothing takes time.
const shortestBackOff = 10 * time.Millisecond

// importBackOff doubles from one unit up to that of failed starts.
func (v *Virt) importBackOff(failures int) time.Duration {
	d := v.Delays.BackOff
	for range failures - 1 {
		if d >= maxBackOff*v.Delays.BackOff {
			break
		}
		d *= 2
	}
	return max(min(d, maxBackOff*v.Delays.BackOff), shortestBackOff)
}

// tryImport downloads once. It is done when another try makes no sense.
func (v *Virt) tryImport(ctx context.Context, dv *cdiv1beta1.DataVolume, try *importer.Import) (done bool, err error) {
	v.show(dv, func(dv *cdiv1beta1.DataVolume) {
		v.setScheduledImport(dv)
		dv.Status.Phase = cdiv1beta1.ImportInProgress
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "TransferRunning", "")
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionTrue, "Pod is running", "")
	})
	image, err := v.download(ctx, dv, try)
	switch {
	case ctx.Err() != nil:
		return true, nil
	case err == nil:
		return true, v.imported(dv, image)
	}
	final := errors.Is(err, importer.ErrChecksum)
	v.show(dv, func(dv *cdiv1beta1.DataVolume) {
		dv.Status.Progress = "N/A"
		dv.Status.RestartCount++
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "", "")
		if final {
			dv.Status.Phase = cdiv1beta1.Failed
			v.setVolumeCondition(dv, cdiv1beta1.DataVolumeReady, corev1.ConditionFalse, "Error", err.Error())
		}
		v.setVolumeCondition(dv, cdiv1beta1.DataVolumeRunning, corev1.ConditionFalse, "Error", err.Error())
	})
	return final, err
}

// download runs a try and reports its progress meanwhile.
func (v *Virt) download(ctx context.Context, dv *cdiv1beta1.DataVolume, try *importer.Import) (importer.Image, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	var reporter sync.WaitGroup
	reporter.Go(func() {
		if v.reportProgress(ctx, dv, try) {
			cancel(errStalled)
		}
	})
	image, err := try.Run(ctx)
	if errors.Is(context.Cause(ctx), errStalled) {
		err = errStalled
	}
	cancel(nil)
	reporter.Wait()
	return image, err
}

// reportProgress writes the progress now and then until ctx ends; true when there has been none for too long.
func (v *Virt) reportProgress(ctx context.Context, dv *cdiv1beta1.DataVolume, try *importer.Import) bool {
	last, since := int64(-1), v.Clock.Now()
	for v.pause(ctx, progressInterval) {
		v.show(dv, func(dv *cdiv1beta1.DataVolume) { dv.Status.Progress = cdiv1beta1.DataVolumeProgress(try.Progress()) })
		if n := try.Read(); n != last {
			last, since = n, v.Clock.Now()
		}
		if v.Clock.Since(since) >= stallLimit {
			return true
		}
	}
	return false
}

// imported notes what has come on the claim, then says that it has.
func (v *Virt) imported(dv *cdiv1beta1.DataVolume, image importer.Image) error {
	if err := v.noteImage(keyOf(dv), image); err != nil {
		return err
	}
	return v.changeDataVolume(dv, v.setImported)
}

// noteImage notes on a claim what has been written to it.
func (v *Virt) noteImage(claim store.Key, image importer.Image) error {
	notes := map[string]string{guest.KeyContentSHA256: image.SHA256, guest.KeyContentSize: strconv.FormatInt(image.Size, 10)}
	if content, said, err := guest.ImageContent(image.Head); err != nil {
		v.Log.Warn("image does not say well what it holds", "namespace", claim.Namespace, "name", claim.Name, "err", err)
	} else if said {
		notes[guest.KeyContent] = content.String()
	}
	return v.noteOnClaim(claim, notes)
}

// clone copies what a claim holds once that claim exists.
func (v *Virt) clone(ctx context.Context, dv *cdiv1beta1.DataVolume) {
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
			v.cloned(dv, source)
			return
		}
		select {
		case <-changed:
		case <-ctx.Done():
			return
		}
	}
}

func (v *Virt) cloned(dv *cdiv1beta1.DataVolume, source *store.Object) {
	notes := map[string]string{}
	for name, value := range source.Meta.Annotations {
		if strings.HasPrefix(name, guest.Prefix) {
			notes[name] = value
		}
	}
	if err := v.noteOnClaim(keyOf(dv), notes); err != nil {
		v.Log.Error("clone", "namespace", dv.Namespace, "name", dv.Name, "err", err)
	}
	v.show(dv, v.setImported)
}

// prepareImport reads what the source refers to. The error names what is missing.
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
	rate, err := strconv.ParseInt(dv.Annotations[guest.KeyImportRate], 10, 64)
	if err != nil {
		rate = 0
	}
	return &importer.Import{Source: s, Limit: importRoom(pvc), Rate: rate, Clock: v.Clock}, nil
}

func (v *Virt) secret(namespace, name string) (map[string][]byte, error) {
	s, _, err := load[corev1.Secret](v.Store, resource.Secrets, store.Key{Namespace: namespace, Name: name})
	if err != nil || s == nil {
		return nil, errors.Join(err, fmt.Errorf("secret %q not found", name))
	}
	return s.Data, nil
}
