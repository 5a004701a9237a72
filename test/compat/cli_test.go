package compat

import (
	"net/http"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// sampleValues has a value of each flag type. The help shows placeholders in place of types, so a type is checked by
// parsing its sample.
var sampleValues = map[string]string{
	"bool": "false", "int": "3", "uint16": "9000", "int64": "5000000000", "duration": "1m30s", "quantity": "3Gi",
	"string": "text", "strings": "a,b", "stringSlice": "a,b", "stringArray": `a "b`, "stringToString": "a=true,b=false",
}

func TestReleasedCommandsAndFlagsAreAccepted(t *testing.T) {
	t.Parallel()
	type flag struct{ Name, Shorthand, Type, Default, Implied string }
	// Only the parts that pflag generates: shorthand, name, the value implied by a bare flag, and the default.
	helpLine := regexp.MustCompile(`(?m)^  (?:-(\w),|   ) --([\w-]+)(?:\[=true\|false\]| \S+\[="(.*?)"\])? .*?(?:\(default "?([^ "]*)"?\))?$`)
	for command, flags := range decode[map[string][]flag](t, baseline.read(t, "flags.yaml")) {
		t.Run(command, func(t *testing.T) {
			args := append(strings.Fields(command)[1:], "--help")
			for _, f := range flags {
				args = append(args, "--"+f.Name+"="+sampleValues[f.Type])
			}
			process := harness.Product(t).Start(t, nil, args...)
			require.Zero(t, process.Exit(t))
			require.Regexp(t, `Usage:\s+`+command+`\s`, process.Out.String())

			current := map[string]flag{}
			for _, match := range helpLine.FindAllStringSubmatch(process.Out.String()+allFlagUsages(t, command), -1) {
				current[match[2]] = flag{Name: match[2], Shorthand: match[1], Implied: match[3], Default: match[4]}
			}
			for _, want := range flags {
				got := current[want.Name]
				got.Type = want.Type
				if want.Shorthand == "" {
					got.Shorthand = "" // adding one is compatible
				}
				require.Equal(t, want, got)
			}
		})
	}
}

// allFlagUsages also has the flags that the command's help leaves out.
func allFlagUsages(t *testing.T, command string) string {
	t.Helper()
	c, _, err := cli.Tree(cli.Streams{}, cmdutil.Factory{}).Find(strings.Fields(command)[1:])
	require.NoError(t, err)
	c.Flags().VisitAll(func(f *pflag.Flag) { f.Hidden = false })
	return c.Flags().FlagUsages()
}

func TestReleasedConfigKeysAreAccepted(t *testing.T) {
	t.Parallel()
	harness.Product(t).Start(t, nil, "config", "check", baseline.path(t, "config.yaml")).Finish(t, 0) // fails on unknown keys
}

// The server ignores a value that looks like a Service address and logs the variable's name, which proves that it was read.
func TestReleasedEnvironmentVariablesAreRead(t *testing.T) {
	t.Parallel()
	env := []string{"CONFIG_PATH=" + baseline.path(t, "server.yaml")}
	names := strings.Fields(baseline.read(t, "environment.txt"))
	for _, name := range names {
		env = append(env, name+"=tcp://ignored")
	}
	server := harness.Product(t).Serve(t, env, "--simulate")
	require.Equal(t, http.StatusOK, server.With(admin).Do(t, "GET /redfish/v1/Chassis/vms", nil).Status, "CONFIG_PATH")
	require.Zero(t, server.Terminate(t))
	require.Subset(t, regexp.MustCompile(`[A-Z]+_\w+`).FindAllString(server.Log.String(), -1), names)
}
