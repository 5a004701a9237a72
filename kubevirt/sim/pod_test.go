package sim_test

import (
	"context"
	"io"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

// newWriterPod returns a pod that writes to the PVC c.
func newWriterPod(edits ...func(*corev1.Pod)) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "writer"}, Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: "one", Image: "any", Args: []string{"fill"}, VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/data"}},
			Env: []corev1.EnvVar{{Name: "CONTENT", Value: "GUEST-CONTENT live\n"}}}},
		Volumes: []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "c"}}}},
	}}
	for _, edit := range edits {
		edit(pod)
	}
	return pod
}

func newPVC(class, size string) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "c"}, Spec: corev1.PersistentVolumeClaimSpec{
		StorageClassName: &class, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: *quantity(size)}},
	}}
}

// writeImage is a Program that writes $CONTENT to disk.img.
func writeImage(_ context.Context, c sim.Container) (int, string) {
	file, err := c.Open("/data/disk.img")
	if err == nil {
		_, err = io.WriteString(file, c.Env["CONTENT"])
	}
	if err != nil {
		return 1, err.Error()
	}
	return 0, ""
}

func TestUserPodRunsProgram(t *testing.T) {
	for _, class := range []string{"standard", "local"} {
		t.Run(class, func(t *testing.T) {
			c := startCluster(t, sim.Options{Delays: noDelays(), Program: writeImage})
			createNamespace(t, c, "cp1")
			pods, pvcs := c.kube.CoreV1().Pods("cp1"), c.kube.CoreV1().PersistentVolumeClaims("cp1")
			_, err := pods.Create(t.Context(), newWriterPod(), metav1.CreateOptions{})
			require.NoError(t, err)
			phase := func() corev1.PodStatus {
				pod, err := pods.Get(t.Context(), "writer", metav1.GetOptions{})
				require.NoError(t, err)
				return pod.Status
			}
			waitFor(t, func() bool {
				s := phase()
				return len(s.Conditions) == 1 && s.Conditions[0].Message == `persistentvolumeclaim "c" not found`
			})
			_, err = pvcs.Create(t.Context(), newPVC(class, "1Gi"), metav1.CreateOptions{})
			require.NoError(t, err)
			waitFor(t, func() bool { return phase().Phase == corev1.PodSucceeded })
			pvc, err := pvcs.Get(t.Context(), "c", metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, "live", pvc.Annotations[guest.KeyContent])
			require.Equal(t, "19", pvc.Annotations[guest.KeyContentSize])

			require.NoError(t, pvcs.Delete(t.Context(), "c", metav1.DeleteOptions{}))
			pvc, err = pvcs.Get(t.Context(), "c", metav1.GetOptions{})
			require.NoError(t, err, "the pod still uses the PVC")
			require.NotNil(t, pvc.DeletionTimestamp)
			require.NoError(t, pods.Delete(t.Context(), "writer", metav1.DeleteOptions{}))
			waitFor(t, func() bool {
				_, err := pvcs.Get(t.Context(), "c", metav1.GetOptions{})
				return apierrors.IsNotFound(err)
			})
		})
	}
}

func TestFailingContainerIsRestarted(t *testing.T) {
	c := startCluster(t, sim.Options{Delays: noDelays(), Program: writeImage})
	createNamespace(t, c, "cp1")
	pods := c.kube.CoreV1().Pods("cp1")
	_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), newPVC("standard", "70Mi"), metav1.CreateOptions{})
	require.NoError(t, err)
	fromSecret := func(p *corev1.Pod) {
		p.Spec.Containers[0].Env[0] = corev1.EnvVar{Name: "CONTENT", ValueFrom: &corev1.EnvVarSource{
			SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: "s"}, Key: "content"}}}
	}
	_, err = pods.Create(t.Context(), newWriterPod(fromSecret), metav1.CreateOptions{})
	require.NoError(t, err)
	container := func() corev1.ContainerStatus {
		pod, err := pods.Get(t.Context(), "writer", metav1.GetOptions{})
		require.NoError(t, err)
		return append(pod.Status.ContainerStatuses, corev1.ContainerStatus{})[0]
	}
	waitFor(t, func() bool {
		w := container().State.Waiting
		return w != nil && w.Reason == "CreateContainerConfigError"
	})
	secrets := c.kube.CoreV1().Secrets("cp1")
	secret, err := secrets.Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "s"}, Data: map[string][]byte{"content": make([]byte, 1<<20)}}, metav1.CreateOptions{})
	require.NoError(t, err)
	waitFor(t, func() bool { return container().RestartCount > 1 })
	last := container().LastTerminationState.Terminated
	require.EqualValues(t, 1, last.ExitCode)
	require.Equal(t, "no space left on device", last.Message)
	secret.Data["content"] = []byte("x")
	_, err = secrets.Update(t.Context(), secret, metav1.UpdateOptions{})
	require.NoError(t, err)
	waitFor(t, func() bool { e := container().State.Terminated; return e != nil && e.ExitCode == 0 })
}

func TestUserPodStaysPendingWithoutProgram(t *testing.T) {
	c := startCluster(t, sim.Options{Delays: noDelays()})
	createNamespace(t, c, "cp1")
	_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), newPVC("standard", "1Mi"), metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = c.kube.CoreV1().Pods("cp1").Create(t.Context(), newWriterPod(), metav1.CreateOptions{})
	require.NoError(t, err)
	waitFor(t, func() bool {
		pvc, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "c", metav1.GetOptions{})
		return err == nil && pvc.Status.Phase == corev1.ClaimBound
	})
	pod, err := c.kube.CoreV1().Pods("cp1").Get(t.Context(), "writer", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, corev1.PodPending, pod.Status.Phase)
}

// Failed and Succeeded are terminal pod phases, even if the container later exits successfully.
func TestFailedPodStaysFailed(t *testing.T) {
	running, proceed := make(chan struct{}), make(chan struct{})
	c := startCluster(t, sim.Options{Delays: noDelays(), Program: func(context.Context, sim.Container) (int, string) {
		close(running)
		<-proceed
		return 0, ""
	}})
	createNamespace(t, c, "cp1")
	pods := c.kube.CoreV1().Pods("cp1")
	_, err := pods.Create(t.Context(), newWriterPod(func(p *corev1.Pod) { p.Spec.Volumes = nil }), metav1.CreateOptions{})
	require.NoError(t, err)
	<-running
	_, err = pods.Patch(t.Context(), "writer", types.MergePatchType, []byte(`{"status":{"phase":"Failed"}}`), metav1.PatchOptions{}, "status")
	close(proceed)
	require.NoError(t, err)
	require.Never(t, func() bool {
		pod, err := pods.Get(t.Context(), "writer", metav1.GetOptions{})
		return err == nil && pod.Status.Phase != corev1.PodFailed
	}, 200*time.Millisecond, 10*time.Millisecond)
}
