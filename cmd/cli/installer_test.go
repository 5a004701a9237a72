package cli

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
)

func TestSnippetsAndBootValidateArgumentsBeforeConnecting(t *testing.T) {
	const boot = "boot prod --iso http://images.test/a.iso "
	for line, want := range map[string]string{
		"snippets abi":                                            "the name of a control plane",
		"snippets upi prod":                                       "one of abi, ipi",
		"snippets abi prod --bmc-url bmc.test":                    "--bmc-url",
		"boot prod --iso ftp://images.test/a.iso":                 "the path of a file, or an http",
		boot + "--uploadproxy-url https://cdi.test":               "only if --iso is a file",
		boot + "vm/a":                                             "all must be",
		boot + "-l a":                                             "mutually exclusive",
		"eject --selector=":                                       "--selector is empty",
		"eject vm/":                                               "must be vm/NAME",
		"eject vm/a --member a":                                   "only to a control plane",
		"console vm/a vm/b":                                       "requires one system",
		"list a":                                                  "unexpected argument",
		"snippets ztp prod --target-namespace No_Good":            "--target-namespace",
		"snippets hosted prod --infraenv No_Good":                 "--infraenv",
		boot + "--member=":                                        "--member is empty",
		"snippets abi --selector=":                                "--selector is empty",
		"snippets abi -l a=(":                                     "--selector: ",
		"snippets abi -l a --username u":                          "must be used together",
		"snippets abi prod --username u --password-file doc.go":   "requires --selector",
		"snippets abi -l a --username u:v --password-file doc.go": "--username must be",
		"snippets abi -l a --username u --password-file absent":   "--password-file: cannot open the file: no such file",
		"snippets abi prod --ca-file doc.go":                      "no PEM certificate",
		"snippets abi prod --ca-file a --insecure":                "mutually exclusive",
		"boot prod":                                               "--iso is required",
		"boot --iso http://images.test/a.iso":                     "the name of one control plane",
		boot + "--timeout 0":                                      "must be positive",
		boot + "--insecure --ca-file a":                           "mutually exclusive",
		boot + "--ca-file doc.go":                                 "no PEM certificate",
	} {
		var stderr strings.Builder
		require.Equal(t, cmdutil.ExitUsage, Run(t.Context(), strings.Fields(line), Streams{Err: &stderr}, cmdutil.Factory{Env: noEnv}), line)
		require.Contains(t, stderr.String(), want)
	}
}
