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

// Container is what a program sees of the container that it runs in.
type Container struct {
	Args []string
	Env  map[string]string
	// Open opens a file or device on a claim for writing, by its path in the container.
	Open func(path string) (io.WriteCloser, error)
}

// Program is what the first container of a pod runs, whatever its image is. It returns the exit code and the
// termination message when it is done, or when ctx ends.
type Program func(ctx context.Context, c Container) (code int, message string)

// userMade reports whether nobody but a user controls the pod.
func userMade(pod *corev1.Pod) bool { return metav1.GetControllerOf(pod) == nil }

// runPod does what a scheduler and a node do for a pod of a user's, once all its claims are bound.
func (v *Virt) runPod(ctx context.Context, pod *corev1.Pod) error {
	v.podUsers.set(keyOf(pod), podClaims(pod))
	if ended(pod) {
		v.pods.end(keyOf(pod))
	}
	if v.Program == nil || pod.Status.Phase != corev1.PodPending {
		return nil
	}
	node, why := v.pickNode(&vmiObject{ObjectMeta: pod.ObjectMeta, Spec: kubevirtv1.VirtualMachineInstanceSpec{NodeSelector: pod.Spec.NodeSelector}})
	if node == "" {
		return v.changePod(pod, func(p *corev1.Pod) { v.setPodUnschedulable(p, why) })
	}
	bound := true
	for _, name := range podClaims(pod) {
		key := store.Key{Namespace: pod.Namespace, Name: name}
		pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
		switch {
		case err != nil:
			return err
		case pvc == nil:
			return v.changePod(pod, func(p *corev1.Pod) { v.setPodUnschedulable(p, fmt.Sprintf("persistentvolumeclaim %q not found", name)) })
		case pvc.Status.Phase == corev1.ClaimBound:
			continue
		}
		bound = false
		if class := v.storageClass(pvc.Spec.StorageClassName); class != nil && waits(class) {
			if err := v.consume(key, node); err != nil {
				return err
			}
		}
	}
	if !bound {
		return v.changePod(pod, func(p *corev1.Pod) { v.setPodUnschedulable(p, "pod has unbound immediate PersistentVolumeClaims") })
	}
	v.pods.begin(ctx, keyOf(pod), pod.UID, func(ctx context.Context) { v.runContainer(ctx, pod, node) })
	return nil
}

// podGone lets the claims of a pod go that were only held by it.
func (v *Virt) podGone(key store.Key) {
	v.pods.end(key)
	for _, claim := range v.podUsers.forget(key) {
		v.enqueue(resource.PersistentVolumeClaims, claim)
	}
}

func podClaims(pod *corev1.Pod) []string {
	var names []string
	for i := range pod.Spec.Volumes {
		if claim := pod.Spec.Volumes[i].PersistentVolumeClaim; claim != nil {
			names = append(names, claim.ClaimName)
		}
	}
	return names
}

// ended reports whether the pod is in a phase that it never leaves.
func ended(pod *corev1.Pod) bool {
	return pod.Status.Phase == corev1.PodFailed || pod.Status.Phase == corev1.PodSucceeded
}

// changePod writes a pod, unless f changes nothing, or it has ended or goes, or another one has the name now.
func (v *Virt) changePod(pod *corev1.Pod, f func(*corev1.Pod)) error {
	_, err := change(v.Store, resource.Pods, keyOf(pod), spec|status, func(p *corev1.Pod) error {
		before := p.DeepCopy()
		f(p)
		if p.UID != pod.UID || p.DeletionTimestamp != nil || ended(before) || equality.Semantic.DeepEqual(before, p) {
			return errStop
		}
		return nil
	})
	return ignoreNotFound(err)
}

// runContainer runs the program until it ends well, as restartPolicy OnFailure has it.
func (v *Virt) runContainer(ctx context.Context, pod *corev1.Pod, node string) {
	if !v.pause(ctx, v.Delays.Import) {
		return
	}
	for failures := 0; ; {
		written := &outputs{}
		state := corev1.ContainerState{Running: &corev1.ContainerStateRunning{StartedAt: v.now()}}
		c, err := v.container(pod, written)
		if err != nil {
			state = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CreateContainerConfigError", Message: err.Error()}}
		}
		v.showPod(pod, func(p *corev1.Pod) {
			v.setPodRunning(p, node)
			setContainer(p, func(s *corev1.ContainerStatus) { s.State = state })
		})
		if err == nil {
			code, message := v.Program(ctx, c)
			if ctx.Err() != nil {
				return
			}
			end := &corev1.ContainerStateTerminated{ExitCode: int32(code), Reason: "Completed", Message: message, FinishedAt: v.now()} //nolint:gosec // an exit code
			if code == 0 {
				v.completed(pod, written, end)
				return
			}
			failures++
			end.Reason = "Error"
			v.showPod(pod, func(p *corev1.Pod) {
				setContainer(p, func(s *corev1.ContainerStatus) {
					s.RestartCount++
					s.LastTerminationState.Terminated = end
					s.State = corev1.ContainerState{Waiting: &corev1.ContainerStateWaiting{Reason: "CrashLoopBackOff", Message: "back-off restarting failed container"}}
				})
			})
		}
		if !v.pause(ctx, v.importBackOff(failures)) {
			return
		}
	}
}

// completed notes what has been written on the claims, then says that the pod has ended.
func (v *Virt) completed(pod *corev1.Pod, written *outputs, end *corev1.ContainerStateTerminated) {
	for _, o := range written.all() {
		if err := v.noteImage(o.claim, o.image()); err != nil {
			v.Log.Error("what a pod has written", "namespace", pod.Namespace, "name", pod.Name, "err", err)
		}
	}
	v.showPod(pod, func(p *corev1.Pod) {
		p.Status.Phase = corev1.PodSucceeded
		setContainer(p, func(s *corev1.ContainerStatus) { s.State = corev1.ContainerState{Terminated: end} })
	})
}

// showPod writes a pod's status. A failure can only be that of the store itself.
func (v *Virt) showPod(pod *corev1.Pod, f func(*corev1.Pod)) {
	if err := v.changePod(pod, f); err != nil {
		v.Log.Error("status of pod", "namespace", pod.Namespace, "name", pod.Name, "err", err)
	}
}

func setContainer(p *corev1.Pod, f func(*corev1.ContainerStatus)) {
	if len(p.Status.ContainerStatuses) == 0 {
		p.Status.ContainerStatuses = []corev1.ContainerStatus{{Name: p.Spec.Containers[0].Name, Image: p.Spec.Containers[0].Image}}
	}
	f(&p.Status.ContainerStatuses[0])
}

// container is the pod's first container; an error when a Secret that it needs is missing.
func (v *Virt) container(pod *corev1.Pod, written *outputs) (Container, error) {
	from := &pod.Spec.Containers[0]
	c := Container{Args: from.Args, Env: map[string]string{}}
	for _, e := range from.Env {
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
		name := claimAt(pod, path)
		key := store.Key{Namespace: pod.Namespace, Name: name}
		pvc, _, err := load[corev1.PersistentVolumeClaim](v.Store, resource.PersistentVolumeClaims, key)
		if err != nil || pvc == nil {
			return nil, errors.Join(err, &fs.PathError{Op: "open", Path: path, Err: fs.ErrPermission}) // the root file system is read only
		}
		return written.open(key, room(pvc)), nil
	}
	return c, nil
}

// claimAt is the claim behind a path in the first container; "" when there is none.
func claimAt(pod *corev1.Pod, path string) string {
	at := ""
	for _, m := range pod.Spec.Containers[0].VolumeMounts {
		if strings.HasPrefix(path, m.MountPath+"/") {
			at = m.Name
		}
	}
	for _, d := range pod.Spec.Containers[0].VolumeDevices {
		if path == d.DevicePath {
			at = d.Name
		}
	}
	for i := range pod.Spec.Volumes {
		if vol := &pod.Spec.Volumes[i]; vol.Name == at && vol.PersistentVolumeClaim != nil {
			return vol.PersistentVolumeClaim.ClaimName
		}
	}
	return ""
}

// outputs are what a program has written.
type outputs struct {
	mu   sync.Mutex
	list []*output
}

func (o *outputs) open(claim store.Key, limit int64) *output {
	o.mu.Lock()
	defer o.mu.Unlock()
	next := &output{claim: claim, limit: limit, sum: sha256.New()}
	o.list = append(o.list, next)
	return next
}

func (o *outputs) all() []*output {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.list
}

// output is a file on a claim, of which the beginning and the sum are kept.
type output struct {
	claim       store.Key
	size, limit int64
	sum         hash.Hash
	head        []byte
}

// Write is part of io.Writer.
func (o *output) Write(b []byte) (int, error) {
	if o.size+int64(len(b)) > o.limit {
		return 0, syscall.ENOSPC
	}
	o.size += int64(len(b))
	o.head = append(o.head, b[:min(len(b), importer.HeadSize-len(o.head))]...)
	return o.sum.Write(b) //nolint:wrapcheck // never fails
}

// Close is part of io.Closer.
func (o *output) Close() error { return nil }

func (o *output) image() importer.Image {
	return importer.Image{Size: o.size, SHA256: hex.EncodeToString(o.sum.Sum(nil)), Head: o.head}
}
