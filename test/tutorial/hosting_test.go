package tutorial

import (
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// labISO is served by the tutorial's web server. It stands in for local files, because the lab takes no uploads.
const labISO = "http://127.0.0.1:8000/agent.iso"

var prodMembers = []string{"prod-0", "prod-1", "prod-2"}

// hosting is a lab with the server and the controller, as one test sees it.
type hosting struct {
	t     *testing.T
	shell Shell
}

// startHosting starts the product as the tutorial does, and returns a shell in a directory that guides may write to.
func startHosting(t *testing.T) Shell {
	h := hosting{t, newLabShell(t)}
	dir := t.TempDir()
	h.run(`export WORK=%q; export PATH="$WORK:$PATH"
		ln -s %q "$WORK/kubevirt-redfish"
		ln -s "$PWD/manifests" "$PWD/test/tutorial/testdata" "$WORK"
		eval "$(make -s lab)"
		kubectl apply -f test/e2e/testdata/guide-crds.yaml`, dir, harness.Product(t))
	h.runStep(controlPlaneTutorial, "kubectl apply -k")
	h.runStep(controlPlaneTutorial, "kubevirt-redfish serve")
	h.shell.Dir = dir
	return h.shell
}

// run requires a script to succeed, whatever it prints.
func (h hosting) run(format string, args ...any) {
	h.t.Helper()
	h.shell.Run(h.t, Step{Script: fmt.Sprintf(format, args...) + "\n", Output: "...\n"})
}

func (h hosting) create(manifest string) {
	h.t.Helper()
	h.run("kubectl create -n cp1 -f - <<'END'\n---\n%s\nEND", manifest)
}

// runStep runs the first step of a page that contains part.
func (h hosting) runStep(path, part string) {
	h.t.Helper()
	for _, step := range Read(h.t, path) {
		if step.contains(part) {
			h.run("%s", step.Script)
			return
		}
	}
	h.t.Fatalf("%s has no command with %q", path, part)
}

// generated matches tokens, generated names and times.
var generated = regexp.MustCompile(`confirm=\w+|persistent-state-\S+|restore-[0-9a-f-]+-root|\d{4}-\d\d-\d\dT\S+`)

// anyMember matches the names in the output of a command that works on all members at once.
var anyMember = regexp.MustCompile(`(?m)^prod-\d:`)

// follow follows the guide that the test is named after.
func (h hosting) follow(g Guide) {
	h.t.Helper()
	g.Path = "../../docs/guides/" + filepath.Base(h.t.Name()) + ".md"
	g.Replace = strings.NewReplacer("./installer.iso", labISO, "./join.iso", labISO, "~/.ssh/id_ed25519.pub", "key.pub")
	if g.Ignore == nil {
		g.Ignore = generated
	}
	h.shell.Follow(h.t, g)
}

// reset removes what another guide has left, even one that has failed.
func (h hosting) reset() {
	h.run(`rm -f prod.yaml
		kubectl delete hm --all
		kubectl delete node/prod-{0,1,2} storageclass/harvester-longhorn --ignore-not-found
		kubectl patch node node-{1,2,3} --type=merge -p 'spec: {unschedulable: null, taints: null}'
		kubectl annotate node --all guest.kubevirt-redfish.io/node-down- kubevirt-redfish.io/override-
		kubectl get vcp -n cp1 -o name | xargs -r kubectl patch -n cp1 --type=merge -p 'spec: {deletionProtection: false}'
		kubectl delete vcp,vm -n cp1 --all
		kubectl get vcp -n cp2 -o name | xargs -r kubectl patch -n cp2 --type=merge -p 'spec: {deletionProtection: false}'
		kubectl delete vcp,vm -n cp2 --all
		kubectl delete namespace cp1 cp2 --ignore-not-found
		kubectl delete nodenetworkconfigurationpolicies --all
		kubectl create namespace cp1`)
}

// createPlane leaves prod healthy, with prod-0 on node-1 and so on.
func (h hosting) createPlane() {
	h.run(`cp testdata/prod.yaml .
		kubectl apply -n cp1 -f prod.yaml
		kubectl wait vcp/prod -n cp1 --for=condition=Provisioned --timeout=5m
		kubectl annotate pvc -n cp1 prod-{0,1,2}-root --overwrite guest.kubevirt-redfish.io/content=os`)
	h.startInOrder(prodMembers...)
	h.awaitHealthy()
}

// startInOrder starts the first VM on node-1, the second on node-2 and the third on node-3.
func (h hosting) startInOrder(vms ...string) {
	for i, vm := range vms {
		h.run(`kubectl taint node -l kubernetes.io/hostname!=node-%[2]d elsewhere:NoSchedule
			kubectl patch vm %[1]s -n cp1 --type=merge -p 'spec: {runStrategy: Always}'
			kubectl wait vm/%[1]s -n cp1 --for=condition=Ready --timeout=5m
			kubectl taint node -l kubernetes.io/hostname!=node-%[2]d elsewhere-`, vm, i+1)
	}
}

// await waits until a field in the status of prod has a value.
func (h hosting) await(field, value string) {
	h.t.Helper()
	h.run(`kubectl wait vcp/prod -n cp1 --for=jsonpath='{.status.%s}'=%s --timeout=5m`, field, value)
}

func (h hosting) awaitReason(condition, reason string) {
	h.t.Helper()
	h.await(fmt.Sprintf(`conditions[?(@.type==%q)].reason`, condition), reason)
}

func (h hosting) awaitHealthy() {
	h.t.Helper()
	h.await("healthyMembers", "3")
	h.awaitReason("Drainable", "NoMemberBlocked")
}

// startTarget makes the lab the target cluster too, with a node and an etcd pod for each member.
func (h hosting) startTarget() {
	h.run(`mkdir -p prod/auth; kubectl config view --flatten > prod/auth/kubeconfig`)
	target, err := harness.ConnectLab(filepath.Join(h.shell.Dir, "prod/auth/kubeconfig"))
	require.NoError(h.t, err)
	for _, name := range prodMembers {
		target.JoinTargetNode(h.t, name, "")
		h.run(`kubectl run etcd-%[1]s -n kube-system --image=etcd -l component=etcd --override-type=strategic \
			--overrides='{"spec": {"nodeName": "%[1]s", "containers": [{"name": "etcd-%[1]s", "readinessProbe": {"httpGet": {"port": 2381}}}]}}'`, name)
	}
	h.run(`kubectl wait -n kube-system node/prod-{0,1,2} pod/etcd-prod-{0,1,2} --for=condition=Ready --timeout=5m`)
}
