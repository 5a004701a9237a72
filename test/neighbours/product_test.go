package neighbours

import (
	"bytes"
	"net/http"
	"path/filepath"
	"slices"
	"strings"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/podspec"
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
	c.Cleanup(func() { c.shell.Run(c, "helm", "uninstall", product, "-n", product, "--ignore-not-found") })
	c.shell.Run(c, "helm", "install", product, c.checkout("manifests/chart"), "-n", product, "--take-ownership", // of the CRDs, which stay
		"--set", "namespaces={"+namespace+"}", "-f", harness.File(c, labValues), "-f", harness.File(c, values))
	return c.runServer()
}

// runServer runs one process for all of the server's pods. It listens on every address of the network namespace.
func (c *cluster) runServer() *bmc {
	c.Helper()
	c.runDeployment(product, ":8443")
	return &bmc{c, harness.Client{URL: "https://127.0.0.1:8443", Header: c.login(product, product+"-admin")}}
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
	metrics := harness.FreeAddress(c)
	kubeconfig := harness.KubeconfigFile(c, c.lab.Login(c, product, pod.Pod.Spec.ServiceAccountName))
	flags := []string{"--kubeconfig", kubeconfig, "-n", product, "--listen", listen, "--metrics-listen", metrics}
	process := harness.Product(c).Start(c, env, slices.Concat(container.Args, flags)...)
	harness.Server{Process: process, Metrics: harness.Client{URL: "http://" + metrics}}.WaitReady(c)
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

func (c *cluster) secret(namespace, name string) map[string][]byte {
	c.Helper()
	secret, err := c.api.CoreV1().Secrets(namespace).Get(c.Context(), name, metav1.GetOptions{})
	require.NoError(c, err)
	return secret.Data
}

func (c *cluster) login(namespace, secret string) http.Header {
	c.Helper()
	data := c.secret(namespace, secret)
	return harness.Basic(string(data["username"]), string(data["password"]))
}

// bmc is a Redfish client. Its paths begin with the ID of a System.
type bmc struct {
	c      *cluster
	client harness.Client
}

// send requires that the request is accepted.
func (b *bmc) send(method, path, body string) {
	b.c.Helper()
	r := b.client.Do(b.c, method+" /redfish/v1/Systems/"+path, harness.Raw(body))
	require.Contains(b.c, []int{http.StatusOK, http.StatusAccepted, http.StatusNoContent}, r.Status, "%s %s: %s", method, path, r.Text)
}

func (b *bmc) waitFor(path, template, want string) {
	b.c.Helper()
	var last string
	harness.Eventually(b.c, func() bool {
		r := b.client.Try(b.c, "GET /redfish/v1/Systems/"+path, nil)
		last = http.StatusText(r.Status) + " " + r.Text
		return r.Status == http.StatusOK && b.c.evaluate([]byte(r.Text), template) == want
	}, "%s %s: want %q, have %s", path, template, want, lazy(func() string { return last }))
}
