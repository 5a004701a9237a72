package vmpolicy_test

import (
	"bytes"
	"encoding/json"
	"os"
	"strconv"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// fixture loads testdata files. An object with an @ is repeated with 0, 1 and 2 substituted.
func fixture(t testing.TB, files ...string) *vmpolicy.Inventory {
	t.Helper()
	inventory := &vmpolicy.Inventory{}
	for _, file := range files {
		text, err := os.ReadFile("testdata/" + file)
		require.NoError(t, err)
		for document := range bytes.SplitSeq(text, []byte("\n---\n")) {
			copies := 1
			if bytes.ContainsRune(document, '@') {
				copies = 3
			}
			for i := range copies {
				add(t, inventory, bytes.ReplaceAll(document, []byte("@"), []byte(strconv.Itoa(i))))
			}
		}
	}
	return inventory
}

func add(t testing.TB, inventory *vmpolicy.Inventory, document []byte) {
	t.Helper()
	var kind metav1.TypeMeta
	require.NoError(t, yaml.Unmarshal(document, &kind))
	switch kind.Kind {
	case "VirtualMachine":
		inventory.VMs = append(inventory.VMs, read[kubevirtv1.VirtualMachine](t, document))
	case "PodDisruptionBudget":
		inventory.PDBs = append(inventory.PDBs, read[policyv1.PodDisruptionBudget](t, document))
	case "PersistentVolumeClaim":
		inventory.Claims = append(inventory.Claims, read[corev1.PersistentVolumeClaim](t, document))
	case "PersistentVolume":
		inventory.Volumes = append(inventory.Volumes, read[corev1.PersistentVolume](t, document))
	case "Node":
		inventory.Nodes = append(inventory.Nodes, read[corev1.Node](t, document))
	case "KubeVirt":
		inventory.KubeVirts = append(inventory.KubeVirts, read[kubevirtv1.KubeVirt](t, document))
	default:
		require.Fail(t, "no such kind", kind.Kind)
	}
}

func read[T any](t testing.TB, document []byte) (object T) {
	t.Helper()
	require.NoError(t, yaml.UnmarshalStrict(document, &object))
	return object
}

// compliantInventory returns a control plane with no findings, each member running on its own node.
func compliantInventory(t testing.TB) *vmpolicy.Inventory {
	t.Helper()
	inventory := fixture(t, "correct.yaml", "cluster.yaml")
	for i := range inventory.VMs {
		inventory.VMIs = append(inventory.VMIs, newVMI(t, &inventory.VMs[i], "host-"+strconv.Itoa(i)))
	}
	return inventory
}

func newVMI(t testing.TB, vm *kubevirtv1.VirtualMachine, node string) kubevirtv1.VirtualMachineInstance {
	t.Helper()
	var vmi kubevirtv1.VirtualMachineInstance
	text, err := json.Marshal(vm.Spec.Template)
	require.NoError(t, err)
	require.NoError(t, json.Unmarshal(text, &vmi))
	vmi.Name, vmi.Namespace, vmi.UID = vm.Name, vm.Namespace, types.UID(vm.Name)
	vmi.Labels[kubevirtv1.NodeNameLabel] = node
	vmi.Status = kubevirtv1.VirtualMachineInstanceStatus{Phase: kubevirtv1.Running, NodeName: node}
	return vmi
}
