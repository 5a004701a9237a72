package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"k8s.io/apimachinery/pkg/api/meta"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/kubeconfig"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/config"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/version"
)

// TestMain hides the user's cluster. client-go reads these variables itself, so a command that wrongly accepts its arguments would
// run there.
func TestMain(m *testing.M) {
	if err := errors.Join(os.Setenv("KUBECONFIG", os.DevNull), os.Unsetenv("KUBERNETES_SERVICE_HOST")); err != nil {
		panic(err)
	}
	m.Run()
}

type runResult struct {
	code     int
	out, err string
}

// run executes a command whose connection to the cluster fails with fail, or errConnected if that is nil.
func run(t *testing.T, stdin string, fail error, args ...string) runResult {
	var out, errOut bytes.Buffer
	code := Run(t.Context(), args, Streams{In: strings.NewReader(stdin), Out: &out, Err: &errOut}, cmdutil.Factory{
		Env: noEnv,
		Connect: func(context.Context, kubeconfig.Flags) (*cmdutil.Connection, error) {
			return nil, cmp.Or(fail, errConnected)
		},
	})
	return runResult{code: code, out: out.String(), err: errOut.String()}
}

var errConnected = errors.New("the arguments were accepted")

func noEnv(string) (string, bool) { return "", false }

// serve fails on its kubeconfig before it starts anything, which shows that the flag has reached it.
func TestServeIsTheDefaultAndTakesLegacyFlags(t *testing.T) {
	for _, line := range []string{
		"--kubeconfig absent", "-kubeconfig absent -config /app/config/config.yaml", "-config=a -kubeconfig=absent", "serve -kubeconfig absent",
	} {
		o := run(t, "", nil, strings.Fields(line)...)
		require.Equal(t, cmdutil.ExitFailure, o.code, line)
		require.Contains(t, o.err, "kubevirt-redfish: kubeconfig absent: ", line)
	}
}

func TestUsageErrorsExitWithTwoAndOneLine(t *testing.T) {
	const noISO = "--rehearse needs --iso with an http or https URL, without credentials, that the cluster can download"
	tests := map[string]struct {
		args []string
		want string
	}{
		"unknown flag":              {[]string{"serve", "--port=1"}, "unknown flag: --port (see kubevirt-redfish serve --help)"},
		"kubectl's verb":            {[]string{"drain", "a"}, `unknown command "drain"; did you mean check-drain or maintain? (see kubevirt-redfish --help)`},
		"unknown command's flags":   {[]string{"restart", "prod", "--member", "a"}, `unknown command "restart"; did you mean rolling-restart? (see kubevirt-redfish --help)`},
		"mistyped flag":             {[]string{"status", "--wach"}, "unknown flag: --wach; did you mean --watch? (see kubevirt-redfish status --help)"},
		"another program's consent": {[]string{"boot", "--yes"}, "unknown flag: --yes; leave it out, and a refusal says how to avoid each risk, or which ID accepts it in --accept-risk (see kubevirt-redfish boot --help)"},
		"mistyped action":           {[]string{"power", "of", "a"}, `power requires status, on, off or restart, not "of"; did you mean off? (see kubevirt-redfish power --help)`},
		"no nodes":                  {[]string{"maintain", "--follow"}, "maintain requires either node names or --selector (see kubevirt-redfish maintain --help)"},
		"a blank selector":          {[]string{"maintain", "-l", " "}, "maintain requires either node names or --selector (see kubevirt-redfish maintain --help)"},
		"invalid hold":              {[]string{"maintain", "a", "--hold=5"}, `--hold: "5" must be release, reboot, or a duration such as 10m (see kubevirt-redfish maintain --help)`},
		"a BMC with a path":         {[]string{"controller", "--bmc-url=https://a/redfish"}, `--bmc-url must have the form https://HOST[:PORT]`},
		"unknown flag at root":      {[]string{"--port=1"}, "unknown flag: --port (see kubevirt-redfish --help)"},
		"unknown old style":         {[]string{"-port", "1"}, "unknown shorthand flag: -p (see kubevirt-redfish --help)"},
		"password after a flag":     {[]string{"list", "-pgeheim"}, "unknown shorthand flag: -p (see kubevirt-redfish list --help)"},
		"password for its file":     {[]string{"simulate", "--token-file=geheim"}, "--token-file: cannot open the file: no such file or directory"},
		"unknown command":           {[]string{"fly"}, `unknown command "fly" (see kubevirt-redfish --help)`},
		"virtctl's verb":            {[]string{"start", "vm/a"}, `unknown command "start"; did you mean power? (see kubevirt-redfish --help)`},
		"misspelled command":        {[]string{"simulat"}, `unknown command "simulat"; did you mean simulate? (see kubevirt-redfish --help)`},
		"transposed letters":        {[]string{"stauts"}, `unknown command "stauts"; did you mean status? (see kubevirt-redfish --help)`},
		"two similar commands":      {[]string{"lsit"}, `unknown command "lsit"; did you mean lint or list? (see kubevirt-redfish --help)`},
		"fleet without =":           {[]string{"--simulate", "f.yaml"}, `unexpected argument "f.yaml"; use --simulate=FILE for a fleet file (see kubevirt-redfish --help)`},
		"the same after serve":      {[]string{"serve", "--simulate", "f.yaml"}, `unexpected argument "f.yaml"; use --simulate=FILE for a fleet file (see kubevirt-redfish serve --help)`},
		"argument":                  {[]string{"serve", "now"}, `unexpected argument "now" (see kubevirt-redfish serve --help)`},
		"password without sim":      {[]string{"--admin-password-file=p"}, "--admin-password-file requires --simulate; define users in the configuration file"},
		"cluster and simulation":    {[]string{"--simulate", "--kubeconfig=k"}, "--simulate and --kubeconfig are mutually exclusive"},
		"fleet and count":           {[]string{"simulate", "--fleet=f", "--vms=1"}, "--fleet and --vms are mutually exclusive"},
		"zero VMs":                  {[]string{"simulate", "--vms=0"}, "--vms must be at least 1"},
		"key without certificate":   {[]string{"simulate", "--tls-key=k"}, "--tls-cert and --tls-key must be set together"},
		"CA without certificate":    {[]string{"simulate", "--tls-ca=a"}, "--tls-ca requires --tls-cert and --tls-key"},
		"invalid gate value":        {[]string{"simulate", "--gates=A=perhaps"}, "--gates: A=perhaps must be true or false"},
		"fault without --simulate":  {[]string{"--fault=drop"}, "--fault requires --simulate"},
		"invalid lint selector":     {[]string{"lint", "--selector=a=b=c"}, "--selector: found '=', expected: ',' or 'end of string'"},
		"invalid lint format":       {[]string{"lint", "-o", "wide"}, `invalid argument "wide" for "-o, --output" flag: must be text, json or yaml (see kubevirt-redfish lint --help)`},
		"invalid boot mode":         {[]string{"lint", "--boot-mode=BIOS"}, `--boot-mode: "BIOS" must be one of UEFI, UEFISecureBoot, legacy`},
		"create-config":             {[]string{"-create-config", "x"}, "--create-config is not supported; start from the documented example and validate it with: kubevirt-redfish config check FILE"},
		"import without a target":   {[]string{"import"}, "--to is required"},
		"import with an argument":   {[]string{"import", "--to=a", "b"}, `unexpected argument "b" (see kubevirt-redfish import --help)`},
		"class without an image":    {[]string{"preflight", "--etcd-storage-class=a"}, "--etcd-storage-class needs --latency-image, the image of kubevirt-redfish that the writers run"},
		"empty class":               {[]string{"preflight", "--etcd-storage-class="}, `--etcd-storage-class: "" must be the name of a StorageClass`},
		"class with a file":         {[]string{"preflight", "--etcd-storage-class=a", "-f-"}, "--filename applies to a VirtualizedControlPlane, and cannot be used with --etcd-storage-class"},
		"no etcd members":           {[]string{"preflight", "--etcd-storage-class=a", "--latency-image=a", "--etcd-members=0"}, "--etcd-members must be 1 to 150"},
		"members without a class":   {[]string{"preflight", "--etcd-members=6"}, "--etcd-members needs --etcd-storage-class; with --filename, use --latency-clusters"},
		"rehearsal without an ISO":  {[]string{"preflight", "--rehearse"}, noISO},
		"rehearsal with a file":     {[]string{"preflight", "--rehearse", "--iso=./agent.iso"}, noISO},
		"config alone":              {[]string{"config"}, "missing subcommand: use config check FILE"},
		"check without a file":      {[]string{"config", "check"}, "config check requires one FILE"},
		"check of a missing file":   {[]string{"config", "check", "/nowhere"}, "/nowhere: the file does not exist"},
		"password as an argument":   {[]string{"hash-password", "geheim"}, "the password is read from standard input, not from the arguments (see kubevirt-redfish hash-password --help)"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			require.Equal(t, runResult{code: cmdutil.ExitUsage, err: "kubevirt-redfish: " + test.want + "\n"}, run(t, "", nil, test.args...))
		})
	}
}

func TestFindingsHaveTheirOwnExitCode(t *testing.T) {
	for code, err := range map[int]error{cmdutil.ExitFindings: cmdutil.Findings(2), cmdutil.ExitFailure: errors.New("no cluster")} {
		require.Equal(t, code, run(t, "", err, "lint").code)
	}
	require.Equal(t, "kubevirt-redfish: 2 findings\n", run(t, "", cmdutil.Findings(2), "lint").err)
	require.Equal(t, "kubevirt-redfish: 1 finding\n", run(t, "", cmdutil.Findings(1), "lint").err)
	o := run(t, "", nil, "lint", "--accept=nothing")
	require.Equal(t, cmdutil.ExitUsage, o.code)
	require.Contains(t, o.err, "kubevirt-redfish: --accept: \"nothing\" must be one of members, ")
}

func TestErrorsBecomeExitCodesAndLines(t *testing.T) {
	_, missing := config.FindFile("", func(string) (string, bool) { return "", false })
	require.Error(t, missing)
	tests := map[string]struct {
		err  error
		code int
		want string
	}{
		"failure":       {errors.New("listen: address\nin use"), cmdutil.ExitFailure, "kubevirt-redfish: listen: address in use\n"},
		"configuration": {missing, cmdutil.ExitUsage, "kubevirt-redfish: " + missing.Error() + "\n"},
		"missing CRD": {
			&meta.NoKindMatchError{}, cmdutil.ExitFailure,
			"kubevirt-redfish: a CRD is missing; install KubeVirt, CDI and kubevirt-redfish: " + (&meta.NoKindMatchError{}).Error() + "\n",
		},
		"terminal escapes": {errors.New("a\x1b[2Jb"), cmdutil.ExitFailure, "kubevirt-redfish: a [2Jb\n"},
		"interrupted":      {context.Canceled, cmdutil.ExitFailure, "kubevirt-redfish: context canceled\n"},
		"several in file":  {config.Problems{{Path: "a", Text: "x"}, {Path: "b", Line: 2, Text: "y"}}, cmdutil.ExitUsage, "kubevirt-redfish: a: x\nkubevirt-redfish: b (line 2): y\n"},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			o := run(t, "", test.err, "status")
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
	require.Equal(t, runResult{code: cmdutil.ExitUsage, err: "" +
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
	warning := "kubevirt-redfish: warning: " + path + ": authentication.users[0].role (line 4): is empty, so the user is ReadOnly\n" +
		"kubevirt-redfish: warning: " + path + ": authentication.users[2].role (line 6): is not set, so the user all is an Operator " +
		"and cannot manage the server; set it to Administrator or Operator\n"
	require.NoError(t, os.WriteFile(path, []byte(content+"system_id_convention: enhanced\n"), 0o600))
	require.Equal(t, runResult{out: path + ": ok\n", err: warning}, run(t, "", nil, "config", "check", path))

	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	o := run(t, "", nil, "config", "check", path)
	require.Equal(t, cmdutil.ExitOK, o.code)
	require.Regexp(t, "^"+regexp.QuoteMeta(warning)+".*hint: .*two sees 2 namespaces with legacy IDs.*enhanced\n.*hint: .*all sees 2 .*\n$", o.err)
}

func TestOversizedFilesAreUsageErrors(t *testing.T) {
	path := filepath.Join(t.TempDir(), "agent.iso")
	require.NoError(t, os.WriteFile(path, nil, 0o600))
	require.NoError(t, os.Truncate(path, 20<<20))
	for limit, args := range map[string][]string{"4 MiB": {"config", "check", path}, "16 MiB": {"preflight", "-f", path}} {
		o := run(t, "", nil, args...)
		require.Equal(t, cmdutil.ExitUsage, o.code)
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

func TestGeneratedPasswordIsStillRecognizedAfterHashPassword(t *testing.T) {
	generated := run(t, "", nil, "generate-password").out
	password, err := auth.HashedPassword(strings.TrimSpace(run(t, generated, nil, "hash-password").out))
	require.NoError(t, err)
	require.NotNil(t, password.GeneratedDigest())
	directory, err := auth.NewDirectory(auth.Account{Name: "admin", Password: password, Role: auth.Operator})
	require.NoError(t, err)
	requireLogin(t, directory, strings.TrimSpace(generated))
}

func TestHashPasswordNoticesMistakesWithAGeneratedPassword(t *testing.T) {
	generated := strings.TrimSpace(run(t, "", nil, "generate-password").out)
	hashed := run(t, generated, nil, "hash-password")
	require.Empty(t, hashed.err)
	require.Contains(t, run(t, generated[:len(generated)-1], nil, "hash-password").err, "fails its checksum")
	require.Contains(t, run(t, hashed.out, nil, "hash-password").err, "already a hash")
}

func TestHashPassword(t *testing.T) {
	for name, stdin := range map[string]string{
		"line": "pw-A\n", "no line end": "pw-A", "Windows line end": "pw-A\r\n", "more lines": "pw-A\nignored\n",
		"byte-order mark": "\ufeffpw-A\n", "UTF-16": "\xff\xfep\x00w\x00-\x00A\x00\r\x00\n\x00",
	} {
		t.Run(name, func(t *testing.T) {
			o := run(t, stdin, nil, "hash-password")
			require.Equal(t, cmdutil.ExitOK, o.code, o.err)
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
	require.Equal(t, runResult{code: cmdutil.ExitFailure, err: "kubevirt-redfish: the password is empty\n"}, o)
	o = run(t, "pw-A \n", nil, "hash-password")
	require.Equal(t, cmdutil.ExitOK, o.code)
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
		require.Equal(t, runResult{out: "kubevirt-redfish " + describeBuild(version.Current()) + "\n"}, o)
	}
	o := run(t, "", nil, "--help")
	require.Equal(t, cmdutil.ExitOK, o.code)
	require.NotContains(t, o.out, "importer pods", "import is hidden")
	for _, word := range []string{"serve", "simulate", "config", "hash-password", "lint", "version", "--simulate", "completion", "Maintain nodes:"} {
		require.Contains(t, o.out, word)
	}
}
