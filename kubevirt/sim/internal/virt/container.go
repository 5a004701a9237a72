package virt

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"hash"
	"io"
	"io/fs"
	"strings"
	"sync"
	"syscall"

	corev1 "k8s.io/api/core/v1"
	"k8s.io/apimachinery/pkg/api/equality"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/importer"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/resource"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim/internal/store"
)

// Container is the environment of a Program.
type Container struct {
	Args []string
	Env  map[string]string
	// Open opens a file or block device on a PVC for writing, by its path in the container.
	Open func(path string) (io.WriteCloser, error)
}

// Program runs as the first container of a pod, whatever its image. It returns the exit code and termination message,
// and must return when ctx is done.
type Program func(ctx context.Context, c Container) (code int, message string)

func isUserPod(pod *corev1.Pod) bool { return metav1.GetControllerOf(pod) == nil }

// runPod schedules and starts a user-created pod once all its PVCs are bound.
func (v *Virt) runPod(ctx context.Context, pod *corev1.Pod) error {
	v.podUsers.add(keyOf(pod), podPVCNames(pod))
	if isPodTerminated(pod) {
		v.containers.stop(keyOf(pod))
	}
	if v.Program == nil || pod.Status.Phase != corev1.PodPending {
		return nil
	}
	node, reason := v.pickNode(&vmiObject{ObjectMeta: pod.ObjectMeta, Spec: kubevirtv1.VirtualMachineInstanceSpec{NodeSelector: pod.Spec.NodeSelector}})
	if node == "" {
		return v.updatePod(pod, func(p *corev1.Pod) { v.setPodUnschedulable(p, reason) })
	}
	bound := true
	for _, name := range podPVCNames(pod) {
		key := store.Key{Namespace: pod.Namespace, Name: name}
		pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
		switch {
		case err != nil:
			return err
		case pvc == nil:
			return v.updatePod(pod, func(p *corev1.Pod) { v.setPodUnschedulable(p, fmt.Sprintf("persistentvolumeclaim %q not found", name)) })
		case pvc.Status.Phase == corev1.ClaimBound:
			continue
		}
		bound = false
		if class := v.storageClass(pvc.Spec.StorageClassName); class != nil && waitsForConsumer(class) {
			if err := v.selectNode(key, node); err != nil {
				return err
			}
		}
	}
	if !bound {
		return v.updatePod(pod, func(p *corev1.Pod) { v.setPodUnschedulable(p, "pod has unbound immediate PersistentVolumeClaims") })
	}
	v.containers.start(ctx, keyOf(pod), pod.UID, func(ctx context.Context) { v.runContainer(ctx, pod, node) })
	return nil
}

// forgetPod stops a removed pod's container and requeues its PVCs, which may be waiting for deletion.
func (v *Virt) forgetPod(key store.Key) {
	v.containers.stop(key)
	for _, pvc := range v.podUsers.remove(key) {
		v.enqueue(resource.PersistentVolumeClaims, pvc)
	}
}

func podPVCNames(pod *corev1.Pod) []string {
	var names []string
	for i := range pod.Spec.Volumes {
		if pvc := pod.Spec.Volumes[i].PersistentVolumeClaim; pvc != nil {
			names = append(names, pvc.ClaimName)
		}
	}
	return names
}

func isPodTerminated(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

// updatePod applies f and writes any change, unless the pod has terminated, is being deleted or was replaced.
func (v *Virt) updatePod(pod *corev1.Pod, f func(*corev1.Pod)) error {
	_, err := update(v.Store, resource.Pods, keyOf(pod), spec|status, func(p *corev1.Pod) error {
		before := p.DeepCopy()
		f(p)
		if p.UID != pod.UID || p.DeletionTimestamp != nil || isPodTerminated(before) || equality.Semantic.DeepEqual(before, p) {
			return errNoChange
		}
		return nil
	})
	return ignoreNotFound(err)
}

// runContainer reruns the program until it succeeds, like restartPolicy OnFailure.
func (v *Virt) runContainer(ctx context.Context, pod *corev1.Pod, node string) {
	if !v.sleep(ctx, v.Delays.Import) {
		return
	}
	for failures := 0; ; {
		written := &outputFiles{}
		state := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: v.now()}}
		c, err := v.newContainer(pod, written)
		if err != nil {
			state = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CreateContainerConfigError", Message: err.Error()}}
		}
		v.reportPodStatus(pod, func(p *corev1.Pod) {
			v.setPodRunning(p, node)
			updateContainerStatus(p, func(s *corev1.ContainerStatus) { s.State = state })
		})
		if err == nil {
			code, message := v.Program(ctx, c)
			if ctx.Err() != nil {
				return
			}
			terminated := &corev1.ContainerStateTerminated{ExitCode: int32(code), Reason: "Completed", Message: message, FinishedAt: v.now()} //nolint:gosec // an exit code
			if code == 0 {
				v.completePod(pod, written, terminated)
				return
			}
			failures++
			terminated.Reason = "Error"
			v.reportPodStatus(pod, func(p *corev1.Pod) {
				updateContainerStatus(p, func(s *corev1.ContainerStatus) {
					s.RestartCount++
					s.LastTerminationState.Terminated = terminated
					s.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: "back-off restarting failed container"}}
				})
			})
		}
		if !v.sleep(ctx, v.importBackOff(failures)) {
			return
		}
	}
}

// completePod records the written images on their PVCs and then marks the pod Succeeded.
func (v *Virt) completePod(pod *corev1.Pod, written *outputFiles, terminated *corev1.ContainerStateTerminated) {
	for _, o := range written.all() {
		if err := v.recordImage(o.pvc, o.image()); err != nil {
			v.Log.Error("failed to record image on PVC", "namespace", pod.Namespace, "name", pod.Name, "err", err)
		}
	}
	v.reportPodStatus(pod, func(p *corev1.Pod) {
		p.Status.Phase = corev1.PodSucceeded
		updateContainerStatus(p, func(s *corev1.ContainerStatus) { s.State = corev1.ContainerState{Terminated: terminated} })
	})
}

// reportPodStatus updates a pod and logs errors, which can only be internal store failures.
func (v *Virt) reportPodStatus(pod *corev1.Pod, f func(*corev1.Pod)) {
	if err := v.updatePod(pod, f); err != nil {
		v.Log.Error("failed to update pod status", "namespace", pod.Namespace, "name", pod.Name, "err", err)
	}
}

func updateContainerStatus(p *corev1.Pod, f func(*corev1.ContainerStatus)) {
	if len(p.Status.ContainerStatuses) == 0 {
		p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: p.Spec.Containers[0].Name, Image: p.Spec.Containers[0].Image}}
	}
	f(&p.Status.ContainerStatuses[0])
}

// newContainer builds the environment of the pod's first container. It fails if a referenced Secret is missing.
func (v *Virt) newContainer(pod *corev1.Pod, written *outputFiles) (Container, error) {
	container := &pod.Spec.Containers[0]
	c := Container{Args: container.Args, Env: map[string]string{}}
	for _, e := range container.Env {
		c.Env[e.Name] = e.Value
		if e.ValueFrom == nil || e.ValueFrom.SecretKeyRef == nil {
			continue
		}
		data, err := v.secret(pod.Namespace, e.ValueFrom.SecretKeyRef.Name)
		if err != nil {
			return c, err
		}
		c.Env[e.Name] = string(data[e.ValueFrom.SecretKeyRef.Key])
	}
	c.Open = func(path string) (io.WriteCloser, error) {
		name := pvcAtPath(pod, path)
		key := store.Key{Namespace: pod.Namespace, Name: name}
		pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
		if err != nil || pvc == nil {
			return nil, errors.Join(err, &fs.PathError{Op: "open", Path: path, Err: fs.ErrPermission}) // the root file system is read only
		}
		return written.open(key, usableBytes(pvc)), nil
	}
	return c, nil
}

// pvcAtPath returns the name of the PVC that backs a path in the first container, or "".
func pvcAtPath(pod *corev1.Pod, path string) string {
	volumeName := ""
	for _, m := range pod.Spec.Containers[0].VolumeMounts {
		if strings.HasPrefix(path, m.MountPath+"/") {
			volumeName = m.Name
		}
	}
	for _, d := range pod.Spec.Containers[0].VolumeDevices {
		if path == d.DevicePath {
			volumeName = d.Name
		}
	}
	for i := range pod.Spec.Volumes {
		if vol := &pod.Spec.Volumes[i]; vol.Name == volumeName && vol.PersistentVolumeClaim != nil {
			return vol.PersistentVolumeClaim.ClaimName
		}
	}
	return ""
}

type outputFiles struct {
	mu   sync.Mutex
	list []*outputFile
}

func (o *outputFiles) open(pvc store.Key, limit int64) *outputFile {
	o.mu.Lock()
	defer o.mu.Unlock()
	next := &outputFile{pvc: pvc, limit: limit, sum: sha256.New()}
	o.list = append(o.list, next)
	return next
}

func (o *outputFiles) all() []*outputFile {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.list
}

// outputFile is a file on a PVC. Only its size, digest and leading bytes are retained.
type outputFile struct {
	pvc         store.Key
	size, limit int64
	sum         hash.Hash
	head        []byte
}

// Write implements io.Writer.
func (o *outputFile) Write(b []byte) (int, error) {
	if o.size+int64(len(b)) > o.limit {
		return 0, syscall.ENOSPC
	}
	o.size += int64(len(b))
	o.head = append(o.head, b[:min(len(b), importer.HeadSize-len(o.head))]...)
	return o.sum.Write(b)
}

// Close implements io.Closer.
func (o *outputFile) Close() error { return nil }

func (o *outputFile) image() importer.Image {
	return importer.Image{Size: o.size, SHA256: hex.EncodeToString(o.sum.Sum(nil)), Head: o.head}
}
