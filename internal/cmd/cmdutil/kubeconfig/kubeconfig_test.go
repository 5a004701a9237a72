package kubeconfig

import (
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

// load sets $KUBECONFIG and hides ~/.kube/config and any real pod.
func load(t *testing.T, f Flags, env string, inPod bool) (*Cluster, error) {
	t.Helper()
	home, original := clientcmd.RecommendedHomeFile, inClusterConfig
	t.Cleanup(func() { clientcmd.RecommendedHomeFile, inClusterConfig = home, original })
	clientcmd.RecommendedHomeFile = filepath.Join(t.TempDir(), "absent")
	inClusterConfig = func() (*rest.Config, error) {
		if !inPod {
			return nil, rest.ErrNotInCluster
		}
		return &rest.Config{Host: "https://pod.example.test"}, nil
	}
	t.Setenv("KUBECONFIG", env)
	t.Setenv("KUBERNETES_SERVICE_HOST", "")
	return f.Load(func(string) (string, bool) { return env, env != "" })
}

func TestClusterIsChosenByFlagsThenPodThenEnvironment(t *testing.T) {
	path := write(t, twoClusters+"current-context: a\n")
	const a, b, pod = `https://a.example.test (context "a")`, `https://b.example.test (context "b")`, "https://pod.example.test (the pod's service account)"
	for name, test := range map[string]struct {
		flags           Flags
		env             string
		inPod, warns    bool
		want, namespace string
	}{
		"environment":           {env: path, want: a, namespace: "default"},
		"context":               {flags: Flags{Context: "b"}, env: path, want: b, namespace: "cp1"},
		"flag over environment": {flags: Flags{Path: path}, env: "absent", want: a, namespace: "default"},
		"pod":                   {inPod: true, want: pod, namespace: "default"},
		"pod over environment":  {env: path, inPod: true, warns: true, want: pod, namespace: "default"},
		"flag over pod":         {flags: Flags{Path: path}, env: path, inPod: true, want: a, namespace: "default"},
		"context over pod":      {flags: Flags{Context: "b"}, env: path, inPod: true, want: b, namespace: "cp1"},
	} {
		t.Run(name, func(t *testing.T) {
			test.flags.User, test.flags.Groups = "tenant", []string{"blue"}
			c, err := load(t, test.flags, test.env, test.inPod)
			require.NoError(t, err)
			require.Equal(t, test.want, c.String())
			require.Equal(t, test.namespace, c.Namespace)
			require.Equal(t, test.warns, c.Warning != "")
			require.Equal(t, "tenant", c.Config.Impersonate.UserName)
			require.Equal(t, []string{"blue"}, c.Config.Impersonate.Groups)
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
			_, err := load(t, flags, "", flags.Path != "")
			require.ErrorContains(t, err, want)
		})
	}
	_, err := load(t, Flags{Context: "a"}, "", true)
	require.ErrorContains(t, err, "missing or empty", "a context must not fall back to the pod's cluster")
	_, err = load(t, Flags{}, absent, false)
	require.ErrorContains(t, err, "$KUBECONFIG is "+absent)
}
