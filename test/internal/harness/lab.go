package harness

import (
	"errors"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
)

// Lab is a running Kubernetes and KubeVirt control plane; see test/lab.
type Lab struct {
	// Kubeconfig is the path of the administrator's kubeconfig, and Config its content.
	Kubeconfig string
	Config     *rest.Config
	// Temporary means that the lab is destroyed after the tests, so they need not clean up.
	Temporary bool

	api Client
}

// LabCommand runs the lab's command, which is in another module, and returns its output.
func LabCommand(args ...string) (string, error) {
	return runGo("test/lab", append([]string{"run", "./cmd/lab"}, args...)...)
}

// LabPrograms builds the lab's programs, which include kubectl, and returns their directory.
var LabPrograms = sync.OnceValues(func() (string, error) { return LabCommand("build") })

// ConnectLab uses a lab that is running already.
func ConnectLab(kubeconfig string) (*Lab, error) {
	disableTestCache()
	config, err := ReadKubeconfig(kubeconfig)
	if err != nil {
		return nil, err
	}
	path, pathErr := filepath.Abs(kubeconfig)
	client, err := rest.HTTPClientFor(config)
	return &Lab{Kubeconfig: path, Config: config, api: Client{URL: config.Host, HTTP: client}}, errors.Join(pathErr, err)
}

// State returns the lab's state directory.
func (l *Lab) State() string { return filepath.Dir(l.Kubeconfig) }

// Shell returns an [Isolated] shell in the test's directory. Its programs use the lab as administrator, and its scripts find
// the lab's kubectl.
func (l *Lab) Shell(t testing.TB) Shell {
	t.Helper()
	path := filepath.Dir(Kubectl(t)) + ":" + os.Getenv("PATH")
	return Isolated(t, "PATH="+path, "KUBECONFIG="+l.Kubeconfig, "KUBECACHEDIR="+filepath.Join(l.State(), "kubectl-cache")).In("")
}

// Kubectl returns the path of the lab's kubectl.
func Kubectl(t testing.TB) string {
	t.Helper()
	programs, err := LabPrograms()
	require.NoError(t, err)
	return filepath.Join(programs, "kubectl")
}

// Kubectl runs kubectl in the lab's shell; see [Shell.Run].
func (l *Lab) Kubectl(t testing.TB, args ...string) string {
	t.Helper()
	return l.Shell(t).Run(t, Kubectl(t), args...)
}

// Helm runs Helm in the lab's shell; see [Shell.Run].
func (l *Lab) Helm(t testing.TB, args ...string) string {
	t.Helper()
	helm, err := Helm()
	require.NoError(t, err)
	return l.Shell(t).Run(t, helm, args...)
}

// Login returns a client configuration with a token of a service account.
func (l *Lab) Login(t testing.TB, namespace, account string) *rest.Config {
	t.Helper()
	request := l.api.Must(t, "POST /api/v1/namespaces/"+namespace+"/serviceaccounts/"+account+"/token", Raw("{}"))
	config := rest.AnonymousClientConfig(l.Config)
	config.BearerToken = request.Body["status"].(map[string]any)["token"].(string)
	return config
}
