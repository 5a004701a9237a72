package e2e

import (
	"cmp"
	"context"
	"fmt"
	"math/rand/v2"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/simcluster"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/podspec"
)

// entryPoint is the image's, as in the Containerfile.
const entryPoint = "/app/kubevirt-redfish"

// enterContainer takes a host name, a root directory and a command. It runs in its own user, mount and UTS namespaces.
// The host's libraries are there because the test binary may be linked dynamically.
const enterContainer = `
hostname "$1"
for dir in /dev /proc /lib /lib64; do
  if [ -d $dir ]; then mkdir "$2$dir"; mount --rbind $dir "$2$dir"; fi
done
root=$2
shift 2
exec unshare --root "$root" --wd /app "$@"`

// localPod runs a pod's container as a local process, which the lab's kubelet does not. The process has the pod's
// arguments, environment, volumes, host name and service account token. Its pod IP is a loopback address.
type localPod struct {
	*harness.Process
	podspec.Resolver
	container *corev1.Container
	// program replaces the one that is built from this source tree.
	program harness.Program
	// root is the container's root directory, once it has started.
	root string
}

// newLocalPod waits for a Deployment's rollout and returns one of its pods, which does not run yet.
func newLocalPod(t *testing.T, namespace, deployment string) *localPod {
	t.Helper()
	pod := rolledOutPod(t, namespace, deployment)
	require.Len(t, pod.Spec.Containers, 1)
	require.Empty(t, pod.Spec.InitContainers)
	ip := fmt.Sprintf("127.%d.%d.%d", 1+rand.IntN(254), rand.IntN(256), 1+rand.IntN(254))
	return &localPod{Resolver: podspec.Resolver{API: lab.kube.CoreV1(), Pod: pod, PodIP: ip}, container: &pod.Spec.Containers[0]}
}

// run starts the container and waits until its probes succeed.
func (p *localPod) run(t *testing.T) *localPod {
	t.Helper()
	p.start(t)
	harness.Eventually(t, func() bool {
		require.False(t, p.HasExited(), "%s exited", p.Pod.Name)
		return p.probe(t, p.container.ReadinessProbe) == nil
	}, p.Pod.Name+" is ready")
	p.requireProbes(t)
	return p
}

func (p *localPod) probe(t *testing.T, probe *corev1.Probe) error {
	return podspec.ProbeHTTP(t.Context(), p.PodIP, p.container, probe.HTTPGet)
}

func (p *localPod) requireProbes(t *testing.T) {
	t.Helper()
	require.NoError(t, p.probe(t, p.container.ReadinessProbe), "readiness")
	require.NoError(t, p.probe(t, p.container.LivenessProbe), "liveness")
}

func rolledOutPod(t *testing.T, namespace, name string) *corev1.Pod {
	t.Helper()
	kubectl(t, "rollout", "status", "-n", namespace, "deployment/"+name, "--timeout", harness.Timeout.String())
	deployment, err := lab.kube.AppsV1().Deployments(namespace).Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	pods, err := lab.kube.CoreV1().Pods(namespace).List(t.Context(), metav1.ListOptions{LabelSelector: metav1.FormatLabelSelector(deployment.Spec.Selector)})
	require.NoError(t, err)
	i := slices.IndexFunc(pods.Items, func(p corev1.Pod) bool { return p.DeletionTimestamp == nil })
	require.GreaterOrEqual(t, i, 0, "%s has no pod", name)
	return &pods.Items[i]
}

func (p *localPod) start(t *testing.T) {
	t.Helper()
	api, err := url.Parse(lab.cluster.Config.Host)
	require.NoError(t, err)
	env, err := p.Environment(t.Context(), p.container)
	require.NoError(t, err)
	env = append(env, "PATH="+os.Getenv("PATH"), "KUBERNETES_SERVICE_HOST="+api.Hostname(), "KUBERNETES_SERVICE_PORT="+api.Port())
	args := slices.Concat(p.container.Command, p.container.Args)
	if len(p.container.Command) == 0 {
		args = slices.Insert(args, 0, entryPoint)
	}
	// Pods share the host's network, so each must listen only on its own address.
	if slices.Contains(args, "controller") {
		args = append(args, "--listen="+p.PodIP+":9443", "--metrics-listen="+p.PodIP+":8080")
	} else {
		env = append(env, "KUBEVIRT_REDFISH_SERVER_HOST="+p.PodIP, "KUBEVIRT_REDFISH_METRICS_LISTEN="+p.PodIP+":8080")
	}
	unshare := []string{"--map-root-user", "--mount", "--uts", "sh", "-ec", enterContainer, "sh", p.Pod.Name, p.writeRoot(t)}
	p.Process = harness.Shell{Env: env}.Start(t, "unshare", append(unshare, args...)...)
}

// writeRoot returns a directory with the program, the hosts file and the contents of the mounted volumes.
func (p *localPod) writeRoot(t *testing.T) string {
	t.Helper()
	root := t.TempDir()
	binary := cmp.Or(p.program, harness.Product(t))
	harness.Host().Run(t, "install", "-D", string(binary), filepath.Join(root, entryPoint))
	harness.Host().Run(t, "install", "-D", "/etc/hosts", filepath.Join(root, "etc/hosts"))
	p.root = root
	p.writeVolumes(t)
	return root
}

// writeVolumes does what the kubelet does when a mounted Secret or ConfigMap has changed.
func (p *localPod) writeVolumes(t *testing.T) {
	t.Helper()
	for _, mount := range p.container.VolumeMounts {
		require.Empty(t, mount.SubPath)
		i := slices.IndexFunc(p.Pod.Spec.Volumes, func(v corev1.Volume) bool { return v.Name == mount.Name })
		files, err := p.VolumeFiles(t.Context(), &p.Pod.Spec.Volumes[i])
		require.NoError(t, err)
		require.NoError(t, files.Write(filepath.Join(p.root, mount.MountPath)))
	}
}

// behind returns the address to which a Service in the pod's namespace forwards its first port.
func (p *localPod) behind(t *testing.T, name string) string {
	t.Helper()
	service, err := p.API.Services(p.Pod.Namespace).Get(t.Context(), name, metav1.GetOptions{})
	require.NoError(t, err)
	require.True(t, labels.SelectorFromSet(service.Spec.Selector).Matches(labels.Set(p.Pod.Labels)), "%s does not select %s", name, p.Pod.Name)
	return podspec.Address(p.PodIP, p.container, service.Spec.Ports[0].TargetPort)
}

// redfish returns a client for the pod, as its Service reaches it.
func (p *localPod) redfish(t *testing.T, scheme string, transport http.RoundTripper) *Product {
	t.Helper()
	return &Product{URL: scheme + "://" + p.behind(t, "kubevirt-redfish"), Log: p.Log, http: &http.Client{Transport: transport}}
}

// yieldShippedRole removes the ClusterRole that other tests share until this test ends, because an installation has one
// with the same name. The test must not be parallel.
func yieldShippedRole(t *testing.T) {
	t.Helper()
	sharedLab(t)
	kubectl(t, "delete", "clusterrole", string(ShippedRole))
	t.Cleanup(func() {
		require.NoError(t, lab.apply(context.WithoutCancel(t.Context()), simcluster.Manifest("machines")))
	})
}

// kubectl runs as the administrator and returns the standard output.
func kubectl(t *testing.T, args ...string) string {
	t.Helper()
	return lab.cluster.Kubectl(t, args...)
}
