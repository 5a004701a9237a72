package neighbours

import (
	"bytes"
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"path/filepath"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/client-go/tools/clientcmd"
	clientcmdapi "k8s.io/client-go/tools/clientcmd/api"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/e2e"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/podspec"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/poll"
)

const (
	// product names the release, its namespace and the server's objects, as in the manual.
	product = "kubevirt-redfish"
	// labValues allow images from loopback, the only place from which the lab's CDI downloads.
	labValues = `
image: {repository: registry.example.com/kubevirt-redfish}
config: {datavolume: {sources: {networks: [127.0.0.1/32]}}}
`
	reset       = "/Actions/ComputerSystem.Reset"
	cd          = "/VirtualMedia/Cd"
	insertMedia = cd + "/Actions/VirtualMedia.InsertMedia"
)

// install installs the chart with Helm 3 for a new namespace, and runs the server.
func (c *cluster) install(namespace, values string) *bmc {
	c.Helper()
	c.createNamespace(namespace)
	c.createNamespace(product)
	c.Cleanup(func() { c.run("helm", "uninstall", product, "-n", product, "--ignore-not-found") })
	c.run("helm", "install", product, c.checkout("manifests/chart"), "-n", product, "--take-ownership", // of the CRDs, which stay
		"--set", "namespaces={"+namespace+"}", "-f", c.write("lab.yaml", labValues), "-f", c.write("values.yaml", values))
	return c.runServer()
}

// runServer runs one process for all of the server's pods. It listens on every address of the network namespace.
func (c *cluster) runServer() *bmc {
	c.Helper()
	c.runDeployment(product, ":8443")
	return &bmc{c, e2e.Endpoint{URL: "https://127.0.0.1:8443"}, c.login(product, product+"-admin")}
}

// runController serves the guard on its cluster IP, which on the lab is a loopback address.
func (c *cluster) runController() {
	c.Helper()
	ip := c.field(namespaceObject(product)+"/services/kubevirt-redfish-guard", "{.spec.clusterIP}")
	c.runDeployment(product+"-controller", ip+":443")
	c.Cleanup(func() { c.kubectl("delete", "vcp,hostmaintenances", "--all", "-A") }) // their finalizers need the controller
}

// runDeployment runs the program with a Deployment's arguments, environment, volumes and service account, until it is ready.
func (c *cluster) runDeployment(name, listen string) {
	c.Helper()
	deployment, err := c.api.AppsV1().Deployments(product).Get(c.Context(), name, metav1.GetOptions{})
	require.NoError(c, err)
	pod := podspec.Resolver{API: c.api.CoreV1(), Pod: &corev1.Pod{ObjectMeta: deployment.ObjectMeta, Spec: deployment.Spec.Template.Spec}}
	container := &pod.Pod.Spec.Containers[0]
	env, err := pod.Environment(c.Context(), container)
	require.NoError(c, err)
	root := c.writeVolumes(pod)
	for i := range env {
		env[i] = strings.ReplaceAll(env[i], "/app/", root+"/app/")
	}
	metrics := e2e.FreeAddress(c)
	flags := []string{"--kubeconfig", c.kubeconfigOf(pod.Pod.Spec.ServiceAccountName), "-n", product, "--listen", listen, "--metrics-listen", metrics}
	e2e.Run(c, env, slices.Concat(container.Args, flags)...)
	poll.Until(c, func() bool {
		response, err := http.Get("http://" + metrics + "/readyz")
		return err == nil && response.Body.Close() == nil && response.StatusCode == http.StatusOK
	}, waitTimeout, pollInterval, "%s is not ready", name)
}

// writeVolumes returns a directory that stands for the container's root. Paths in the files lead into it.
func (c *cluster) writeVolumes(pod podspec.Resolver) string {
	c.Helper()
	root := c.TempDir()
	spec := &pod.Pod.Spec
	for _, mount := range spec.Containers[0].VolumeMounts {
		i := slices.IndexFunc(spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
		files, err := pod.VolumeFiles(c.Context(), &spec.Volumes[i])
		require.NoError(c, err)
		for name, data := range files {
			files[name] = bytes.ReplaceAll(data, []byte("/app/"), []byte(root+"/app/"))
		}
		require.NoError(c, files.Write(filepath.Join(root, mount.MountPath)))
	}
	return root
}

func (c *cluster) kubeconfigOf(serviceAccount string) string {
	c.Helper()
	config, err := clientcmd.LoadFromFile(e2e.LabKubeconfig(c))
	require.NoError(c, err)
	user := config.Contexts[config.CurrentContext].AuthInfo
	config.AuthInfos[user] = &clientcmdapi.AuthInfo{Token: c.kubectl("create", "token", serviceAccount, "-n", product)}
	text, err := clientcmd.Write(*config)
	require.NoError(c, err)
	return c.write(serviceAccount+".kubeconfig", string(text))
}

func (c *cluster) secret(namespace, name string) map[string][]byte {
	c.Helper()
	secret, err := c.api.CoreV1().Secrets(namespace).Get(c.Context(), name, metav1.GetOptions{})
	require.NoError(c, err)
	return secret.Data
}

func (c *cluster) login(namespace, secret string) *url.Userinfo {
	c.Helper()
	data := c.secret(namespace, secret)
	return url.UserPassword(string(data["username"]), string(data["password"]))
}

// serveImage returns the URL of a live system's ISO.
func (c *cluster) serveImage() string {
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		_, _ = io.WriteString(w, "GUEST-CONTENT os\n")
	}))
	c.Cleanup(server.Close)
	return server.URL + "/live.iso"
}

// bmc is a Redfish client. Its paths begin with the ID of a System.
type bmc struct {
	c        *cluster
	endpoint e2e.Endpoint
	login    *url.Userinfo
}

func (b *bmc) as(login *url.Userinfo) *bmc { return &bmc{b.c, b.endpoint, login} }

// send requires that the request is accepted.
func (b *bmc) send(method, path, body string) {
	b.c.Helper()
	status, text := b.endpoint.Do(b.c, b.login, method+" /Systems/"+path, body)
	require.Contains(b.c, []int{http.StatusOK, http.StatusAccepted, http.StatusNoContent}, status, "%s %s: %s", method, path, text)
}

func (b *bmc) waitFor(path, template, want string) {
	b.c.Helper()
	var last string
	poll.Until(b.c, func() bool {
		status, text := b.endpoint.Do(b.c, b.login, "GET /Systems/"+path, "")
		last = http.StatusText(status) + " " + text
		return status == http.StatusOK && b.c.evaluate([]byte(text), template) == want
	}, waitTimeout, pollInterval, "%s %s: want %q, have %s", path, template, want, lazy(func() string { return last }))
}
