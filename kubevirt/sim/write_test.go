package sim_test

import (
	"errors"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/client-go/kubernetes"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
)

func statusOf(err error) metav1.Status {
	var s apierrors.APIStatus
	if errors.As(err, &s) {
		return s.Status()
	}
	return metav1.Status{}
}

func TestBuiltInKindsTakeProtobufAndStrategicPatches(t *testing.T) {
	c := startCluster(t, sim.Options{})
	cfg := c.RESTConfig()
	cfg.ContentType = runtime.ContentTypeProtobuf
	cfg.AcceptContentTypes = runtime.ContentTypeProtobuf + ",application/json"
	kube, err := kubernetes.NewForConfig(cfg)
	require.NoError(t, err)
	_, err = kube.CoreV1().Secrets("default").Create(t.Context(), &corev1.Secret{ObjectMeta: metav1.ObjectMeta{Name: "s"}, Data: map[string][]byte{"a": []byte("1")}}, metav1.CreateOptions{})
	require.NoError(t, err)
	s, err := kube.CoreV1().Secrets("default").Patch(t.Context(), "s", types.StrategicMergePatchType, []byte(`{"data":{"b":"Mg=="}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	require.Equal(t, map[string][]byte{"a": []byte("1"), "b": []byte("2")}, s.Data)
}

func TestServerSideApplyIsNotSupported(t *testing.T) {
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet()})
	options := metav1.PatchOptions{Force: new(true), FieldManager: "test"}
	_, err := c.virt.KubevirtV1().VirtualMachines("cp1").Patch(t.Context(), "node-1", types.ApplyYAMLPatchType, []byte(`{}`), options)
	require.True(t, apierrors.IsUnsupportedMediaType(err), err)
	require.EqualError(t, err, "the body of the request was in an unknown format - accepted media types include: application/json-patch+json, application/merge-patch+json")
}

// KubeVirt ignores such a change unless one of its own service accounts makes it.
func TestAnyUserCanChangeTheStatusOfAVMI(t *testing.T) {
	c := startCluster(t, sim.Options{Fleet: sim.DefaultFleet()})
	patch := []byte(`{"status":{"fsFreezeStatus":"frozen"}}`)
	_, err := c.virt.KubevirtV1().VirtualMachineInstances("cp1").Patch(t.Context(), "node-0", types.MergePatchType, patch, metav1.PatchOptions{})
	require.NoError(t, err)
	p := &vmFixture{cluster: c, name: "node-0"}
	require.Equal(t, "frozen", p.vmi(t).Status.FSFreezeStatus)
}
