package doctor

import (
	"io"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"
	authorizationv1 "k8s.io/api/authorization/v1"
	corev1 "k8s.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/install"
)

// FuzzBindingIsSafeInACommand matters because the report suggests a command with these names.
func FuzzBindingIsSafeInACommand(f *testing.F) {
	f.Add(`RBAC: allowed by RoleBinding "a/b" of ClusterRole "system:c" to ServiceAccount "d/e"`)
	f.Add(`RBAC: allowed by ClusterRoleBinding "a;b" of ClusterRole "c"`)
	f.Fuzz(func(t *testing.T, reason string) {
		in := installation{reviews: map[access]authorizationv1.SubjectAccessReviewStatus{{}: {Reason: reason}}}
		b := in.bindingOf(access{})
		require.Regexp(t, `^(\w[\w.:-]*)?$`, b.name+b.namespace+b.role+b.kind)
	})
}

func FuzzDeploymentFlagsAgreeWithPflag(f *testing.F) {
	f.Add("controller --namespaces a --namespaces=b=c")
	f.Add("--namespaces=")
	f.Fuzz(func(t *testing.T, line string) {
		args := strings.Split(line, " ")
		flags := pflag.NewFlagSet("", pflag.ContinueOnError)
		flags.SetOutput(io.Discard)
		want := flags.StringArray("namespaces", nil, "")
		// Flags reads on after "--", which may belong to a wrapper, and does not expect a value that looks like the flag.
		if flags.Parse(args) != nil || slices.Contains(args, "--") || strings.Contains(line, "-namespaces -") {
			return
		}
		var w install.Workload
		w.Pod().Containers = []corev1.Container{{Args: args}}
		require.Equal(t, *want, w.Flags("namespaces"))
	})
}
