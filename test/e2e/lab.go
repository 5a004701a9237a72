package e2e

import (
	"bytes"
	"cmp"
	"context"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"strings"
	"sync"
	"testing"

	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/client-go/dynamic"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
	kubevirtclient "kubevirt.io/client-go/kubevirt"
	"sigs.k8s.io/yaml"
)

// LAB_KUBECONFIG selects a running lab. Otherwise, setting LAB starts one, with an older KubeVirt's feature gates if
// LAB_GATES is off.
const (
	labVariable           = "LAB"
	labGatesVariable      = "LAB_GATES"
	labKubeconfigVariable = "LAB_KUBECONFIG"
)

// Lab is a real Kubernetes and KubeVirt control plane with fake nodes and guests; see test/lab.
type Lab struct {
	kubeconfig string
	admin      *rest.Config
	kube       kubernetes.Interface
	virt       kubevirtclient.Interface
	dynamic    dynamic.Interface
	// A temporary lab is destroyed after the tests, so it needs no cleanup.
	temporary bool
}

// lab is shared by all tests. It may be nil.
var lab *Lab

const (
	// spareNode is reserved for the node failure test.
	spareNode = "node-4"
	labNodes  = "4"
	// The default -parallel values are high because the tests mostly wait.
	labParallel = "16"
	simParallel = "12"
	spareTaint  = "e2e-spare"
)

// RunWithLab runs the tests, with a lab if the environment requests one.
func RunWithLab(m *testing.M) int {
	defer func() { _ = os.RemoveAll(binaryDir) }()
	kubeconfig, temporary, parallel := os.Getenv(labKubeconfigVariable), false, simParallel
	stop := func(bool) error { return nil }
	var err error
	if kubeconfig == "" && os.Getenv(labVariable) != "" {
		temporary = true
		kubeconfig, stop, err = startLab()
	}
	if err == nil && kubeconfig != "" {
		lab, err = connect(context.Background(), kubeconfig, temporary) // there is no test yet
		parallel = labParallel
	}
	_ = flag.Set("test.parallel", parallel) // the command line is parsed later and takes precedence
	code := 1
	if err == nil {
		code = m.Run()
	} else {
		fmt.Fprintln(os.Stderr, "starting the lab:", err)
	}
	if err := stop(code == 0); err != nil {
		fmt.Fprintln(os.Stderr, "stopping the lab:", err)
		return 1
	}
	return code
}

// LabKubeconfig returns the path of the admin kubeconfig. It skips the test if there is no lab.
func LabKubeconfig(t testing.TB) string {
	t.Helper()
	if lab == nil {
		t.Skip("needs a real control plane: make test-lab")
	}
	return lab.kubeconfig
}

// LabPrograms returns the directory of the lab's binaries, which include kubectl.
var LabPrograms = sync.OnceValues(func() (string, error) { return labCommand("build") })

// startLab starts a lab in a temporary directory. Call stop even after an error; it keeps the logs unless the tests
// passed.
func startLab() (kubeconfig string, stop func(passed bool) error, err error) {
	state, err := os.MkdirTemp("", "kubevirt-redfish-lab-")
	if err != nil {
		return "", func(bool) error { return nil }, fmt.Errorf("failed to create the lab directory: %w", err)
	}
	stop = func(passed bool) error {
		if _, err := labCommand("down", "--state", state, "--clean"); err != nil {
			return err
		}
		if passed {
			return os.RemoveAll(state)
		}
		fmt.Fprintln(os.Stderr, "the lab's logs are in", state)
		return nil
	}
	kubeconfig, err = labCommand("up", "--state", state, "--nodes", labNodes, "--gates", cmp.Or(os.Getenv(labGatesVariable), "on"))
	return kubeconfig, stop, err
}

// labCommand runs the lab command, which is in another module, and returns its output.
func labCommand(args ...string) (string, error) {
	_, file, _, _ := runtime.Caller(0)
	command := exec.Command("go", append([]string{"run", "-C", filepath.Join(filepath.Dir(file), "../lab"), "./cmd/lab"}, args...)...) //nolint:noctx // it has its own timeouts
	var out bytes.Buffer
	command.Stdout, command.Stderr = &out, os.Stderr
	if err := command.Run(); err != nil {
		return "", fmt.Errorf("lab %s: %w", args[0], err)
	}
	return strings.TrimSpace(out.String()), nil
}

// connect creates admin clients and the shared ClusterRoles.
func connect(ctx context.Context, kubeconfig string, temporary bool) (*Lab, error) {
	config, err := clientcmd.BuildConfigFromFlags("", kubeconfig)
	if err != nil {
		return nil, fmt.Errorf("kubeconfig: %w", err)
	}
	config.QPS, config.WarningHandler = -1, rest.NoWarnings{}
	l := &Lab{kubeconfig: kubeconfig, admin: config, temporary: temporary}
	if l.kube, err = kubernetes.NewForConfig(config); err != nil {
		return nil, fmt.Errorf("client: %w", err)
	}
	if l.virt, err = kubevirtclient.NewForConfig(config); err != nil {
		return nil, fmt.Errorf("client: %w", err)
	}
	if l.dynamic, err = dynamic.NewForConfig(config); err != nil {
		return nil, fmt.Errorf("client: %w", err)
	}
	if err := l.reserveSpare(ctx); err != nil {
		return nil, err
	}
	for _, text := range []string{readManifest("machines"), documentedRole, sharedPolicies()} {
		if err := l.apply(ctx, text); err != nil {
			return nil, err
		}
	}
	return l, nil
}

// reserveSpare taints the spare node, if there is one.
func (l *Lab) reserveSpare(ctx context.Context) error {
	nodes, err := l.kube.CoreV1().Nodes().List(ctx, metav1.ListOptions{FieldSelector: "metadata.name=" + spareNode})
	if err != nil || len(nodes.Items) == 0 {
		return err
	}
	patch := fmt.Sprintf(`{"spec": {"taints": [{"key": %q, "effect": "NoSchedule"}]}}`, spareTaint)
	return l.patchNode(ctx, spareNode, patch)
}

// apply applies each document of a manifest on the server side.
func (l *Lab) apply(ctx context.Context, text string) error {
	for document := range strings.SplitSeq(text, "\n---\n") {
		var o unstructured.Unstructured
		if err := yaml.Unmarshal([]byte(document), &o.Object); err != nil {
			return fmt.Errorf("manifest: %w", err)
		}
		resource, _ := meta.UnsafeGuessKindToResource(o.GroupVersionKind())
		objects := l.dynamic.Resource(resource).Namespace(o.GetNamespace())
		if _, err := objects.Apply(ctx, o.GetName(), &o, metav1.ApplyOptions{FieldManager: "e2e", Force: true}); err != nil {
			return fmt.Errorf("applying %s %s: %w", o.GetKind(), o.GetName(), err)
		}
	}
	return nil
}
