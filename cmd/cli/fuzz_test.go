package cli

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// FuzzCommandLine parses flags and names, but neither validates nor runs the command: that would open files and
// connections.
func FuzzCommandLine(f *testing.F) {
	for _, line := range []string{
		"-config=a.yaml -- -version", "controller --namespaces b,a --namespaces a", "maintain node/a --drain-timeout 90.4s --dry-run=server -o yaml",
		"eject vm/a VirtualMachines/b", "eject vm/a vcp/b", "list -l role=worker,!a", "list --selector=",
	} {
		f.Add(line)
	}
	f.Fuzz(func(t *testing.T, line string) {
		args, err := normalizeLegacyFlags(strings.Split(line, " "))
		if err != nil {
			return
		}
		command, args, err := newRoot(Streams{Out: io.Discard, Err: io.Discard}, cmdutil.Factory{Env: noEnv}).Find(args)
		if err != nil || command.ParseFlags(args) != nil {
			return
		}
		command.Flags().Visit(func(flag *pflag.Flag) {
			if strings.HasPrefix(fmt.Sprintf("%T", flag.Value), "*pflag.") {
				return
			}
			value := flag.Value.String()
			require.NoError(t, flag.Value.Set(value), flag.Name)
			require.Equal(t, value, flag.Value.String(), flag.Name)
		})
		if command.Flag("selector") == nil {
			return
		}
		if vms, err := cmdutil.ParseVMs(command, command.Flags().Args()); err == nil && vms.IsSet() {
			require.Len(t, vms.Names, command.Flags().NArg(), "no argument is ignored")
			require.True(t, vms.Labels == nil || !vms.Labels.Empty(), "nothing selects all VMs")
			for _, name := range vms.Names {
				require.Regexp(t, `^[^/]+$`, name)
			}
		}
	})
}
