package kubeconfig

import (
	"cmp"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/client-go/rest"
	"k8s.io/client-go/tools/clientcmd"
)

const twoClusters = `apiVersion: v1
kind: Config
clusters:
- {name: a, cluster: {server: "https://a.example.test"}}
- {name: b, cluster: {server: "https://user:secret@b.example.test"}}
contexts:
- {name: a, context: {cluster: a}}
- {name: b, context: {cluster: b, namespace: cp1}}
- {name: broken, context: {cluster: gone}}
`

func write(t *testing.T, text string) string {
	t.Helper()
	path := filepath.Join(t.TempDir(), "config")
	require.NoError(t, os.WriteFile(path, []byte(text), 0o600))
	return path
}

// host is where a command runs. env is $KUBECONFIG, and home is the file that stands for ~/.kube/config.
type host struct {
	env, home string
	inPod     bool
}

// setUp hides the real ~/.kube/config and any real pod, and returns the environment.
func (h host) setUp(t *testing.T) func(string) (string, bool) {
	t.Helper()
	home, original := clientcmd.RecommendedHomeFile, inClusterConfig
	t.Cleanup(func() { clientcmd.RecommendedHomeFile, inClusterConfig = home, original })
	clientcmd.RecommendedHomeFile = cmp.Or(h.home, filepath.Join(t.TempDir(), "absent"))
	inClusterConfig = func() (*rest.Config, error) {
		if !h.inPod {
			return nil, rest.ErrNotInCluster
		}
		return &rest.Config{Host: "https://pod.example.test"}, nil
	}
	t.Setenv("KUBECONFIG", h.env)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	return func(string) (string, bool) { return h.env, h.env != "" }
}

const (
	clusterA   = `https://a.example.test (context "a")`
	clusterB   = `https://b.example.test (context "b")`
	clusterPod = "https://pod.example.test (the pod's service account)"
)

func TestCommandsChooseTheClusterAsKubectlDoes(t *testing.T) {
	a, b := write(t, twoClusters+"current-context: a\n"), write(t, twoClusters+"current-context: b\n")
	list := write(t, "current-context: b\n") + string(filepath.ListSeparator) + a
	onlyNamespace := write(t, "contexts: [{name: c, context: {namespace: cp2}}]\ncurrent-context: c\n")
	for name, test := range map[string]struct {
		flags           Flags
		host            host
		want, namespace string
	}{
		"environment":             {Flags{}, host{env: a}, clusterA, "default"},
		"context":                 {Flags{Context: "b"}, host{env: a}, clusterB, "cp1"},
		"flag over environment":   {Flags{Path: a}, host{env: "absent"}, clusterA, "default"},
		"environment over home":   {Flags{}, host{env: a, home: b}, clusterA, "default"},
		"pod":                     {Flags{}, host{inPod: true}, clusterPod, "default"},
		"environment over pod":    {Flags{}, host{env: b, inPod: true}, clusterB, "cp1"},
		"list of files over pod":  {Flags{}, host{env: list, inPod: true}, clusterB, "cp1"},
		"home over pod":           {Flags{}, host{home: b, inPod: true}, clusterB, "cp1"},
		"flag over pod":           {Flags{Path: a}, host{inPod: true}, clusterA, "default"},
		"context over pod":        {Flags{Context: "b"}, host{env: a, inPod: true}, clusterB, "cp1"},
		"pod over an absent file": {Flags{}, host{env: "absent", inPod: true}, clusterPod, "default"},
		"pod with a namespace":    {Flags{}, host{env: onlyNamespace, inPod: true}, clusterPod, "cp2"},
	} {
		t.Run(name, func(t *testing.T) {
			test.flags.User, test.flags.Groups = "tenant", []string{"blue"}
			c, err := test.flags.Load(test.host.setUp(t))
			require.NoError(t, err)
			require.Equal(t, test.want, c.String())
			require.Equal(t, test.namespace, c.Namespace)
			require.Equal(t, "tenant", c.Config.Impersonate.UserName)
			require.Equal(t, []string{"blue"}, c.Config.Impersonate.Groups)
		})
	}
}

func TestABrokenKubeconfigDoesNotLeadToThePodsCluster(t *testing.T) {
	for want, text := range map[string]string{
		"error loading config file":  "{",
		`context "c" does not exist`: twoClusters + "current-context: c\n",
	} {
		_, err := new(Flags).Load(host{env: write(t, text), inPod: true}.setUp(t))
		require.ErrorContains(t, err, want)
	}
}

func TestTheServerAndTheControllerPreferTheirPod(t *testing.T) {
	path := write(t, twoClusters+"current-context: a\n")
	for name, test := range map[string]struct {
		flags Flags
		host  host
		want  string
	}{
		"no pod":               {Flags{}, host{env: path}, clusterA},
		"pod over environment": {Flags{}, host{env: path, inPod: true}, clusterPod},
		"pod over broken home": {Flags{}, host{home: write(t, "{"), inPod: true}, clusterPod},
		"flag over pod":        {Flags{Path: path}, host{inPod: true}, clusterA},
		"context over pod":     {Flags{Context: "b"}, host{env: path, inPod: true}, clusterB},
	} {
		t.Run(name, func(t *testing.T) {
			test.flags.PreferPod = true
			c, err := test.flags.Load(test.host.setUp(t))
			require.NoError(t, err)
			require.Equal(t, test.want, c.String())
		})
	}
}

func TestNoClusterIsGuessed(t *testing.T) {
	path, absent := write(t, twoClusters), filepath.Join(t.TempDir(), "absent")
	for want, flags := range map[string]Flags{
		"not running in a pod, and no kubeconfig found": {},
		"kubeconfig " + absent + ": ":                   {Path: absent},
		"error loading config file":                     {Path: write(t, "{")},
		"missing or empty":                              {Path: write(t, "")},
		"no current context is set":                     {Path: path},
		`context "c" does not exist`:                    {Path: path, Context: "c"},
		`context "broken" has no server`:                {Path: path, Context: "broken"},
		"--as-group requires --as":                      {Path: path, Context: "a", Groups: []string{"blue"}},
	} {
		t.Run(want, func(t *testing.T) {
			_, err := flags.Load(host{inPod: flags.Path != ""}.setUp(t))
			require.ErrorContains(t, err, want)
		})
	}
	_, err := (&Flags{Context: "a"}).Load(host{inPod: true}.setUp(t))
	require.ErrorContains(t, err, "missing or empty", "a context must not fall back to the pod's cluster")
	_, err = new(Flags).Load(host{env: absent}.setUp(t))
	require.ErrorContains(t, err, "$KUBECONFIG is "+absent)
}
