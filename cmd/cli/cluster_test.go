package cli

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/stretchr/testify/require"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
)

// connectTo returns a Connect function whose context "prod" has the namespace cp1.
func connectTo(c client.WithWatch) func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) {
	return func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) {
		cluster := kubeconfig.Cluster{Config: &rest.Config{Host: "https://api.example.test"}, Context: "prod", Namespace: "cp1"}
		return &cmdutil.Connection{Cluster: cluster, Client: c}, nil
	}
}

// runUntilRequest runs a command on a cluster whose reads and creations call request, and returns standard error.
func runUntilRequest(t *testing.T, line string, request func(ctx context.Context, namespace, stderr string) error) string {
	t.Helper()
	var stderr strings.Builder
	c := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithInterceptorFuncs(interceptor.Funcs{
		Get: func(ctx context.Context, _ client.WithWatch, key client.ObjectKey, _ client.Object, _ ...client.GetOption) error {
			return request(ctx, key.Namespace, stderr.String())
		},
		List: func(ctx context.Context, _ client.WithWatch, _ client.ObjectList, options ...client.ListOption) error {
			return request(ctx, new(client.ListOptions).ApplyOptions(options).Namespace, stderr.String())
		},
		Create: func(ctx context.Context, _ client.WithWatch, o client.Object, _ ...client.CreateOption) error {
			return request(ctx, o.GetNamespace(), stderr.String())
		},
	}).Build()
	code := Run(t.Context(), strings.Fields(line), Streams{Out: &strings.Builder{}, Err: &stderr}, cmdutil.Factory{Env: noEnv, Connect: connectTo(c)})
	require.Equal(t, cmdutil.ExitFailure, code, stderr.String())
	return stderr.String()
}

func TestChangingCommandsNameTheClusterBeforeAnyRequest(t *testing.T) {
	const named = "kubevirt-redfish: using cluster https://api.example.test (context \"prod\")\n"
	for line, want := range map[string]string{
		"boot p --iso http://images.example.test/a.iso": named, "power on p": named, "eject p": named, "rolling-restart p": named, "replace p-0": named,
		"adopt p a b c": named, "maintain a": named, "release": named, "abort": named, "override a --remove": named,
		"status": "", "check-drain a": "", "snippets abi p": "", "power status p": "", "adopt p a --dry-run": "",
		"maintain a --dry-run=server": "", "maintain a --dry-run=client": "", "maintain a --dry-run=none": named,
	} {
		t.Run(line, func(t *testing.T) {
			var before []string
			var mu sync.Mutex
			runUntilRequest(t, line, func(_ context.Context, _, stderr string) error {
				mu.Lock()
				defer mu.Unlock()
				before = append(before, stderr)
				return errors.New("refused")
			})
			require.Equal(t, []string{want}, slices.Compact(before))
		})
	}
}

func TestNamespaceComesFromFlagOrContext(t *testing.T) {
	for line, want := range map[string]string{"eject p": "cp1", "eject p -n cp2": "cp2", "-n cp2 --context prod eject p": "cp2"} {
		require.Contains(t, runUntilRequest(t, line, func(_ context.Context, namespace, _ string) error { return errors.New("in " + namespace) }), "in "+want)
	}
	for line, want := range map[string]string{"lint": "", "lint -A": "", "lint -n cp2": "cp2", "lint -n cp2 -A": "", "lint -A=false": "cp1"} {
		require.Equal(t, want, lintedNamespace(t, line), line)
	}
}

// lintedNamespace returns the namespace in which lint lists VMs, or "" for all.
func lintedNamespace(t *testing.T, line string) string {
	t.Helper()
	stderr := runUntilRequest(t, line, func(_ context.Context, namespace, _ string) error { return errors.New("refused in " + namespace) })
	_, namespace, found := strings.Cut(stderr, "failed to list virtualmachines: refused in")
	require.True(t, found, stderr)
	return strings.TrimSpace(namespace)
}

func TestTimeoutEndsARequest(t *testing.T) {
	for _, line := range []string{"status", "check-drain a", "snippets abi p", "power on p", "adopt p a"} {
		require.Contains(t, runUntilRequest(t, line+" --timeout 1ms", func(ctx context.Context, _, _ string) error {
			<-ctx.Done()
			return ctx.Err()
		}), "--timeout exceeded", line)
	}
}

func TestInvalidFlagsFailBeforeConnecting(t *testing.T) {
	for line, want := range map[string]string{
		"power off p --member=":           "--member is empty",
		"power off p --all --member p-0":  "mutually exclusive",
		"power on p --force":              "--force applies only to off and restart",
		"power on p -o json":              "--output applies only to status",
		"power p on":                      "power requires status, on, off or restart",
		"eject":                           "eject requires the name of one control plane",
		"power status vm/":                `"vm/" must be vm/NAME (`,
		"console vm/a/b":                  `"vm/a/b" must be vm/NAME (`,
		"snippets foo p":                  `hosted, not "foo"`,
		"replace vcp/p":                   "must be NAME or vm/NAME",
		"status --as-group a":             "--as-group requires --as",
		"maintain a --dry-run=perhaps":    "must be server, client or none",
		"eject p -n No_Good":              "a namespace has up to 63",
		"status --timeout -1s":            "--timeout must not be negative",
		"serve --simulate --context prod": "--simulate takes no --context",
	} {
		var stderr strings.Builder
		require.Equal(t, cmdutil.ExitUsage, Run(t.Context(), strings.Fields(line), Streams{Err: &stderr}, cmdutil.Factory{Env: noEnv}), line)
		require.Contains(t, stderr.String(), want, line)
	}
}

func TestPreflightWarnsWhenItOverridesTheFilesNamespace(t *testing.T) {
	o := run(t, "{apiVersion: kubevirt-redfish.io/v1alpha1, kind: VirtualizedControlPlane, metadata: {name: p, namespace: a}}", nil, "preflight", "-f", "-", "-n", "b")
	require.Equal(t, "kubevirt-redfish: warning: --namespace b overrides the namespace \"a\" in the file\nkubevirt-redfish: "+errConnected.Error()+"\n", o.err)
}

func TestContextsAreCompleted(t *testing.T) {
	path := filepath.Join(t.TempDir(), "config")
	require.NoError(t, os.WriteFile(path, []byte("{apiVersion: v1, kind: Config, contexts: [{name: hosting, context: {}}]}"), 0o600))
	require.Regexp(t, "^hosting\n", run(t, "", nil, "__complete", "status", "--kubeconfig", path, "--context", "").out)
}

func TestArgumentsMayNameTheirType(t *testing.T) {
	for _, line := range []string{"eject vcp/p", "power on vcp/p", "snippets abi virtualizedcontrolplane.kubevirt-redfish.io/p"} {
		var stderr strings.Builder
		Run(t.Context(), strings.Fields(line), Streams{Err: &stderr}, cmdutil.Factory{Env: noEnv, Connect: connectTo(fake.NewClientBuilder().WithScheme(hosting.Scheme()).Build())})
		require.Contains(t, stderr.String(), `"p" not found`, line)
	}
}

func TestRestartReportsARequestThatTimedOut(t *testing.T) {
	require.Contains(t, runUntilRequest(t, "rolling-restart p", func(context.Context, string, string) error { return context.DeadlineExceeded }), "deadline exceeded")
}

func TestDoctorFailsIfItMayNotReadTheInstallation(t *testing.T) {
	require.Contains(t, runUntilRequest(t, "doctor", func(context.Context, string, string) error {
		return apierrors.NewForbidden(schema.GroupResource{}, "", errors.New("no role"))
	}), "no permission to read the installation")
}
