package e2e

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// test/docs compares the output of these steps, and test/clients runs the agent.
func TestLabGuidesReturnAVMThatIsPreparedForFencingAfterADrain(t *testing.T) {
	o := newOperatorDesk(t)
	o.run(t, "kubectl label vm vm-1 -n cp1 redfish-enabled=true")
	o.applyValues(t, examplevalues.Read(t).On(t, "address", "server-only"))
	_, setUp, _ := splitAtSection(t, "../guides/power-and-fence.md", "Set up a fence agent")
	preparation, _, found := strings.Cut(setUp, "Try the agent\n")
	require.True(t, found)

	for _, strategy := range []string{"Halted", "Always", "RerunOnFailure"} {
		kubectl(t, "patch", "vm/vm-1", "-n", guideNamespace, "--type=merge", "-p", "spec: {runStrategy: "+strategy+"}")
		o.asAdmin(t, "vm-1")
		o.run(t, strings.Join(codeBlocks(preparation, "sh"), ""))
		o.run(t, "kubectl wait vm/vm-1 -n cp1 --for=condition=Ready --timeout=2m")
		requireReturnAfterDrain(t, "vm-1")
	}
}

func TestLabGuidesDrainOneVMOfAPairAtATime(t *testing.T) {
	o := newOperatorDesk(t)
	page := readGuide(t, "two-node.md")
	o.write(t, "fields.yaml", codeBlocks(page, "yaml")[0])
	o.run(t, `kubectl get vm vm-1 -n cp1 -o json | sed s/vm-1/vm-2/g | jq '.metadata = {name: "vm-2"}' | kubectl create -n cp1 -f -
		kubectl patch vm vm-1 vm-2 -n cp1 --type=merge --patch-file fields.yaml
		kubectl patch vm vm-1 vm-2 -n cp1 --type=merge -p 'spec: {runStrategy: Always}'
		kubectl wait vm/vm-1 vm/vm-2 -n cp1 --for=condition=Ready --timeout=2m`)
	o.run(t, strings.Join(codeBlocks(page, "sh"), ""))
	require.NotEqual(t, nodeOfVM(t, "vm-1"), nodeOfVM(t, "vm-2"))

	kubectl(t, "annotate", "vmi/vm-1", "-n", guideNamespace, guest.KeyReady+"=false")
	o.run(t, "kubectl wait pdb --all -n cp1 --for=jsonpath='{.status.currentHealthy}'=1 --timeout=2m")
	node := nodeOfVM(t, "vm-2")
	refusal := o.run(t, "! kubectl "+strings.Join(drainArguments(node, "3s"), " "))
	kubectl(t, "uncordon", node)
	require.Contains(t, refusal, "disruption budget")

	kubectl(t, "annotate", "vmi/vm-1", "-n", guideNamespace, guest.KeyReady+"-")
	requireReturnAfterDrain(t, "vm-2")
}

func nodeOfVM(t *testing.T, name string) string {
	t.Helper()
	return kubectl(t, "get", "vmi", name, "-n", guideNamespace, "--ignore-not-found", "-o", "jsonpath={.status.nodeName}")
}

// drainArguments spare the server's pod, whose token would end with it.
func drainArguments(node, timeout string) []string {
	return []string{"drain", node, "--pod-selector=kubevirt.io=virt-launcher", "--delete-emptydir-data", "--timeout=" + timeout}
}

func requireReturnAfterDrain(t *testing.T, name string) {
	t.Helper()
	drained := nodeOfVM(t, name)
	defer kubectl(t, "uncordon", drained)
	kubectl(t, drainArguments(drained, harness.Timeout.String())...)
	harness.Eventually(t, func() bool {
		state := kubectl(t, "get", "vmi", name, "-n", guideNamespace, "--ignore-not-found", "-o", "jsonpath={.status.phase} {.status.nodeName}")
		return strings.HasPrefix(state, "Running ") && state != "Running "+drained
	}, name+" runs on another node")
}
