package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

func TestReplaceValidatesArgumentsBeforeConnecting(t *testing.T) {
	const replace = "replace prod-0 --iso http://images.test/a.iso "
	for line, want := range map[string]string{
		"replace":               "one member's VM",
		"replace prod-0 prod-1": "several members need --target-kubeconfig",
		"replace prod-0 vm/prod-0 --target-kubeconfig doc.go":   "only once",
		"replace prod-0 --target-kubeconfig doc.go":             "not a valid kubeconfig",
		"replace prod-0 --target-kubeconfig=":                   "the name of a file is required",
		"replace prod-0 --target-kubeconfig doc.go --left-etcd": "cannot be combined",
		"replace prod-0 --iso ftp://images.test/a.iso":          "the path of a file",
		"replace prod-0 --iso=":                                 "--iso is required",
		"replace prod-0 --iso-insecure":                         "--iso is required",
		"replace prod-0 --bmc-url bmc.test":                     "--bmc-url",
		"replace prod-0 --timeout 0":                            "must be positive",
		replace + "--bmc-url bmc.test":                          "--bmc-url",
		replace + "--ca-file doc.go":                            "no PEM certificate",
	} {
		var stderr strings.Builder
		require.Equal(t, cmdutil.ExitUsage, Run(t.Context(), strings.Fields(line), Streams{Err: &stderr}, cmdutil.Factory{Env: noEnv}), line)
		require.Contains(t, stderr.String(), want)
	}
}

// A user passes the same flags to every command, also for a dry run or a member that starts from a disk image.
func TestReplaceNeedsNoISOForTheFlagsOfOtherCommands(t *testing.T) {
	f := variables{cmdutil.PasswordVariable: "unused"}.withoutCluster(errConnected)
	for _, flags := range []string{"--bmc-url https://bmc.test", "--insecure", "--server-namespace bmc", "-u admin", "--accept-risk ImageUnchecked"} {
		require.Contains(t, requireLine(t, f, "replace prod-0 "+flags, cmdutil.ExitFailure), errConnected.Error())
	}
}
