package cli

import (
	"errors"
	"slices"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

// normalizeLegacyFlags rewrites the single-dash flags of older deployments, such as -config FILE.
func normalizeLegacyFlags(args []string) ([]string, error) {
	args = slices.Clone(args)
	for i, arg := range args {
		if arg == "--" {
			break
		}
		name, _, _ := strings.Cut(arg, "=")
		switch name {
		case "-config", "-kubeconfig", "-version":
			args[i] = "-" + arg
		case "-create-config", "--create-config":
			return nil, cmdutil.UsageError(errors.New(
				"--create-config is not supported; start from the documented example and validate it with: " +
					cmdutil.Program + " config check FILE"))
		}
	}
	return args, nil
}

// moveVerboseFlag puts a leading -v behind the command. Without a command, it is short for --version.
func moveVerboseFlag(args []string) []string {
	if len(args) < 2 || args[0] != "-v" || strings.HasPrefix(args[1], "-") {
		return args
	}
	return append([]string{args[1], args[0]}, args[2:]...)
}
