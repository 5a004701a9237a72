package real

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
)

// labWorker fits a VM of the example pool to the lab, which has no Multus and no node labeller.
var labWorker = strings.NewReplacer(
	"storage: 120Gi}}", "storage: 256Mi}}\n          storageClassName: "+blockClass,
	"guest: 16Gi", "guest: 512Mi", "cores: 4", "model: qemu64",
	"firmware:", "firmware:\n          serial: stay",
	"bridge: {}", "masquerade: {}", "multus: {networkName: machines}", "pod: {}",
)

// A spare has an ISO and persistent EFI variables, and either could tie it to its node.
func TestDrainMigratesASpareOfTheExamplePool(t *testing.T) {
	c := newCluster(t, gatesOff)
	first, _, _ := strings.Cut(fixture.WorkerPool(), "\n---\n")
	create(t, c.namespace, labWorker.Replace(first))
	v := &vm{t, c, c.namespace, "worker-0"}
	t.Cleanup(func() { v.reset("ForceOff") })
	kubectl(t, "-n", v.namespace, "wait", "vm/"+v.name, "--for=jsonpath={.status.printableStatus}=Stopped", "--timeout", timeout.String())
	v.bootOnce(object{"Image": c.httpISO})
	v.awaitAgent("installer")
	before := v.vmi()

	t.Cleanup(func() { kubectl(t, "uncordon", before.Status.NodeName) })
	kubectl(t, "drain", before.Status.NodeName, "--pod-selector=role=worker", "--delete-emptydir-data", "--timeout", timeout.String())
	after := v.vmi()
	require.Equal(t, before.UID, after.UID)
	require.NotEqual(t, before.Status.NodeName, after.Status.NodeName)
	require.Equal(t, bmcState{power: "On", override: "Disabled None", image: c.httpISO, inserted: true}, v.bmcState())
}

// The lab's volumes are in memory, so they are fast.
func TestPreflightMeasuresAManagementClusterWithRealWriters(t *testing.T) {
	skipWithoutLab(t)
	namespace := newNamespace(t)
	out := shell.Run(t, "kubevirt-redfish", "preflight", "-n", namespace,
		"--etcd-storage-class=lab-rwo", "--etcd-members=2", "--latency-image=kubevirt-redfish", "--strict")
	t.Log(out)
	require.Len(t, regexp.MustCompile(`(?m)^Passed +storage-latency: .* writes: fast enough`).FindAllString(out, -1), 2)
	await(t, "the removal of the Jobs", func() string { return kubectl(t, "get", "jobs,pods,pvc", "-n", namespace, "-o", "name") }, func(names string) bool { return names == "" })
}
