package cli

import (
	"context"
	"encoding/base64"
	"encoding/hex"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/sim"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/fixture"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/testsecret"
)

// planted is in every secret that these tests choose.
const planted = "PLANTED"

func requireNoSecret(t *testing.T, output string, others ...string) {
	t.Helper()
	require.Empty(t, testsecret.Find(output, append(others, planted, e2e.Password, fixture.AdminPassword)...))
}

func kubeconfigFlag(t *testing.T, cluster *sim.Server) string {
	t.Helper()
	content, err := cluster.Kubeconfig()
	require.NoError(t, err)
	return " --kubeconfig " + writeFile(t, content)
}

func TestNeitherTheTraceNorTheReportHasASecret(t *testing.T) {
	t.Parallel()
	p, cluster := startServer(t)
	f := cmdutil.Factory{Env: variables{cmdutil.PasswordVariable: e2e.Password, "KUBEVIRT_REDFISH_ISO_PASSWORD": planted}.lookup}
	flags := " -v -n cp1 --insecure --bmc-url " + p.URL + kubeconfigFlag(t, cluster)
	trace := requireLine(t, f, "boot vm/node-1 -u admin --accept-risk DataOverwritten --iso-username a --iso "+serveLiveImage(t)+"?sig="+planted+flags, cmdutil.ExitOK)
	trace += requireLine(t, f, "power status vm/node-1 -u admin"+flags, cmdutil.ExitOK)
	trace += requireLine(t, f, "list -u admin -l a!="+planted+flags, cmdutil.ExitOK)
	trace += requireLine(t, f, "list --token-file "+writeFile(t, []byte(planted))+flags, cmdutil.ExitFailure)
	require.Regexp(t, `(?s)GET \S+/virtualmachines/node-1: 200.*using server .*POST \S+BootImage: 202.*: 401`, trace)
	requireNoSecret(t, trace, cluster.RESTConfig().BearerToken)
	require.NotContains(t, trace, "?")

	requireLine(t, f, "list -u "+planted+flags, cmdutil.ExitFailure)                               // a password, typed as the name
	crash := cmdutil.Program + ": authentication.users[0]." + planted + " (line 1): unknown key\n" // as releases wrote it
	p.Stop()
	require.Contains(t, p.Log.String(), planted)
	report := writeReport(t, p.Log.String()+crash+`{"level": "INFO", "headers": {"Authorization": ["Basic `+planted+`"]}}`)
	requireNoSecret(t, report)
	for _, want := range []string{
		"kubernetes: v1.99.0", "check: server", "username: fence", "server-0 (previous)", "BootImage", "VirtualMachine/default/a", "http://host",
	} {
		require.Contains(t, report, want)
	}
}

func TestPasswordThatYAMLTakesForAKeyIsNotQuoted(t *testing.T) {
	t.Parallel()
	for _, password := range []string{"password: a," + planted, "password:" + planted} {
		problems := run(t, "authentication: {users: [{username: a, "+password+"}]}", nil, "config", "check", "-").err
		require.Contains(t, problems, "authentication.users[0] (line 1): has an unknown key")
		requireNoSecret(t, problems)
	}
}

func TestReportOmitsWhatReleasesHaveLogged(t *testing.T) {
	t.Parallel()
	entry := func(level, body string) string {
		return fmt.Sprintf(`{"time":"2026-01-01T00:00:00Z","level":%q,"msg":"Response Body","body":%q}`, level, body)
	}
	secret := `{"metadata":{},"data":{"password":"` + base64.StdEncoding.EncodeToString([]byte(planted)) + `"}}`
	dump := hex.Dump([]byte("k8s\x00protobuf" + planted))
	for name, log := range map[string]string{
		"server":                 entry("DEBUG", secret),
		"protobuf":               entry("DEBUG", dump),
		"controller below debug": entry("DEBUG-4", secret),
		"end of a long line":     entry("DEBUG", secret)[60:],
		"several lines":          "Response Body:\n" + dump + planted,
		"object in an error":     `{"level":"ERROR","msg":"Unable to add watch event object to store","object":` + secret + `}`,
	} {
		t.Run(name, func(t *testing.T) {
			report := writeReport(t, log+"\n"+`{"level":"WARN","msg":"the next entry"}`)
			requireNoSecret(t, report)
			require.Contains(t, report, "the next entry")
		})
	}
}

var objectsWithSecrets = []string{`
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  namespace: default
  name: member
  annotations: {kubevirt-redfish.io/applied: '{"machine":{"spec":{"template":{"spec":{"volumes":[{"cloudInitNoCloud":{"userData":"PLANTED"}}]}}}}}'}`, `
apiVersion: kubevirt.io/v1
kind: VirtualMachine
metadata:
  namespace: default
  name: a
  annotations: {kubectl.kubernetes.io/last-applied-configuration: PLANTED, kubevirt-redfish.io/media: '{"image":"http://host/PLANTED/a.iso?a=PLANTED\u0026b=PLANTED"}'}
spec: {template: {spec: {volumes: [{name: a, cloudInitNoCloud: {userData: PLANTED}}]}}}`, `
apiVersion: cdi.kubevirt.io/v1beta1
kind: DataVolume
metadata: {namespace: default, name: a}
spec: {source: {http: {url: "http://host/?PLANTED", extraHeaders: ["X-Key: PLANTED"]}}}
status: {conditions: [{type: Running, status: "False", message: 'Get "http://a:PLANTED@host/a?b=PLANTED PLANTED": EOF'}]}`, `
apiVersion: v1
kind: Pod
metadata: {namespace: bmc, name: server-0, labels: {app.kubernetes.io/component: server}}
spec: {containers: [{env: [{name: A, value: PLANTED}]}]}
status: {containerStatuses: [{restartCount: 1, lastState: {terminated: {message: PLANTED}}}]}`,
}

func clusterWithSecrets(t *testing.T) client.WithWatch {
	in := fixture.NewInstallation("bmc", nil)
	in.TLS.Data[corev1.TLSPrivateKeyKey] = []byte(planted)
	users := "users: [{username: fence, password: PLANTED, chassis: [default]}, " +
		"{username: b, password: {hash: '$2a$10$" + strings.Repeat(planted, 8)[:53] + "'}, chassis: [default]}, "
	in.Config.Data["config.yaml"] = []byte("# PLANTED\n" + strings.Replace(string(in.Config.Data["config.yaml"]), "users: [", users, 1))
	in.Deployment.Spec.Selector = &metav1.LabelSelector{MatchLabels: in.Service.Spec.Selector}
	container := &in.Deployment.Spec.Template.Spec.Containers[0]
	container.Env = append(container.Env, corev1.EnvVar{Name: "TOKEN", Value: planted})
	builder := in.AddTo(fake.NewClientBuilder().WithScheme(hosting.Scheme()))
	for _, text := range objectsWithSecrets {
		var o unstructured.Unstructured
		require.NoError(t, yaml.Unmarshal([]byte(text), &o))
		builder.WithObjects(&o)
	}
	denyReviews := func(context.Context, client.WithWatch, client.Object, ...client.CreateOption) error { return nil }
	return builder.WithInterceptorFuncs(interceptor.Funcs{Create: denyReviews}).Build()
}

// writeReport runs doctor on a broken installation whose pod has this log.
func writeReport(t *testing.T, log string) string {
	api := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_, _ = io.WriteString(w, map[string]string{"/version": `{"gitVersion": "v1.99.0"}`, "/api/v1/namespaces/bmc/pods/server-0/log": log}[r.URL.Path])
	}))
	defer api.Close()
	connection := &cmdutil.Connection{Cluster: kubeconfig.Cluster{Config: &rest.Config{Host: api.URL}}, Client: clusterWithSecrets(t)}
	f := cmdutil.Factory{Env: noEnv, Connect: func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) { return connection, nil }}
	path := filepath.Join(t.TempDir(), "report.yaml")
	require.NotContains(t, requireLine(t, f, "doctor --report "+path, cmdutil.ExitFindings), "incomplete")
	require.Contains(t, requireLine(t, f, "doctor --report "+path, cmdutil.ExitFailure), "file exists")
	content, err := os.ReadFile(path)
	require.NoError(t, err)
	return string(content)
}
