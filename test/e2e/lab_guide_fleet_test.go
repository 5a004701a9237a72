package e2e

import (
	"context"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/guest"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

// The lab's tainted spare node is the one that the reader adds. The retired node comes back as a new one, so that the
// members of the lost node have somewhere to go.
func TestLabGuidesAddRetireAndLoseANode(t *testing.T) {
	o := newFleet(t)
	o.keepPodsOnSpareNode(t)
	restoreNodes := saveNodes(t)
	t.Cleanup(func() {
		restoreNodes()
		kubectl(t, "taint", "node", harness.SpareNode, harness.SpareTaint+":NoSchedule", "--overwrite")
		kubectl(t, "delete", "priorityclass", "preempting-control-plane", "--ignore-not-found")
	})
	o.follow(t, tutorial.Guide{Path: "guides/hosting-nodes.md", Before: map[string]func(){
		"custom-columns": func() { o.awaitReason(t, "FailoverReady", "NoSpareNode") },
		"condition=FailoverReady": func() {
			kubectl(t, "taint", "node", harness.SpareNode, harness.SpareTaint+"-")
		},
		"--pod-selector": func() { require.Empty(t, instancesOn(t, harness.SpareNode), "no member moves by itself") },
		"check-drain": func() {
			require.Regexp(t, `^dev-\d$`, instancesOn(t, harness.SpareNode))
			require.Regexp(t, `^prod-\d$`, instancesOn(t, "node-3"))
			o.awaitReason(t, "FailoverReady", "RoomAvailable")
			require.NotContains(t, o.run(t, "kubevirt-redfish check-drain node-1 >&2"), "would stay down")
		},
		"delete node node-1": func() { o.awaitHealthyWithout(t, "node-1") },
		"delete node node-2": func() {
			o.awaitReason(t, "FailoverReady", "NoSpareNode")
			restoreNodes()
			kubectl(t, "annotate", "node", "node-2", guest.KeyNodeDown+"=true")
			o.run(t, `kubectl wait vcp --all -A --for=jsonpath='{.status.members[?(@.host=="node-2")].phase}'=Lost --timeout=5m`)
			o.run(t, strings.ReplaceAll(scriptOf(t, "guides/recover-member.md", "out-of-service="), "node-1", "node-2"))
			o.awaitHealthyWithout(t, "node-2")
		},
	}})

	o.retry(t, `test "$(kubectl get pods -n cp1 -l vcp-cluster=prod -o jsonpath='{..preemptionPolicy}')" = "$(echo PreemptLowerPriority{,,})"`)
	require.Equal(t,
		kubectl(t, "get", "priorityclass", "kubevirt-redfish-control-plane", "-o", "jsonpath={.value}"),
		kubectl(t, "get", "priorityclass", "preempting-control-plane", "-o", "jsonpath={.value}"))
	o.run(t, `(! kubectl run a -n cp2 --image=a --dry-run=server --overrides='{"spec": {"priorityClassName": "preempting-control-plane"}}') 2>&1 |
		grep 'exceeded quota: no-preemption'`)
}

func TestLabGuidesRemoveACluster(t *testing.T) {
	o := newFleet(t)
	t.Cleanup(func() {
		kubectl(t, "delete", "-f", "../../"+teamManifest, "--ignore-not-found")
		kubectl(t, "delete", "clusterrolebinding", "kubevirt-redfish-team-b", "--ignore-not-found")
	})
	o.run(t, `kubectl apply -f `+teamManifest+`
		sed 's/team-a/team-b/; s/cp1/cp2/' `+teamManifest+` | kubectl apply -f -
		kubectl patch vcp dev -n cp2 --type=merge -p 'spec: {deletionProtection: true}'
		kubectl get vm vm-1 -n cp1 -o json | sed 's/vm-1/worker-0/g; s/cp1/cp2/g' |
			jq '.metadata = {name: "worker-0", labels: {role: "worker", "redfish-enabled": "true"}} | .spec.runStrategy = "Always"' | kubectl create -n cp2 -f -
		kubectl wait vm/worker-0 -n cp2 --for=condition=Ready --timeout=5m`)
	o.retry(t, "! kubectl delete namespace cp2 --dry-run=server")
	member := secretLogin(t, "cp2", "dev-0-bmc")
	o.awaitStatus(t, member, "200")
	disks := []string{"get", "pvc", "-n", "cp2", "-o", "name"}
	disksBefore := kubectl(t, disks...)
	others := []string{"get", "vmi", "-n", guideNamespace, "-o", "jsonpath={.items[*].metadata.uid}"}
	othersBefore := kubectl(t, others...)

	o.follow(t, tutorial.Guide{Path: "guides/remove-cluster.md", Before: map[string]func(){
		"delete vcp": func() { o.run(t, "kubectl wait vmi --all -n cp2 --for=delete --timeout=2m") },
		"--create-namespace": func() {
			o.awaitStatus(t, member, "401")
			o.setValues(t, o.values(t).Replace(t, "[cp1, cp2]", "[cp1]"))
		},
		"delete namespace": func() {
			require.Equal(t, disksBefore, kubectl(t, disks...), "no earlier step destroys data")
			require.Equal(t, "worker-0", kubectl(t, "get", "vm", "-n", "cp2", "-o", "jsonpath={.items[*].metadata.name}"))
		},
		"get pv ": func() { o.retry(t, "! kubectl get pv -o yaml | grep 'namespace: cp2'") },
	}})

	require.Equal(t, othersBefore, kubectl(t, others...), "the other cluster keeps running")
	o.run(t, `kubectl auth can-i list nodes --as alice --as-group team-a
		! kubectl auth can-i list nodes --as bob --as-group team-b`)
	require.Empty(t, installationProblems(t))
	o.checkRemovalProblems(t)
}

// checkRemovalProblems makes the mistakes that the guide's last section describes, and follows its advice.
func (o *operatorDesk) checkRemovalProblems(t *testing.T) {
	t.Helper()
	page := readGuide(t, "../guides/remove-cluster.md")
	without := o.values(t)
	with := without.Replace(t, "managedNamespaces: [cp1]", "managedNamespaces: [cp1, cp2]")
	o.stop(t)
	for message, values := range map[string]examplevalues.File{
		`namespaces "cp2" not found`: with,
		`unknown chassis "cp2"`:      without.On(t, "users").Replace(t, "chassis: [cp1]", "chassis: [cp2]"),
	} {
		o.setValues(t, values)
		require.Contains(t, o.run(t, "! "+installCommand.FindString(page)), message)
		require.Contains(t, page, message)
	}

	kubectl(t, "create", "namespace", "cp2")
	o.applyValues(t, with)
	o.createPlane(t, "cp2", "dev")
	o.applyValues(t, without)
	o.run(t, "! kubectl delete namespace cp2 --timeout=20s")
	o.run(t, regexp.MustCompile("`(kubectl patch vcp .*?)`").FindStringSubmatch(page)[1])
	o.run(t, "kubectl wait namespace/cp2 --for=delete --timeout=5m")
}

// newFleet returns an installation with the healthy control planes cp1/prod and cp2/dev.
func newFleet(t *testing.T) *operatorDesk {
	t.Helper()
	o := newOperatorDesk(t)
	kubectl(t, "create", "namespace", "cp2")
	t.Cleanup(func() { // the controller has stopped
		if kubectl(t, "get", "vcp/dev", "-n", "cp2", "--ignore-not-found") != "" {
			kubectl(t, "patch", "vcp/dev", "-n", "cp2", "--type=merge", "-p", "metadata: {finalizers: null}\nspec: {deletionProtection: false}")
		}
		kubectl(t, "delete", "namespace", "cp2", "--ignore-not-found")
	})
	o.applyValues(t, examplevalues.Read(t).On(t, "address").Replace(t, "managedNamespaces: [cp1]", "managedNamespaces: [cp1, cp2]"))
	o.createPlane(t, "cp2", "dev")
	o.createPlane(t, guideNamespace, "prod")
	o.saveCertificate(t)
	return o
}

func (o *operatorDesk) createPlane(t *testing.T, namespace, name string) {
	t.Helper()
	o.run(t, "sed 's/name: demo/name: "+name+"/' manifests/examples/lab.yaml | kubectl create -n "+namespace+" -f -")
	o.run(t, "kubectl wait vcp/"+name+" -n "+namespace+" --for=jsonpath='{.status.healthyMembers}'=3 --timeout=5m")
}

// keepPodsOnSpareNode keeps drains away from the server and the controller, whose tokens would end with their pods.
func (o *operatorDesk) keepPodsOnSpareNode(t *testing.T) {
	t.Helper()
	o.stop(t)
	for _, deployment := range []string{"kubevirt-redfish", "kubevirt-redfish-controller"} {
		kubectl(t, "patch", "deployment", deployment, "-n", markers.Product, "-p", "spec: {template: {spec: {nodeName: "+harness.SpareNode+"}}}")
	}
	o.start(t)
}

// saveNodes returns a function that registers deleted nodes again, as their kubelets would, and repairs the others.
func saveNodes(t *testing.T) (restore func()) {
	t.Helper()
	nodes, err := lab.kube.CoreV1().Nodes().List(t.Context(), metav1.ListOptions{})
	require.NoError(t, err)
	return func() {
		for _, node := range nodes.Items {
			node.ResourceVersion = ""
			_, err := lab.kube.CoreV1().Nodes().Create(context.WithoutCancel(t.Context()), &node, metav1.CreateOptions{})
			require.NoError(t, client.IgnoreAlreadyExists(err))
			kubectl(t, "patch", "node", node.Name, "--type=merge", "-p",
				"metadata: {annotations: {"+guest.KeyNodeDown+": null}}\nspec: {unschedulable: null, taints: null}")
		}
	}
}

// instancesOn returns the names of the VMIs on a node, separated by spaces.
func instancesOn(t *testing.T, node string) string {
	t.Helper()
	return kubectl(t, "get", "vmi", "-A", "-o", `jsonpath={.items[?(@.status.nodeName=="`+node+`")].metadata.name}`)
}

// awaitReason waits until a condition of every control plane has a reason.
func (o *operatorDesk) awaitReason(t *testing.T, condition, reason string) {
	t.Helper()
	o.run(t, `kubectl wait vcp --all -A --for=jsonpath='{.status.conditions[?(@.type=="`+condition+`")].reason}'=`+reason+" --timeout=5m")
}

// awaitHealthyWithout waits until the six members of the fleet are healthy on other nodes than this one.
func (o *operatorDesk) awaitHealthyWithout(t *testing.T, node string) {
	t.Helper()
	o.retry(t, `kubectl get vcp -A -o json | jq -e '[.items[].status.members[] | select(.phase == "Healthy" and .host != "`+node+`")] | length == 6'`)
}

// scriptOf returns the commands of the first step that contains part, on a page under docs.
func scriptOf(t *testing.T, page, part string) string {
	t.Helper()
	steps := tutorial.Read(t, "../../docs/"+page)
	i := slices.IndexFunc(steps, func(step tutorial.Step) bool { return strings.Contains(step.Script, part) })
	require.GreaterOrEqual(t, i, 0, "%s has no command with %q", page, part)
	return steps[i].Script
}
