package kubevirt

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/model"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/modeltest"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

func TestBareNameDoesNotPassToAnotherVMWhenItsOwnIsDeleted(t *testing.T) {
	t.Parallel()
	const annotation = "kubevirt-redfish.io/namesakes"
	s := startCluster(t)
	legacy := func(o *Options) {
		o.Convention = Legacy
		o.Exposure = auth.NewExposure([]auth.Chassis{{Name: "cp1", Namespace: "cp1"}, {Name: "red", Namespace: "red"}, {Name: "blue", Namespace: "blue"}})
	}
	b, stop := s.startReplicaWith(t, MediaOptions{}, legacy)
	b.createObject(t, "/api/v1/namespaces", `{"apiVersion":"v1","kind":"Namespace","metadata":{"name":"red"}}`)
	b.createObject(t, kubeapi.VMPath("red"), strings.Replace(blankVM, `"name":"new"`, `"name":"node-1"`, 1))
	var recorded string
	poll.Until(t, func() bool {
		vm, err := s.vmClient("red").Get(t.Context(), "node-1", metav1.GetOptions{})
		require.NoError(t, err)
		recorded = vm.Annotations[annotation]
		return recorded != ""
	}, poll.Timeout, 5*time.Millisecond)
	require.NotContains(t, recorded, "cp1", "the VM's owner can read it")
	namespaceFor := func(chassis ...auth.ChassisName) string {
		m, err := b.Machine(modeltest.Principal(chassis...), "node-1")
		if err != nil {
			return err.Error()
		}
		return m.Describe().KubeVirt.Namespace
	}
	require.Equal(t, "cp1", namespaceFor("cp1", "red"))
	require.Equal(t, "red", namespaceFor("red", "blue"), "a VM that the caller cannot see changes nothing")

	stop()
	require.NoError(t, s.vmClient("cp1").Delete(t.Context(), "node-1", metav1.DeleteOptions{}))
	b, _ = s.startReplicaWith(t, MediaOptions{}, legacy)
	poll.Until(t, func() bool { return !b.store.Get(model.Key{Namespace: "cp1", Name: "node-1"}).HasVM() }, poll.Timeout, 5*time.Millisecond)
	require.Contains(t, namespaceFor("cp1", "red"), "use the ID red.node-1")
	require.Equal(t, "red", namespaceFor("red"))
	listed := func() []redfish.SystemID {
		listing, err := b.Machines(modeltest.Principal("cp1", "red"))
		require.NoError(t, err)
		return listing.IDs
	}
	require.Contains(t, listed(), redfish.SystemID("red.node-1"))
	var candidates []string
	for _, ref := range b.store.Candidates("node-1") {
		candidates = append(candidates, ref.Namespace)
	}
	require.ElementsMatch(t, []string{"red", "cp1", "blue"}, candidates, "a Kubernetes user's access is reviewed in each")

	_, err := s.vmClient("red").Patch(t.Context(), "node-1", types.MergePatchType, []byte(`{"metadata":{"annotations":{"`+annotation+`":null}}}`), metav1.PatchOptions{})
	require.NoError(t, err)
	poll.Until(t, func() bool { return namespaceFor("cp1", "red") == "red" }, poll.Timeout, 5*time.Millisecond)
	require.Contains(t, listed(), redfish.SystemID("node-1"))
}

func TestUserOfSeveralNamespacesHasNoBareNamesWithEnhancedIDs(t *testing.T) {
	t.Parallel()
	b, _ := startCluster(t).startReplicaWith(t, MediaOptions{}, func(o *Options) {
		o.Exposure = auth.NewExposure([]auth.Chassis{{Name: "a", Namespace: "cp1"}, {Name: "b", Namespace: "cp1"}, {Name: "empty", Namespace: "red"}})
	})
	_, err := b.Machine(modeltest.Principal("a", "b"), "node-0")
	require.NoError(t, err)
	for _, chassis := range [][]auth.ChassisName{{"a", "empty"}, {auth.AllChassis}} {
		_, err = b.Machine(modeltest.Principal(chassis...), "node-0")
		require.ErrorIs(t, err, redfish.ErrNotFound, chassis)
	}
}
