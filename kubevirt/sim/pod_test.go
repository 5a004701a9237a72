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

// filler is a pod that writes to the claim c.
func filler(edits ...func(*corev1.Pod)) *corev1.Pod {
	pod := &corev1.Pod{ObjectMeta: metav1.ObjectMeta{Name: "filler"}, Spec: corev1.PodSpec{
		Containers: []corev1.Container{{Name: "one", Image: "any", Args: []string{"fill"}, VolumeMounts: []corev1.VolumeMount{{Name: "data", MountPath: "/data"}},
			Env: []corev1.EnvVar{{Name: "WHAT", Value: "GUEST-CONTENT live\n"}}}},
		Volumes: []corev1.Volume{{Name: "data", VolumeSource: corev1.VolumeSource{PersistentVolumeClaim: &corev1.PersistentVolumeClaimVolumeSource{ClaimName: "c"}}}},
	}}
	for _, edit := range edits {
		edit(pod)
	}
	return pod
}

func claimOf(class, size string) *corev1.PersistentVolumeClaim {
	return &corev1.PersistentVolumeClaim{ObjectMeta: metav1.ObjectMeta{Name: "c"}, Spec: corev1.PersistentVolumeClaimSpec{
		StorageClassName: &class, AccessModes: []corev1.PersistentVolumeAccessMode{corev1.ReadWriteOnce},
		Resources: corev1.VolumeResourceRequirements{Requests: corev1.ResourceList{corev1.ResourceStorage: *quantity(size)}},
	}}
}

// fill writes what the environment says.
func fill(_ context.Context, c sim.Container) (int, string) {
	file, err := c.Open("/data/disk.img")
	if err == nil {
		_, err = io.WriteString(file, c.Env["WHAT"])
	}
	if err != nil {
		return 1, err.Error()
	}
	return 0, ""
}

func TestAPodOfAUserRunsItsProgram(t *testing.T) {
	for _, class := range []string{"standard", "local"} {
		t.Run(class, func(t *testing.T) {
			c := start(t, sim.Options{Delays: immediate(), Program: fill})
			createNamespace(t, c, "cp1")
			pods, claims := c.kube.CoreV1().Pods("cp1"), c.kube.CoreV1().PersistentVolumeClaims("cp1")
			_, err := pods.Create(t.Context(), filler(), metav1.CreateOptions{})
			require.NoError(t, err)
			phase := func() corev1.PodStatus {
				pod, err := pods.Get(t.Context(), "filler", metav1.GetOptions{})
				require.NoError(t, err)
				return pod.Status
			}
			until(t, func() bool {
				s := phase()
				return len(s.Conditions) == 1 && s.Conditions[0].Message == `persistentvolumeclaim "c" not found`
			})
			_, err = claims.Create(t.Context(), claimOf(class, "1Gi"), metav1.CreateOptions{})
			require.NoError(t, err)
			until(t, func() bool { return phase().Phase == corev1.PodSucceeded })
			claim, err := claims.Get(t.Context(), "c", metav1.GetOptions{})
			require.NoError(t, err)
			require.Equal(t, "live", claim.Annotations[guest.KeyContent])
			require.Equal(t, "19", claim.Annotations[guest.KeyContentSize])

			require.NoError(t, claims.Delete(t.Context(), "c", metav1.DeleteOptions{}))
			claim, err = claims.Get(t.Context(), "c", metav1.GetOptions{})
			require.NoError(t, err, "the pod has it")
			require.NotNil(t, claim.DeletionTimestamp)
			require.NoError(t, pods.Delete(t.Context(), "filler", metav1.DeleteOptions{}))
			until(t, func() bool {
				_, err := claims.Get(t.Context(), "c", metav1.GetOptions{})
				return apierrors.IsNotFound(err)
			})
		})
	}
}

func TestAPodThatFailsIsRestarted(t *testing.T) {
	c := start(t, sim.Options{Delays: immediate(), Program: fill})
	createNamespace(t, c, "cp1")
	pods := c.kube.CoreV1().Pods("cp1")
	_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), claimOf("standard", "70Mi"), metav1.CreateOptions{})
	require.NoError(t, err)
	fromSecret := func(p *corev1.Pod) {
		p.Spec.Containers[0].Env[0] = corev1.EnvVar{Name: "WHAT", ValueFrom: &corev1.EnvVarSource{
			SecretKeyRef: &corev1.SecretKeySelector{LocalObjectReference: corev1.LocalObjectReference{Name: "s"}, Key: "what"}}}
	}
	_, err = pods.Create(t.Context(), filler(fromSecret), metav1.CreateOptions{})
	require.NoError(t, err)
	container := func() corev1.ContainerStatus {
		pod, err := pods.Get(t.Context(), "filler", metav1.GetOptions{})
		require.NoError(t, err)
		return append(pod.Status.ContainerStatuses, corev1.ContainerStatus{})[0]
	}
	until(t, func() bool {
		w := container().State.Waiting
		return w != nil && w.Reason == "CreateContainerConfigError"
	})
	secrets := c.kube.CoreV1().Secrets("cp1")
	secret, err := secrets.Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "s"}, Data: map[string][]byte{"what": make([]byte, 1<<20)}}, metav1.CreateOptions{})
	require.NoError(t, err)
	until(t, func() bool { return container().RestartCount > 1 })
	last := container().LastTerminationState.Terminated
	require.EqualValues(t, 1, last.ExitCode)
	require.Equal(t, "no space left on device", last.Message)
	secret.Data["what"] = []byte("x")
	_, err = secrets.Update(t.Context(), secret, metav1.UpdateOptions{})
	require.NoError(t, err)
	until(t, func() bool { e := container().State.Terminated; return e != nil && e.ExitCode == 0 })
}

func TestPodsOfUsersWaitWithoutAProgram(t *testing.T) {
	c := start(t, sim.Options{Delays: immediate()})
	createNamespace(t, c, "cp1")
	_, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Create(t.Context(), claimOf("standard", "1Mi"), metav1.CreateOptions{})
	require.NoError(t, err)
	_, err = c.kube.CoreV1().Pods("cp1").Create(t.Context(), filler(), metav1.CreateOptions{})
	require.NoError(t, err)
	until(t, func() bool {
		claim, err := c.kube.CoreV1().PersistentVolumeClaims("cp1").Get(t.Context(), "c", metav1.GetOptions{})
		return err == nil && claim.Status.Phase == corev1.ClaimBound
	})
	pod, err := c.kube.CoreV1().Pods("cp1").Get(t.Context(), "filler", metav1.GetOptions{})
	require.NoError(t, err)
	require.Equal(t, corev1.PodPending, pod.Status.Phase)
}

// A pod never leaves the phases Failed and Succeeded (Kubernetes, "Pod Lifecycle"), whatever its container goes on to do.
func TestAPodThatHasFailedStaysSo(t *testing.T) {
	running, goOn := make(chan struct{}), make(chan struct{})
	c := start(t, sim.Options{Delays: immediate(), Program: func(context.Context, sim.Container) (int, string) {
		close(running)
		<-goOn
		return 0, ""
	}})
	createNamespace(t, c, "cp1")
	pods := c.kube.CoreV1().Pods("cp1")
	_, err := pods.Create(t.Context(), filler(func(p *corev1.Pod) { p.Spec.Volumes = nil }), metav1.CreateOptions{})
	require.NoError(t, err)
	<-running
	_, err = pods.Patch(t.Context(), "filler", types.MergePatchType, []byte(`{"status":{"phase":"Failed"}}`), metav1.PatchOptions{}, "status")
	close(goOn)
	require.NoError(t, err)
	require.Never(t, func() bool {
		pod, err := pods.Get(t.Context(), "filler", metav1.GetOptions{})
		return err == nil && pod.Status.Phase != corev1.PodFailed
	}, 200*time.Millisecond, 10*time.Millisecond)
}
