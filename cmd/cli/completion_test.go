package cli

import (
	"context"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"
	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/client/fake"
	"sigs.k8s.io/controller-runtime/pkg/client/interceptor"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
)

// complete returns the candidates for the end of line, and cobra's directive: ":4" offers no files, and ":0" does.
func complete(t *testing.T, f cmdutil.Factory, line string) string {
	t.Helper()
	var out, stderr strings.Builder
	require.Zero(t, Run(t.Context(), strings.Split("__complete "+line, " "), Streams{Out: &out, Err: &stderr}, f), stderr.String())
	return strings.Join(strings.Fields(out.String()), " ")
}

func TestCompletionOffersWhatTheCommandTakes(t *testing.T) {
	named := func(namespace, name string) metav1.ObjectMeta {
		return metav1.ObjectMeta{Namespace: namespace, Name: name}
	}
	member := func(name, plane string) client.Object {
		return &kubevirtv1.VirtualMachine{ObjectMeta: metav1.ObjectMeta{Namespace: "cp1", Name: name, Labels: map[string]string{markers.Cluster: plane}}}
	}
	c := fake.NewClientBuilder().WithScheme(hosting.Scheme()).WithObjects(
		&corev1.Namespace{ObjectMeta: named("", "cp1")}, &corev1.Namespace{ObjectMeta: named("", "cp2")},
		&corev1.Node{ObjectMeta: named("", "a")}, &corev1.Node{ObjectMeta: named("", "b")}, &v1alpha1.HostMaintenance{ObjectMeta: named("", "kernel")},
		&v1alpha1.VirtualizedControlPlane{ObjectMeta: named("cp1", "prod")}, &v1alpha1.VirtualizedControlPlane{ObjectMeta: named("cp2", "test")},
		member("prod-0", "prod"), member("prod-1", "prod"), member("old-0", "old"), &kubevirtv1.VirtualMachine{ObjectMeta: named("cp1", "web")},
	).Build()
	for line, want := range map[string]string{
		"status -n ":                            "cp1 cp2 :4",
		"controller --namespaces cp1,":          "cp1,cp2 :4",
		"status ":                               "old prod test :4",
		"status -n cp2 ":                        "test :4",
		"status prod ":                          ":4",
		"status -o ":                            "json name text wide yaml :4",
		"rolling-restart ":                      "prod :4",
		"connect -n cp2 vcp/":                   "vcp/test :4",
		"rolling-restart vcp/prod --member ":    "prod-0 prod-1 :4",
		"rolling-restart prod --member prod-0,": "prod-0,prod-1 :4",
		"rolling-restart --member ":             "old-0 prod-0 prod-1 :4",
		"adopt ":                                ":4",
		"adopt new w":                           "web :4",
		"maintain a ":                           "b :4",
		"maintain --name ":                      "kernel :4",
		"maintain --hold reb":                   "reboot :4",
		"check-drain node/":                     "node/a node/b :4",
		"release ":                              "a b :4",
		"release vm/":                           ":4",
		"abort ":                                "kernel :4",
		"override a --control-plane ":           "cp1/old cp1/prod cp2/test :4",
		"doctor ":                               ":4",
		"doctor --timeout ":                     ":4",
		"doctor --kubeconfig ":                  ":0",
		"preflight -f ":                         ":0",
		"config check ":                         ":0",
		"fsync-probe --dir ":                    ":16",
	} {
		t.Run(line, func(t *testing.T) {
			require.Equal(t, want, complete(t, cmdutil.Factory{Env: noEnv, Connect: connectTo(c)}, line))
		})
	}
}

func TestCompletionUsesTheSelectedClusterAndHidesErrors(t *testing.T) {
	var selected kubeconfig.Flags
	f := cmdutil.Factory{Env: noEnv, Connect: func(_ context.Context, flags kubeconfig.Flags) (*cmdutil.Connection, error) {
		selected = flags
		return nil, errConnected
	}}
	require.Equal(t, ":4", complete(t, f, "release --kubeconfig file --context hosting --as alice "))
	require.Equal(t, []string{"file", "hosting", "alice"}, []string{selected.Path, selected.Context, selected.User})
}

func TestCompletionGivesUpOnASilentCluster(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := interceptor.NewClient(nil, interceptor.Funcs{List: func(ctx context.Context, _ client.WithWatch, _ client.ObjectList, _ ...client.ListOption) error {
			<-ctx.Done()
			return ctx.Err()
		}})
		start := time.Now()
		require.Equal(t, ":4", complete(t, cmdutil.Factory{Env: noEnv, Connect: connectTo(c)}, "status "))
		require.Equal(t, 2*time.Second, time.Since(start))
	})
}

// Completion depends on them too.
func TestPlaceholdersAreNeitherValuesNorGoTypes(t *testing.T) {
	var wrong []string
	for _, command := range newRoot(Streams{}, cmdutil.Factory{}).Commands() {
		command.Flags().VisitAll(func(flag *pflag.Flag) {
			if placeholder, _ := pflag.UnquoteUsage(flag); placeholder != strings.ToUpper(placeholder) {
				wrong = append(wrong, command.Name()+" --"+flag.Name+" "+placeholder)
			}
		})
	}
	require.Empty(t, wrong)
}
