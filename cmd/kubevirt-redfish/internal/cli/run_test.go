package cli

import (
	"bytes"
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/kubevirt-redfish/internal/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

type runResult struct {
	code     int
	out, err string
	serve    *ServeOptions
	simulate *SimulateOptions
	imported *ImportOptions
	lint     *LintOptions
}

func run(t *testing.T, stdin string, fail error, args ...string) runResult {
	var o runResult
	var out, errOut bytes.Buffer
	o.code = Run(t.Context(), args, Streams{In: strings.NewReader(stdin), Out: &out, Err: &errOut}, Commands{
		Serve:     func(_ context.Context, options ServeOptions) error { o.serve = &options; return fail },
		Simulate:  func(_ context.Context, options SimulateOptions) error { o.simulate = &options; return fail },
		Import:    func(_ context.Context, options ImportOptions) error { o.imported = &options; return fail },
		Preflight: func(context.Context, *Connection, PreflightOptions) error { return fail },
		Connect:   connectTo(nil),
		Lint:      func(_ context.Context, _ *Connection, options LintOptions) error { o.lint = &options; return fail },
	})
	o.out, o.err = out.String(), errOut.String()
	return o
}

func TestFlagsReachTheCommands(t *testing.T) {
	tests := map[string]struct {
		args     []string
		serve    *ServeOptions
		simulate *SimulateOptions
	}{
		"serve is the default":      {nil, &ServeOptions{}, nil},
		"serve":                     {[]string{"serve"}, &ServeOptions{}, nil},
		"flags without the command": {[]string{"--config", "a", "--listen=:1"}, &ServeOptions{Config: "a", Listen: ":1"}, nil},
		"old style":                 {[]string{"-config", "/app/config/config.yaml"}, &ServeOptions{Config: "/app/config/config.yaml"}, nil},
		"old style with =":          {[]string{"-config=a", "-kubeconfig=b"}, &ServeOptions{Config: "a", Cluster: kubeconfig.Flags{Path: "b"}}, nil},
		"old style after serve":     {[]string{"serve", "-kubeconfig", "b"}, &ServeOptions{Cluster: kubeconfig.Flags{Path: "b"}}, nil},
		"all serve flags": {
			[]string{"serve", "--config=a", "--listen=:1", "--metrics-listen=:2", "--simulate=f.yaml", "--admin-password-file=p", "--kubeconfig-out=k"},
			&ServeOptions{Config: "a", Listen: ":1", MetricsListen: ":2", Simulate: true, Fleet: "f.yaml", AdminPasswordFile: "p",
				ClusterOptions: ClusterOptions{KubeconfigOut: "k"}}, nil,
		},
		"simulate the sample": {[]string{"--simulate"}, &ServeOptions{Simulate: true}, nil},
		"simulate a fleet":    {[]string{"serve", "--simulate=f.yaml"}, &ServeOptions{Simulate: true, Fleet: "f.yaml"}, nil},
		"simulator alone":     {[]string{"simulate"}, nil, &SimulateOptions{Listen: "127.0.0.1:6443"}},
		"all simulate flags": {
			[]string{"simulate", "--listen=:1", "--kubeconfig-out=k", "--vms=5"},
			nil, &SimulateOptions{Listen: ":1", VMs: 5, ClusterOptions: ClusterOptions{KubeconfigOut: "k"}},
		},
		"simulator with fixed credentials": {
			[]string{"simulate", "--tls-cert=c", "--tls-key=k", "--tls-ca=a", "--token-file=t"},
			nil, &SimulateOptions{Listen: "127.0.0.1:6443", TLSCert: "c", TLSKey: "k", TLSCA: "a", TokenFile: "t"},
		},
		"older cluster with faults": {
			[]string{"simulate", "--kubevirt=1.8", "--cdi=1.65", "--gates=A=true,B=false", "--fault=drop times=1", "--fault", "verb=get hang"},
			nil, &SimulateOptions{Listen: "127.0.0.1:6443", ClusterOptions: ClusterOptions{KubeVirt: "1.8", CDI: "1.65",
				Gates: map[string]bool{"A": true, "B": false}, Faults: []string{"drop times=1", "verb=get hang"}}},
		},
		"serving an older cluster": {[]string{"--simulate", "--kubevirt=1.7"}, &ServeOptions{Simulate: true, ClusterOptions: ClusterOptions{KubeVirt: "1.7"}}, nil},
		"simulator with a fleet":   {[]string{"simulate", "--fleet=f"}, nil, &SimulateOptions{Listen: "127.0.0.1:6443", Fleet: "f"}},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, runResult{serve: test.serve, simulate: test.simulate}, run(t, "", nil, test.args...))
		})
	}
}

func TestUsageErrorsExitWithTwoAndOneLine(t *testing.T) {
	tests := map[string]struct {
		args []string
		want string
	}{
		"unknown flag":             {[]string{"serve", "--port=1"}, "unknown flag: --port (see kubevirt-redfish serve --help)"},
		"drain without --check":    {[]string{"drain", "a"}, "drain requires --check and node names; use maintain to drain them (see kubevirt-redfish drain --help)"},
		"no nodes":                 {[]string{"maintain", "--follow"}, "maintain requires either node names or --selector (see kubevirt-redfish maintain --help)"},
		"a blank selector":         {[]string{"maintain", "-l", " "}, "maintain requires either node names or --selector (see kubevirt-redfish maintain --help)"},
		"invalid hold":             {[]string{"maintain", "a", "--hold=5"}, `--hold: "5" must be release, reboot, or a duration such as 10m (see kubevirt-redfish maintain --help)`},
		"a BMC with a path":        {[]string{"controller", "--bmc-url=https://a/redfish"}, `--bmc-url: "https://a/redfish" must have the form https://HOST[:PORT]`},
		"unknown flag at root":     {[]string{"--port=1"}, "unknown flag: --port (see kubevirt-redfish --help)"},
		"unknown old style":        {[]string{"-port", "1"}, "unknown shorthand flag: 'p' in -port (see kubevirt-redfish --help)"},
		"unknown command":          {[]string{"fly"}, `unknown command "fly" (see kubevirt-redfish --help)`},
		"misspelled command":       {[]string{"simulat"}, `unknown command "simulat"; did you mean simulate? (see kubevirt-redfish --help)`},
		"transposed letters":       {[]string{"stauts"}, `unknown command "stauts"; did you mean status? (see kubevirt-redfish --help)`},
		"fleet without =":          {[]string{"--simulate", "f.yaml"}, `unexpected argument "f.yaml"; use --simulate=FILE for a fleet file (see kubevirt-redfish --help)`},
		"the same after serve":     {[]string{"serve", "--simulate", "f.yaml"}, `unexpected argument "f.yaml"; use --simulate=FILE for a fleet file (see kubevirt-redfish serve --help)`},
		"argument":                 {[]string{"serve", "now"}, `unexpected argument "now" (see kubevirt-redfish serve --help)`},
		"password without sim":     {[]string{"--admin-password-file=p"}, "--admin-password-file requires --simulate; define users in the configuration file"},
		"cluster and simulation":   {[]string{"--simulate", "--kubeconfig=k"}, "--simulate and --kubeconfig are mutually exclusive"},
		"fleet and count":          {[]string{"simulate", "--fleet=f", "--vms=1"}, "--fleet and --vms are mutually exclusive"},
		"zero VMs":                 {[]string{"simulate", "--vms=0"}, "--vms must be at least 1"},
		"key without certificate":  {[]string{"simulate", "--tls-key=k"}, "--tls-cert and --tls-key must be set together"},
		"CA without certificate":   {[]string{"simulate", "--tls-ca=a"}, "--tls-ca requires --tls-cert and --tls-key"},
		"invalid gate value":       {[]string{"simulate", "--gates=A=perhaps"}, "--gates: A=perhaps must be true or false"},
		"fault without --simulate": {[]string{"--fault=drop"}, "--fault requires --simulate"},
		"invalid lint selector":    {[]string{"lint", "--selector=a=b=c"}, "--selector: found '=', expected: ',' or 'end of string'"},
		"invalid lint format":      {[]string{"lint", "-o", "wide"}, `invalid argument "wide" for "-o, --output" flag: must be text, json or yaml (see kubevirt-redfish lint --help)`},
		"invalid boot mode":        {[]string{"lint", "--boot-mode=BIOS"}, `--boot-mode: "BIOS" must be one of UEFI, UEFISecureBoot, legacy`},
		"create-config":            {[]string{"-create-config", "x"}, "--create-config is not supported; start from the documented example and validate it with: kubevirt-redfish config check FILE"},
		"config alone":             {[]string{"config"}, "missing subcommand: use config check FILE"},
		"check without a file":     {[]string{"config", "check"}, "config check requires one FILE"},
		"check of a missing file":  {[]string{"config", "check", "/nowhere"}, "/nowhere: the file does not exist"},
		"password as an argument":  {[]string{"hash-password", "geheim"}, "the password is read from standard input, not from the arguments (see kubevirt-redfish hash-password --help)"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, runResult{code: ExitUsage, err: "kubevirt-redfish: " + test.want + "\n"}, run(t, "", nil, test.args...))
		})
	}
}

func TestLintFlags(t *testing.T) {
	everything, err := labels.Parse("")
	require.NoError(t, err)
	tests := map[string]struct {
		args []string
		want LintOptions
	}{
		"none": {[]string{"lint"}, LintOptions{Output: Text, Audit: vmpolicy.Options{Selector: everything}}},
		"all": {
			[]string{"lint", "-n", "cp1", "-l", "a=b", "--kubeconfig=k", "--boot-mode=UEFI", "--accept=pinned-disk,members", "--accept=firmware", "-o", "json"},
			LintOptions{Namespace: "cp1", Output: JSON, Audit: vmpolicy.Options{
				Selector: labels.SelectorFromSet(labels.Set{"a": "b"}), Firmware: vmpolicy.FirmwareUEFI,
				Accepted: []vmpolicy.Rule{vmpolicy.RulePinnedDisk, vmpolicy.RuleMembers, vmpolicy.RuleFirmware},
			}},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) { require.Equal(t, runResult{lint: &test.want}, run(t, "", nil, test.args...)) })
	}
}

func TestFindingsHaveTheirOwnExitCode(t *testing.T) {
	for code, err := range map[int]error{ExitFindings: Findings(2), ExitFailure: errors.New("no cluster"), ExitOK: nil} {
		require.Equal(t, code, run(t, "", err, "lint").code)
	}
	require.Equal(t, "kubevirt-redfish: 2 findings\n", run(t, "", Findings(2), "lint").err)
	require.Equal(t, "kubevirt-redfish: 1 finding\n", run(t, "", Findings(1), "lint").err)
	o := run(t, "", nil, "lint", "--accept=nothing")
	require.Equal(t, ExitUsage, o.code)
	require.Contains(t, o.err, "kubevirt-redfish: --accept: \"nothing\" must be one of members, ")
}

func TestServeExitCodes(t *testing.T) {
	_, missing := config.FindFile("", func(string) (string, bool) { return "", false })
	require.Error(t, missing)
	tests := map[string]struct {
		err  error
		code int
		want string
	}{
		"failure":       {errors.New("listen: address\nin use"), ExitFailure, "kubevirt-redfish: listen: address in use\n"},
		"configuration": {missing, ExitUsage, "kubevirt-redfish: " + missing.Error() + "\n"},
		"missing CRD": {
			&meta.NoKindMatchError{}, ExitFailure,
			"kubevirt-redfish: a CRD is missing; install KubeVirt, CDI and kubevirt-redfish: " + (&meta.NoKindMatchError{}).Error() + "\n",
		},
		"nothing":         {nil, ExitOK, ""},
		"interrupted":     {context.Canceled, ExitFailure, "kubevirt-redfish: context canceled\n"},
		"several in file": {config.Problems{{Path: "a", Text: "x"}, {Path: "b", Line: 2, Text: "y"}}, ExitUsage, "kubevirt-redfish: a: x\nkubevirt-redfish: b (line 2): y\n"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			o := run(t, "", test.err, "serve")
			require.Equal(t, test.code, o.code)
			require.Equal(t, test.want, o.err)
		})
	}
}

func TestConfigCheck(t *testing.T) {
	path := filepath.Join(t.TempDir(), "config.yaml")
	write := func(more string) {
		content := "chassis: [{name: lab, namespace: vms}]\n" +
			"authentication: {users: [{username: admin, password: pw-A, chassis: [lab]}]}\n" + more
		require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	}
	write("")
	require.Equal(t, runResult{out: path + ": ok\n"}, run(t, "", nil, "config", "check", path))

	content, err := os.ReadFile(path)
	require.NoError(t, err)
	require.Equal(t, runResult{out: "-: ok\n"}, run(t, string(content), nil, "config", "check", "-"))

	write("servers: {}\nserver: {port: none}\n")
	require.Equal(t, runResult{code: ExitUsage, err: "" +
		"kubevirt-redfish: " + path + ": servers (line 3): unknown key; did you mean server?\n" +
		"kubevirt-redfish: " + path + `: server.port (line 4): must be a whole number, not "none"` + "\n",
	}, run(t, "", nil, "config", "check", path))
}

func TestConfigCheckPrintsWarningsAndHints(t *testing.T) {
	const content = `chassis: [{name: a, namespace: blue}, {name: b, namespace: blue}, {name: c, namespace: red}]
authentication:
  users:
  - {username: one, password: pw, chassis: [a, b], role: ""}
  - {username: two, password: pw, chassis: [a, c]}
  - {username: all, password: pw, chassis: ["*"]}
`
	path := filepath.Join(t.TempDir(), "config.yaml")
	warning := "kubevirt-redfish: warning: " + path + ": authentication.users[0].role (line 4): is empty, so the user is ReadOnly\n"
	require.NoError(t, os.WriteFile(path, []byte(content+"system_id_convention: enhanced\n"), 0o600))
	require.Equal(t, runResult{out: path + ": ok\n", err: warning}, run(t, "", nil, "config", "check", path))

	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	o := run(t, "", nil, "config", "check", path)
	require.Equal(t, ExitOK, o.code)
	require.Regexp(t, "^"+regexp.QuoteMeta(warning)+".*hint: .*two sees 2 namespaces with legacy IDs.*enhanced\n.*hint: .*all sees 2 .*\n$", o.err)
}

func TestOversizedFilesAreUsageErrors(t *testing.T) {
	path := filepath.Join(t.TempDir(), "agent.iso")
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	require.NoError(t, os.Truncate(path, 20<<20))
	for limit, args := range map[string][]string{"4 MiB": {"config", "check", path}, "16 MiB": {"preflight", "-f", path}} {
		o := run(t, "", nil, args...)
		require.Equal(t, ExitUsage, o.code)
		require.Contains(t, o.err, "larger than the limit of "+limit)
	}
}

func TestYAMLErrorMentionsTabs(t *testing.T) {
	path := filepath.Join(t.TempDir(), "input.yaml")
	require.NoError(t, os.WriteFile(path, []byte("metadata:\n\tname: a\n"), 0o600))
	for _, args := range [][]string{{"config", "check", path}, {"preflight", "-f", path}} {
		require.Regexp(t, "line 2: .*indent with spaces, not tabs", run(t, "", nil, args...).err)
	}
}

func TestYAMLErrorSuggestsQuotes(t *testing.T) {
	path := filepath.Join(t.TempDir(), "config.yaml")
	require.NoError(t, os.WriteFile(path, []byte("authentication:\n  users: [{chassis: [*]}]\n"), 0o600))
	require.Regexp(t, `line 2: .*quote values that start with \*`, run(t, "", nil, "config", "check", path).err)
}

func TestHashPassword(t *testing.T) {
	for name, stdin := range map[string]string{
		"line": "pw-A\n", "no line end": "pw-A", "Windows line end": "pw-A\r\n", "more lines": "pw-A\nignored\n",
		"byte-order mark": "\ufeffpw-A\n", "UTF-16": "\xff\xfep\x00w\x00-\x00A\x00\r\x00\n\x00",
	} {
		t.Run(name, func(t *testing.T) {
			o := run(t, stdin, nil, "hash-password")
			require.Equal(t, ExitOK, o.code, o.err)
			c := config.ForSimulation("", []string{"lab"})
			c.Authentication.Users[0].Password = config.Password{Hash: strings.TrimSpace(o.out)}
			accounts, err := c.Accounts()
			require.NoError(t, err)
			directory, err := auth.NewDirectory(accounts...)
			require.NoError(t, err)
			requireLogin(t, directory, "pw-A")
		})
	}
	o := run(t, "\n", nil, "hash-password")
	require.Equal(t, runResult{code: ExitFailure, err: "kubevirt-redfish: the password is empty\n"}, o)
	o = run(t, "pw-A \n", nil, "hash-password")
	require.Equal(t, ExitOK, o.code)
	require.Contains(t, o.err, "warning: the password starts or ends with white space")
}

func requireLogin(t *testing.T, d *auth.Directory, password string) {
	a, err := auth.NewAuthenticator(auth.Options{})
	require.NoError(t, err)
	a.SetDirectory(d)
	r := httptest.NewRequestWithContext(t.Context(), http.MethodGet, "/", nil)
	r.SetBasicAuth("admin", password)
	_, err = a.Authenticate(r)
	require.NoError(t, err)
}

func TestVersionAndHelp(t *testing.T) {
	for _, args := range [][]string{{"version"}, {"--version"}, {"-version"}} {
		o := run(t, "", nil, args...)
		require.Equal(t, runResult{out: "kubevirt-redfish " + CurrentBuild().String() + "\n"}, o)
	}
	o := run(t, "", nil, "--help")
	require.Equal(t, ExitOK, o.code)
	require.Nil(t, o.serve)
	for _, word := range []string{"serve", "simulate", "config", "hash-password", "lint", "version", "--simulate", "--admin-password-file", "completion", "Maintain nodes:"} {
		require.Contains(t, o.out, word)
	}
}

func TestEveryCommandAndFlagIsDocumented(t *testing.T) {
	manual, err := os.ReadFile("../../../../README.md")
	require.NoError(t, err)
	require.NoError(t, filepath.WalkDir("../../../../docs", func(path string, _ os.DirEntry, err error) error {
		if err != nil || filepath.Ext(path) != ".md" {
			return err
		}
		page, err := os.ReadFile(path)
		manual = append(manual, page...)
		return err
	}))
	isDocumented := func(pattern string) bool { return regexp.MustCompile(pattern).Match(manual) }
	queue := []*cobra.Command{newRoot(Streams{}, Commands{})}
	var flags int
	for ; len(queue) > 0; queue = queue[1:] {
		c := queue[0]
		if c.Hidden {
			continue
		}
		queue = append(queue, c.Commands()...)
		require.True(t, isDocumented(c.CommandPath()+`\b`), "command %s is not documented", c.CommandPath())
		c.Flags().VisitAll(func(f *pflag.Flag) {
			flags++
			require.True(t, isDocumented("--"+f.Name+"[^a-z-]"), "flag --%s of %s is not documented", f.Name, c.CommandPath())
		})
	}
	require.Greater(t, flags, 20)
}
