package e2e

import (
	"net/http"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/tools/clientcmd"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/examplevalues"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tutorial"
)

const teamManifest = "manifests/rbac/team.yaml"

// Only the first and the last step run as the administrator. The certificate is rotated between the installation and the repair.
func TestLabGuidesLetATeamServeItself(t *testing.T) {
	prepareForGuides(t)
	admin := &operatorDesk{reader: newReader(t)}
	kubectl(t, "apply", "-f", "testdata/guide-team.yaml")
	t.Cleanup(func() {
		kubectl(t, "delete", "-f", "testdata/guide-team.yaml", "-f", "../../"+teamManifest, "--ignore-not-found")
	})
	admin.run(t, "kubectl create namespace cp1; kubectl apply -f manifests/examples/networks/localnet.yaml")
	admin.applyValues(t, examplevalues.Read(t).On(t, "address"))
	serveUnattendedInstaller(t)

	const page = "../../docs/guides/team.md"
	steps := tutorial.Read(t, page)
	grant, revoke := steps[0], steps[len(steps)-1]
	require.Contains(t, grant.Script, teamManifest)
	tutorial.Shell{Dir: admin.Dir, Env: admin.Env}.Run(t, grant)

	team := admin.newTeamMember(t)
	team.write(t, "prod.yaml", admin.read(t, "manifests/examples/minimal.yaml")+"  health: {stabilization: 1s}\n")
	team.requireNothingElsewhere(t)
	tutorial.Shell{Dir: team.Dir, Env: team.Env}.Follow(t, tutorial.Guide{
		Path:   page,
		Skip:   map[string]string{teamManifest: "the administrator has run it", "delete rolebinding": "the administrator runs it last"},
		Ignore: regexp.MustCompile(`(?m)^prod-\d:|(warnings|not checked|passed): \d+`),
		Before: map[string]func(){
			"connect prod": func() {
				admin.startTarget(t, "target.kubeconfig")
				team.write(t, "prod/auth/kubeconfig", admin.read(t, "target.kubeconfig"))
			},
			"replace prod-0": func() { admin.rotateCertificate(t) },
		},
	})
	require.Contains(t, team.run(t, "kubevirt-redfish preflight -n cp1 -f prod.yaml >&2"), "Passed      bmc: ")
	require.NotContains(t, team.run(t, "kubevirt-redfish snippets ipi prod -n cp1 --reinstall"), "certificate")

	tutorial.Shell{Dir: admin.Dir, Env: admin.Env}.Run(t, revoke)
	anyones := kubectl(t, "auth", "can-i", "--list", "-n", guideNamespace, "--as", "bob")
	harness.Eventually(t, func() bool {
		teams := kubectl(t, "auth", "can-i", "--list", "-n", guideNamespace, "--as", "alice", "--as-group", "team-a")
		return teams == anyones
	}, "the team has no permission of its own")
}

// serveUnattendedInstaller serves an ISO that finishes by itself, because replace waits for that.
func serveUnattendedInstaller(t *testing.T) {
	t.Helper()
	server := &http.Server{ReadHeaderTimeout: time.Minute, Handler: http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		http.ServeContent(w, r, "", time.Time{}, strings.NewReader("GUEST-CONTENT installer after=5s then=reboot\n"))
	})}
	listener := listen(t, "127.0.0.1:80")
	go func() { _ = server.Serve(listener) }()
}

// newTeamMember returns a reader with an empty directory, whose kubeconfig acts as a user in the group team-a.
func (r *reader) newTeamMember(t *testing.T) *reader {
	t.Helper()
	config, err := clientcmd.Load([]byte(kubectl(t, "config", "view", "--flatten", "--minify")))
	require.NoError(t, err)
	for _, user := range config.AuthInfos {
		user.Impersonate, user.ImpersonateGroups = "alice", []string{"team-a"}
	}
	path := filepath.Join(t.TempDir(), "kubeconfig")
	require.NoError(t, clientcmd.WriteToFile(*config, path))
	return &reader{r.With("KUBECONFIG=" + path).In(t.TempDir())}
}

// requireNothingElsewhere compares the team's permissions outside its namespace with those of any other user.
func (r *reader) requireNothingElsewhere(t *testing.T) {
	t.Helper()
	everyones := kubectl(t, "auth", "can-i", "--list", "-n", markers.Product, "--as", "bob")
	clusterScoped := strings.Fields(kubectl(t, "api-resources", "--namespaced=false", "-o", "name"))
	known := map[string]bool{}
	for line := range strings.Lines(everyones) {
		known[strings.Join(strings.Fields(line), " ")] = true
	}
	for line := range strings.Lines(r.run(t, "kubectl auth can-i --list -n "+markers.Product+" >&2")) {
		if words := strings.Fields(line); !known[strings.Join(words, " ")] {
			require.Contains(t, clusterScoped, words[0])
			require.Regexp(t, `^\[(get|list)\]$`, words[len(words)-1])
		}
	}
}

// rotateCertificate does what the guide to an address says, and the kubelet's part. It returns once the status has followed.
func (o *operatorDesk) rotateCertificate(t *testing.T) {
	t.Helper()
	old := readSecret(t, markers.Product, "kubevirt-redfish-tls")["tls.crt"]
	o.run(t, `kubectl delete secret kubevirt-redfish-tls -n kubevirt-redfish
		kubectl wait secret/kubevirt-redfish-tls -n kubevirt-redfish --for=create --timeout=2m`)
	current := readSecret(t, markers.Product, "kubevirt-redfish-tls")["tls.crt"]
	require.NotEqual(t, old, current)
	o.write(t, "current.crt", current)
	o.retry(t, "curl -f --cacert current.crt https://"+guideHost+"/redfish")
	o.controller.writeVolumes(t)
	require.NoFileExists(t, filepath.Join(o.controller.root, "app/bmc-certificate/tls.key"))
	o.retry(t, "kubectl get vcp prod -n cp1 -o jsonpath='{.status.bmcCertificate}' | cmp -s current.crt")
}
