package harness

import (
	"os"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

// setUsersCluster gives the test a cluster in each place where client-go looks for one.
func setUsersCluster(t *testing.T) {
	const server = "http://127.0.0.1:1"
	kubeconfig := KubeconfigFile(t, &rest.Config{Host: server})
	home := t.TempDir()
	require.NoError(t, os.Mkdir(home+"/.kube", 0o700))
	require.NoError(t, os.Symlink(kubeconfig, home+"/.kube/config"))
	t.Setenv("HOME", home)
	t.Setenv("KUBECONFIG", kubeconfig)
	t.Setenv("KUBERNETES_MASTER", server)
}

func TestSubprocessFindsNeitherTheUsersClusterNorADefaultServer(t *testing.T) {
	if os.Getenv("AS_KUBECTL") != "" {
		file, err := clientcmd.NewDefaultPathOptions().GetStartingConfig()
		require.NoError(t, err)
		config, err := clientcmd.NewDefaultClientConfig(*file, &clientcmd.ConfigOverrides{ClusterDefaults: clientcmd.ClusterDefaults}).ClientConfig()
		require.NoError(t, err)
		t.Skip("the server is", config.Host)
	}
	setUsersCluster(t)
	for _, shell := range []Shell{Host(), Isolated(t), {}} {
		output := shell.With("AS_KUBECTL=1").Run(t, os.Args[0], "-test.v", "-test.run", t.Name())
		require.Contains(t, output, "the server is no-kubeconfig://")
	}
}

func TestLabNeedsAKubeconfigWithAServer(t *testing.T) {
	setUsersCluster(t)
	const noServer = "{current-context: c, contexts: [{name: c, context: {cluster: c}}], clusters: [{name: c, cluster: {}}]}"
	for _, path := range []string{"", "missing", t.TempDir(), File(t, ""), File(t, "{"), File(t, noServer)} {
		_, err := ConnectLab(path)
		require.ErrorContains(t, err, "kubeconfig", path)
		require.NotContains(t, err.Error(), "KUBERNETES_MASTER", "the harness ignores it")
	}
}

func TestSubprocessKeepsAPackageOutOfTheTestCache(t *testing.T) {
	inputs := File(t, "") // what go test hashes
	Host().Run(t, os.Args[0], "-test.testlogfile", inputs, "-test.run", "TestSubprocessFinds")
	for path, text := range map[string]string{inputs: "getenv TEST_RUN_ID\n", "../../../Makefile": "TEST_RUN_ID="} {
		content, err := os.ReadFile(path)
		require.NoError(t, err)
		require.Contains(t, string(content), text)
	}
}
