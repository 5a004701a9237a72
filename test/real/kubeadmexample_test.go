package real

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	jsonpatch "gopkg.in/evanphx/json-patch.v4"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

const (
	imageGuide   = "../../docs/guides/create-from-image.md"
	replaceGuide = "../../docs/guides/replace-member.md"
	sshKey       = "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGxhYmxhYmxhYmxhYmxhYmxhYmxhYmxhYmxhYmxhYmxh user"
	// labPatch fits the example's control plane to the lab, which has little memory and no Multus.
	labPatch = `
spec:
  cpu: 1
  memory: 1536Mi
  rootDisk: {size: 2Gi, source: {http: {url: %q}}}
  networks: null
  terminationGracePeriodSeconds: 90
  health: {stabilization: 5s, restartAfter: 90s}
  template: {spec: {domain: {cpu: {model: qemu64}, resources: null, devices: {rng: {}}}}}
  bmc: {url: %q}
`
	// sshFunction stands in for "ssh USER@ADDRESS sudo COMMAND", because the guests have no sshd.
	sshFunction       = `ssh() { curl -fsS --data-binary "${*:3} 2> /dev/null" "http://${1#*@}/cgi-bin/shell"; }` + "\n"
	documentSeparator = "---\n"
)

// labAddresses are set as the guide's reader sets theirs.
var labAddresses = strings.NewReplacer("192.0.2.10:6443", kubeadmEndpoint,
	"192.0.2.20", kubeadmIPs[0], "192.0.2.21", kubeadmIPs[1], "192.0.2.22", kubeadmIPs[2])

// credentialLine has the join token or the certificate key.
var credentialLine = regexp.MustCompile(`(?m)^ *(?:token|key)=(\S+)$`)

// example is manifests/examples/kubeadm.yaml, in the directory of someone who follows the guide.
type example struct {
	dir, namespace string
}

// fillInExample runs the guide's command, and adapts the result to the lab. Only the addresses change in the Secrets.
func fillInExample(t *testing.T, c *cluster, image string) example {
	e := example{dir: t.TempDir(), namespace: c.namespace}
	manifests, err := filepath.Abs("../../manifests")
	require.NoError(t, err)
	require.NoError(t, os.Symlink(manifests, filepath.Join(e.dir, "manifests")))
	require.NoError(t, os.Mkdir(filepath.Join(e.dir, ".ssh"), 0o700))
	require.NoError(t, os.WriteFile(filepath.Join(e.dir, ".ssh/id_ed25519.pub"), []byte(sshKey), 0o600))
	e.runStep(t, imageGuide, "JOIN_TOKEN")

	text := e.read(t)
	for document := range strings.SplitSeq(text, documentSeparator) {
		if !strings.Contains(document, "\nkind: Secret\n") {
			requireNoCredential(t, credentialsIn(t, text), "the file outside its Secrets", document)
		}
	}
	e.write(t, labAddresses.Replace(text))
	e.patchPlane(t, fmt.Sprintf(labPatch, image, c.bmc))
	return e
}

// runStep runs the step of a guide that contains part.
func (e example) runStep(t *testing.T, guide, part string) {
	t.Helper()
	tutorial.Shell{Dir: e.dir, Env: append(os.Environ(), "HOME="+e.dir, "KUBECONFIG="+labKubeconfig)}.Run(t, e.step(t, guide, part))
}

// follow runs a step on any goroutine, and for as long as ctx allows. If the output differs from the page, the test fails but continues.
func (e example) follow(ctx context.Context, t *testing.T, step tutorial.Step) error {
	cmd := shell.Command(ctx, "bash", "-c", step.Script)
	cmd.Dir = e.dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		return fmt.Errorf("%s: %w\n%s", step.Script, err, out)
	}
	t.Logf("%s\n%s", step.Script, out)
	if !step.Matches(string(out)) {
		t.Errorf("instead of the output above, the page shows:\n%s", step.Output)
	}
	return nil
}

var etcdMemberID = regexp.MustCompile(`etcd member [0-9a-f]+`)

// step returns the first step of a guide that contains part, with the lab's addresses and namespace.
func (e example) step(t *testing.T, guide, part string) tutorial.Step {
	t.Helper()
	steps := tutorial.Read(t, guide)
	i := slices.IndexFunc(steps, func(s tutorial.Step) bool { return strings.Contains(s.Script, part) })
	require.GreaterOrEqual(t, i, 0, "%s has no command with %q", guide, part)
	step := steps[i]
	step.Script = sshFunction + strings.ReplaceAll(labAddresses.Replace(step.Script), "-n cp1", "-n "+e.namespace)
	step.Output = strings.ReplaceAll(step.Output, "cp1/", e.namespace+"/")
	step.Ignore = etcdMemberID
	return step
}

func (e example) path() string { return filepath.Join(e.dir, "prod.yaml") }

func (e example) read(t *testing.T) string {
	text, err := os.ReadFile(e.path())
	require.NoError(t, err)
	return string(text)
}

func (e example) write(t *testing.T, text string) {
	require.NoError(t, os.WriteFile(e.path(), []byte(text), 0o600))
}

// patchPlane applies a merge patch to the control plane in the file, which is its first document.
func (e example) patchPlane(t *testing.T, patch string) {
	plane, secrets, _ := strings.Cut(e.read(t), documentSeparator)
	e.write(t, mergePatch(t, plane, patch)+documentSeparator+secrets)
}

// mergePatch takes and returns YAML.
func mergePatch(t *testing.T, document, patch string) string {
	documentJSON, err := yaml.YAMLToJSON([]byte(document))
	require.NoError(t, err)
	patchJSON, err := yaml.YAMLToJSON([]byte(patch))
	require.NoError(t, err, patch)
	merged, err := jsonpatch.MergePatch(documentJSON, patchJSON)
	require.NoError(t, err)
	patched, err := yaml.JSONToYAML(merged)
	require.NoError(t, err)
	return string(patched)
}

// credentialsIn returns the token and the key in user data.
func credentialsIn(t *testing.T, userData string) (values []string) {
	for _, match := range credentialLine.FindAllStringSubmatch(userData, 2) {
		values = append(values, match[1])
	}
	require.Regexp(t, `^\w{6}\.\w{16} \w{64}$`, strings.Join(values, " "))
	return values
}

func requireNoCredential(t *testing.T, credentials []string, where, text string) {
	t.Helper()
	for _, value := range credentials {
		require.False(t, strings.Contains(text, value), "%s has a token or a key", where) //nolint:testifylint // NotContains would print the whole text
	}
}

// requireNoLeak looks for the token and the key that are in the Secrets now.
func (p *kubeadmPlane) requireNoLeak(t *testing.T) {
	credentials := credentialsIn(t, kubectl(t, "-n", p.namespace, "get", "secret", "prod-0-user-data", "-o", "go-template={{.data.userdata | base64decode}}"))
	objects := kubectl(t, "-n", p.namespace, "get", "events,vcp,vm,vmi,pods,datavolumes", "-o", "yaml")
	requireNoCredential(t, credentials, "an Event or another object", objects)
	for i := range kubeadmIPs {
		member := p.member(t, i)
		console := strings.Join(member.serialLogs(), "\n")
		require.Contains(t, console, "[mark-control-plane]", "kubeadm's output reaches the console")
		requireNoCredential(t, credentials, "the serial console of "+member.name, console)
	}
}
