package cli

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

func TestAdoptValidatesArgumentsBeforeConnecting(t *testing.T) {
	for _, c := range []struct {
		args []string
		want string
	}{
		{nil, "either VM names or --selector"},
		{[]string{"prod", "--selector", " "}, "either VM names or --selector"},
		{[]string{"prod", "a", "--selector", "a=b"}, "either VM names or --selector"},
		{[]string{"prod", "--selector", "a=("}, "--selector: "},
		{[]string{"Prod", "a"}, "lowercase"},
		{[]string{"prod", "a", "--timeout", "0s"}, "--timeout must be positive"},
	} {
		result := run(t, "", nil, append([]string{"adopt"}, c.args...)...)
		require.Equal(t, cmdutil.ExitUsage, result.code, c.args)
		require.Contains(t, result.err, c.want)
	}
}
