package compat

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/testsecret"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/tier"
)

// planted is in every secret that this test chooses.
const planted = "PLANTED-SECRET"

// The test is here because a release's objects have every kind of stored secret, and both programs run on them. It needs
// processes, because the libraries' loggers are global.
func TestNoProgramLogsASecret(t *testing.T) {
	t.Parallel()
	const lowest = "debug-100" // slog's syntax; it includes all other levels
	for _, level := range []string{lowest, "debug", "info", "warn", "error"} {
		t.Run(level, func(t *testing.T) {
			if level != lowest {
				tier.Full(t, "runs every program once more")
			}
			c := restoreCluster(t, "0.4.0")
			c.finishDownload()
			u := &secretUse{cluster: c, level: "LOG_LEVEL=" + level, secrets: storedSecrets(c.objects)}
			t.Run("serve", u.serve)
			t.Run("controller", u.control)
			t.Run("import", u.importImages)
			t.Run("simulate", u.simulate)
		})
	}
}

// secretUse makes each program handle secrets, and searches what it writes.
type secretUse struct {
	*cluster
	level   string
	secrets []string
}

func storedSecrets(objects []*unstructured.Unstructured) []string {
	secrets := []string{planted, "admin-password"}
	for _, secret := range objectsOfKind(objects, "Secret") {
		data, _, _ := unstructured.NestedStringMap(secret.Object, "stringData")
		for key, value := range data {
			switch key {
			case "password", "secretKey":
				secrets = append(secrets, value)
			case "tls.key":
				secrets = append(secrets, strings.Split(value, "\n")[1])
			}
		}
	}
	return secrets
}

func (u *secretUse) requireNoSecret(t *testing.T, p *harness.Process) {
	t.Helper()
	require.Empty(t, testsecret.Find(p.Text(), u.secrets...))
}

func (u *secretUse) signedURL() string { return "http://" + u.webAddress + "/a.iso?sig=" + planted }

// refusedURL makes an HTTP client return an error that quotes it.
const refusedURL = "http://127.0.0.1:1/a.iso?sig=" + planted

func (u *secretUse) serve(t *testing.T) {
	server := harness.Product(t).Serve(t, []string{u.level, "KUBEVIRT_REDFISH_AUTHENTICATION_KUBERNETES_ENABLED=true"},
		"--config", harness.File(t, u.release.serverConfig(t)), "--kubeconfig", u.kubeconfig, "--namespace", "bmc", "--admin-password-secret", "kubevirt-redfish-admin")
	const requests = `
- object: /apis/kubevirt.io/v1/namespaces/vms/virtualmachines/labelled
  body: {spec: {template: {spec: {volumes: [{name: root, cloudInitNoCloud: {userData: $SECRET}}]}}}}
- request: POST /AccountService/Accounts
  body: {UserName: new, Password: $SECRET, RoleId: Operator}
  status: 201
- request: POST /EventService/Subscriptions
  body: {Destination: "$URL", Protocol: Redfish, HttpHeaders: [{X-Key: $SECRET}], MessageIds: [ResourceEvent.ResourcePoweredOn]}
  status: 201
- request: POST /Systems/vms.labelled/VirtualMedia/USBStick/Actions/VirtualMedia.InsertMedia
  body: {Image: "$URL", UserName: reader, Password: $SECRET}
- {request: GET /Systems, login: "admin:$SECRET", status: 401}
- {request: GET /Systems, token: $SECRET, status: 401}`
	for _, s := range decode[[]step](t, strings.NewReplacer("$SECRET", planted, "$URL", u.signedURL()).Replace(requests)) {
		s.run(t, u.cluster, server.Client)
	}
	token := http.Header{"Authorization": {"Bearer " + planted}}
	const listSystems = "GET /redfish/v1/Systems?key=" + planted
	require.Equal(t, http.StatusUnauthorized, server.With(token).Do(t, listSystems, nil).Status)
	withoutTLS := harness.Client{URL: strings.Replace(server.URL, "https", "http", 1), Header: token}
	_, _ = withoutTLS.Send(t.Context(), listSystems, nil) // for net/http's error log

	t.Run("ui", func(t *testing.T) { u.openUI(t, server.Client) })
	require.Zero(t, server.Terminate(t))
	u.requireNoSecret(t, server.Process)
}

func (u *secretUse) openUI(t *testing.T, server harness.Client) {
	process := harness.Product(t).Start(t, []string{u.level, "KUBEVIRT_REDFISH_PASSWORD=admin-password"},
		"ui", "vm/labelled", "-n", "vms", "-v", "--no-browser", "--kubeconfig", u.kubeconfig, "--bmc-url", server.URL, "--insecure", "-u", "admin")
	harness.Eventually(t, func() bool { return strings.HasSuffix(process.Out.String(), "\n") })
	url, code, _ := strings.Cut(strings.TrimSpace(process.Out.String()), "/login/#")
	proxy := harness.Client{URL: url}
	login := proxy.With(http.Header{"X-Login-Code": {code}}).Do(t, "POST /login/", nil).Body
	token := login["session"].(map[string]any)["token"].(string)
	u.secrets = append(u.secrets, token)
	step{Request: "GET /Systems?key=" + planted, Token: token, Status: http.StatusOK}.run(t, u.cluster, proxy)

	require.Zero(t, process.Terminate(t))
	require.Contains(t, process.Log.String(), "/redfish/v1/Systems: 200")
	u.requireNoSecret(t, process)
}

func (u *secretUse) control(t *testing.T) {
	volumes := decode[any](t, "[{name: init, cloudInitNoCloud: {userData: "+planted+"}}]")
	plane := findObject(t, u.objects, "VirtualizedControlPlane", "prod")
	require.NoError(t, unstructured.SetNestedField(plane.Object, volumes, "spec", "template", "spec", "volumes"))
	u.serveControllerObjects(t)
	controller := startController(t, u.cluster, u.level)
	waitForReconciles(t, u.cluster, controller.Metrics)
	require.Zero(t, controller.Terminate(t))
	u.requireNoSecret(t, controller.Process)
}

func (u *secretUse) importImages(t *testing.T) {
	for url, succeeds := range map[string]bool{u.signedURL(): true, refusedURL: false} {
		env := []string{u.level, "IMPORT_URL=" + url, "IMPORT_USERNAME=reader", "IMPORT_PASSWORD=" + planted, `IMPORT_SOURCES={"Loopback":true}`, "IMPORT_LIMIT=10000000"}
		process := harness.Product(t).Start(t, env, "import", "--to", "disk.img")
		require.Equal(t, succeeds, process.Exit(t) == 0)
		u.requireNoSecret(t, process)
	}
}

func (u *secretUse) simulate(t *testing.T) {
	const volume = `
apiVersion: cdi.kubevirt.io/v1beta1
kind: DataVolume
metadata: {name: image, namespace: default}
spec: {source: {http: {url: "` + refusedURL + `"}}, storage: {resources: {requests: {storage: 1Gi}}}}`
	process := harness.Product(t).Start(t, []string{u.level}, "simulate", "--listen", "127.0.0.1:0", "--token-file", harness.File(t, planted), "--kubeconfig-out", "kubeconfig")
	address := regexp.MustCompile(`https://[\d.]+:\d+`)
	harness.Eventually(t, func() bool { return address.MatchString(process.Out.String()) })

	const volumes = "/apis/cdi.kubevirt.io/v1beta1/namespaces/default/datavolumes"
	api := harness.Client{URL: address.FindString(process.Out.String()), Header: http.Header{"Authorization": {"Bearer " + planted}}}
	step{Body: decode[any](t, volume), Status: http.StatusCreated}.write(t, api, "POST "+volumes)
	harness.Eventually(t, func() bool { return strings.Contains(api.Get(t, volumes).Text, "restartCount") })
	require.Zero(t, process.Terminate(t))
	u.requireNoSecret(t, process)
}
