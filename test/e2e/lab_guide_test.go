package e2e

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	profiles "github.com/kubevirt-redfish/kubevirt-redfish/test/internal/platform"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

const (
	// isolatedVariable is set by isolate.sh.
	isolatedVariable = "LAB_ISOLATED"
	// guideNamespace and guideHost are those of the guides.
	guideNamespace, guideHost = "cp1", "redfish.example.com"
	// appliedFile holds what was last piped to oc.
	appliedFile         = "applied.yaml"
	valuesFile          = "values.yaml"
	waitForInstallation = "kubectl wait vcp/prod -n cp1 --for=condition=Installing=false --timeout=10m"
)

var guideMembers = []string{"prod-0", "prod-1", "prod-2"}

// Each guide starts from a cluster without the product, which has OpenShift's profile. Our commands run in a shell as they
// are printed, except for what [labAdaptations] replaces, and the test stands in for the other programs.
func TestLabGuidesEndInAConnectedAndEjectedCluster(t *testing.T) {
	prepareForGuides(t)
	prepare, finish, later := splitAtSection(t, "openshift.md", "Finish the installation")
	for page, further := range map[string]string{"agent.md": "", "ipi.md": later, "ztp.md": readGuide(t, "metal3.md")} {
		t.Run(page, func(t *testing.T) {
			r := newReader(t)
			serveGuideImages(t)
			r.saveValues(t, prepare)
			r.write(t, "pull-secret.json", fixture.PullSecret)
			r.write(t, "id_ed25519.pub", fixture.SSHKey)
			_, install, rest := splitAtSection(t, page, "Install")
			require.NotContains(t, r.follow(t, prepare+install+finish), "kubevirt-redfish: warning")
			r.requireInstalled(t)

			r.createWorkers(t)
			require.NotContains(t, r.follow(t, rest), "does not work")
			if page == "agent.md" {
				r.finishReinstallation(t)
			}
			r.follow(t, further)
		})
	}
}

var labAdaptations = strings.NewReplacer(
	"~/.ssh/", "",
	// The lab's pods run no containers. Other tests play the kubelet for the measurement, and test/real runs its writers.
	" --latency-image registry.example.com/kubevirt-redfish:0.8.0", "",
	// serveGuideImages serves the ISOs. test/real covers the upload.
	"--iso https://", "--iso http://",
	"--iso ./prod/", "--iso http://images.example.com/",
	"--iso ./workers/", "--iso http://images.example.com/",
)

// saveValues saves the example values, with the sections that a page turns on before it installs the chart. The stand-in
// for Ironic is on loopback.
func (r *reader) saveValues(t *testing.T, page string) {
	t.Helper()
	r.setValues(t, examplevalues.Read(t).Follow(t, examplevalues.Preparations(page)[0]).WithIronicAt(t, "127.0.0.1"))
}

func (r *reader) values(t *testing.T) examplevalues.File {
	t.Helper()
	return examplevalues.File(r.read(t, valuesFile))
}

func (r *reader) setValues(t *testing.T, values examplevalues.File) {
	t.Helper()
	r.write(t, valuesFile, string(values))
}

func splitAtSection(t *testing.T, page, heading string) (before, section, after string) {
	t.Helper()
	before, section, found := strings.Cut(readGuide(t, page), "\n## "+heading+"\n")
	require.True(t, found, "%s has no section %q", page, heading)
	section, after, _ = strings.Cut(section, "\n## ")
	return before, section, after
}

func prepareForGuides(t *testing.T) {
	t.Helper()
	if os.Getenv(isolatedVariable) == "" {
		t.Skip("needs its own network namespace: make test-lab-guides")
	}
	yieldShippedRole(t)
	kubectl(t, "apply", "-f", "testdata/guide-crds.yaml")
	lab.cluster.WaitForCRDs(t, "-f", "testdata/guide-crds.yaml")
}

func readGuide(t *testing.T, page string) string {
	t.Helper()
	text, err := os.ReadFile(filepath.Join("../../docs/installers", page))
	require.NoError(t, err)
	return string(text)
}

// codeBlocks returns the contents of the fenced blocks in a language.
func codeBlocks(text, language string) (blocks []string) {
	for _, match := range regexp.MustCompile("(?ms)^ *```"+language+"\n(.*?)^ *```$").FindAllStringSubmatch(text, -1) {
		blocks = append(blocks, match[1])
	}
	return blocks
}

// reader follows a guide in a directory that has the checkout's manifests.
type reader struct{ harness.Shell }

func newReader(t *testing.T) *reader {
	t.Helper()
	bin := t.TempDir()
	path := bin + ":" + filepath.Dir(harness.Kubectl(t)) + ":" + os.Getenv("PATH")
	r := &reader{harness.Isolated(t, "PATH="+path, "KUBECONFIG="+lab.cluster.Kubeconfig).In(t.TempDir())}
	manifests, err := filepath.Abs("../../manifests")
	require.NoError(t, err)
	require.NoError(t, os.Symlink(manifests, filepath.Join(r.Dir, "manifests")))

	product := string(harness.Product(t))
	helmPath, err := harness.Helm()
	require.NoError(t, err)
	for name, command := range map[string]string{
		"kubevirt-redfish": fmt.Sprintf(`%q "$@"`, product),
		// The lab's CDI downloads from loopback alone, which the server refuses by default.
		"helm": fmt.Sprintf(`%q "$@" --set 'config.datavolume.sources.networks={127.0.0.1/32}'`, helmPath),
		"oc":   "cat > " + appliedFile,
	} {
		require.NoError(t, os.WriteFile(filepath.Join(bin, name), []byte("#!/bin/sh\nexec "+command+"\n"), 0o700))
	}
	t.Cleanup(func() { removeInstallation(t) })
	return r
}

// removeInstallation runs after the server and the controller have stopped.
func removeInstallation(t *testing.T) {
	t.Helper()
	hasPlanes := kubectl(t, "get", "crd/virtualizedcontrolplanes.kubevirt-redfish.io", "--ignore-not-found") != ""
	if t.Failed() && hasPlanes {
		t.Log(kubectl(t, "get", "vcp,vm", "-A", "-o", `jsonpath={range .items[*]}{.metadata.name} {.metadata.annotations} {.status}{"\n"}{end}`))
	}
	runHelm(t, markers.Product, "uninstall", markers.Product, "--ignore-not-found")
	if hasPlanes {
		for name := range strings.FieldsSeq(kubectl(t, "get", "vcp", "-n", guideNamespace, "-o", "name")) {
			kubectl(t, "patch", name, "-n", guideNamespace, "--type=merge", "-p", "metadata: {finalizers: null}")
		}
	}
	kubectl(t, "delete", "namespace", guideNamespace, markers.Product, "--ignore-not-found")
	kubectl(t, "delete", "-f", chartDir+"/files/crd", "-f", "../../manifests/examples/target-reader.yaml", "--ignore-not-found")
	kubectl(t, append([]string{"delete", "nodes", "--ignore-not-found"}, guideMembers...)...)
}

// follow runs every shell command in text, compares the output that it shows, and returns the output of our commands.
func (r *reader) follow(t *testing.T, text string) (all string) {
	t.Helper()
	if len(codeBlocks(text, "sh")) == 0 {
		return ""
	}
	for _, step := range tutorial.Parse(t, t.Name(), text) {
		output := r.runWithStandIns(t, step.Script)
		if step.Output != "" && !step.Matches(output) {
			t.Errorf("the page shows:\n%s\nbut the output is:\n%s", step.Output, output)
		}
		all += output
	}
	return all
}

func (r *reader) runWithStandIns(t *testing.T, script string) (output string) {
	t.Helper()
	for line := range strings.Lines(labAdaptations.Replace(strings.ReplaceAll(script, "\\\n", ""))) {
		words := strings.Fields(line)
		command := strings.Join(words, " ")
		t.Log(command)
		if !slices.Contains([]string{"helm", "kubectl", "kubevirt-redfish", "mkdir"}, words[0]) {
			r.standIn(t, command)
			continue
		}
		if strings.Contains(command, "--secrets-only") {
			r.rotatePassword(t)
		}
		output += r.run(t, "exec >&2; "+line)
		switch {
		case command == "kubectl create namespace "+guideNamespace:
			applyOpenShiftProfile(t)
		case words[0] == "helm":
			startInstallation(t)
		case strings.Contains(command, "| oc "):
			r.checkApplied(t, command)
		}
	}
	return output
}

func applyOpenShiftProfile(t *testing.T) {
	t.Helper()
	admin, err := client.New(lab.cluster.Config, client.Options{Scheme: hosting.Scheme()})
	require.NoError(t, err)
	profiles.Named("openshift").Apply(t, admin, guideNamespace)
}

// run requires a shell command to succeed, and returns its standard error.
func (r *reader) run(t *testing.T, line string) string {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*harness.Timeout) // members need a minute to stabilize
	defer cancel()
	var stdout, stderr strings.Builder
	command := r.Command(ctx, "bash", "-euo", "pipefail", "-c", line)
	command.Stdout, command.Stderr = &stdout, &stderr
	err := command.Run()
	require.NoError(t, err, "%s%s%s", line, &stdout, &stderr)
	return stderr.String()
}

// repeat runs a step again as a terminal does, which goes on after a command has failed.
func (r *reader) repeat(t *testing.T, script string) {
	t.Helper()
	t.Log(r.run(t, "exec >&2; set +e +o pipefail\n"+script+"\ntrue"))
}

// startPods runs the server and, if it is installed, the controller.
func startPods(t *testing.T) (server *localPod) {
	t.Helper()
	server = newLocalPod(t, markers.Product, "kubevirt-redfish").run(t)
	if kubectl(t, "get", "deployment/kubevirt-redfish-controller", "-n", markers.Product, "--ignore-not-found") != "" {
		controller := newLocalPod(t, markers.Product, "kubevirt-redfish-controller")
		lab.cluster.RouteWebhooks(t, controller.behind(t, guardName))
		controller.run(t)
	}
	return server
}

// startInstallation does the work of the kubelet and of OpenShift's router.
func startInstallation(t *testing.T) {
	t.Helper()
	server := startPods(t)
	route := kubectl(t, "get", "routes", "-n", markers.Product, "-o", "jsonpath={.items[0].spec['host', 'tls.termination', 'to.name']}")
	require.Equal(t, guideHost+" passthrough kubevirt-redfish", route)
	relay(t, "127.0.0.1:443", server.behind(t, "kubevirt-redfish"))
}

func listen(t *testing.T, address string) net.Listener {
	t.Helper()
	listener, err := new(net.ListenConfig).Listen(t.Context(), "tcp", address)
	require.NoError(t, err)
	t.Cleanup(func() { _ = listener.Close() })
	return listener
}

// forward returns when either side has closed its connection.
func forward(ctx context.Context, client net.Conn, address string) {
	defer func() { _ = client.Close() }()
	server, err := new(net.Dialer).DialContext(ctx, "tcp", address)
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(server, client)
		_ = server.Close()
	}()
	_, _ = io.Copy(client, server)
}

// requireInstalled requires healthy members that ran the installer once, a connected target cluster, and empty drives.
func (r *reader) requireInstalled(t *testing.T) {
	t.Helper()
	kubectl(t, "wait", "vcp/prod", "-n", guideNamespace, "--timeout", harness.Timeout.String(), "--for", "jsonpath={.status.healthyMembers}=3")
	require.Equal(t, "prod-target", kubectl(t, "get", "vcp/prod", "-n", guideNamespace, "-o", "jsonpath={.spec.health.target.secretName}"))
	for _, name := range guideMembers {
		member := r.asAdmin(t, name)
		require.Regexp(t, `^new:kubevirt-redfish-cd \w+:root$`, member.bootHistory(t), name)
		require.Equal(t, false, member.Get(t, Admin, cdURI(member.id()))["Inserted"], name)
	}
}

// finishReinstallation requires the installer's reboot to end on the used disk, and eject to work without connect.
func (r *reader) finishReinstallation(t *testing.T) {
	t.Helper()
	for _, name := range guideMembers {
		member := r.asAdmin(t, name)
		member.finishInstall(t, "reboot")
		harness.Eventually(t, func() bool { return strings.HasSuffix(member.bootHistory(t), "-cd new:root") }, name+" boots from its disk again")
	}
	r.run(t, waitForInstallation)
	r.run(t, "kubevirt-redfish eject prod -n cp1")
}

// poolScript returns the commands that create the example pool, to which several guides link.
func poolScript(t *testing.T) string {
	t.Helper()
	_, section, _ := splitAtSection(t, "../guides/workers.md", "Create the workers")
	return codeBlocks(section, "sh")[0]
}

func (r *reader) createWorkers(t *testing.T) {
	t.Helper()
	r.run(t, poolScript(t))
	warnings := r.run(t, "kubevirt-redfish snippets abi prod -n cp1 -l role=worker")
	require.Regexp(t, `^kubevirt-redfish: warning: worker-0, worker-1, worker-2: no address, .*\n$`, warnings, "their BMCs work")
}
