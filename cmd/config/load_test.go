package config

import (
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
)

// minimal is valid; tests add to it or replace parts of it.
const minimal = `
chassis:
- name: lab
  namespace: vms
authentication:
  users:
  - username: admin
    password: pw-A
    chassis: [lab]
`

func writeConfig(t *testing.T, content string) string {
	path := filepath.Join(t.TempDir(), "config.yaml")
	require.NoError(t, os.WriteFile(path, []byte(content), 0o600))
	return path
}

func fakeEnv(values map[string]string) LookupEnv {
	return func(name string) (string, bool) { text, ok := values[name]; return text, ok }
}

func TestDocumentedExample(t *testing.T) {
	c, warnings, err := Load(Source{Path: "testdata/documented.yaml", Strict: true})
	require.NoError(t, err)
	require.Empty(t, warnings)
	want := Default()
	want.fileHash = c.fileHash
	want.Server.TLS.Enabled = false
	want.SystemIDConvention = Enhanced
	want.Chassis = []Chassis{{
		Name: "cluster-a", Namespace: "vms", ServiceAccount: "kubevirt-redfish", Description: "Control plane of cluster a",
		VMSelector: VMSelector{Labels: map[string]string{"redfish-enabled": "true"}},
	}}
	want.Authentication.Users = []User{{
		Username: "admin", Chassis: []string{"cluster-a"},
		Password: Password{Hash: "$2y$05$Z7r6zQMa3c0d8n5SJYvZAe6b2eL3gX0y8Qw1hTnYl4mKpJr9uVfWO"},
	}}
	want.DataVolume.StorageClass, want.DataVolume.StorageSize = "lvms-vg1", "3Gi"
	require.Equal(t, want, c)
}

func TestProblemsAreSortedByLine(t *testing.T) {
	_, _, err := Load(Source{Strict: true, Path: writeConfig(t, "metrics:\n  listen: x\nserver:\n  port: many\nchassis:\n- name: lab\n  unknown: 1\n- namespace: vms\nsystem_id_convention: odd\n")})
	var problems Problems
	require.ErrorAs(t, err, &problems)
	lines := make([]int, len(problems))
	for i := range problems {
		lines[i] = problems[i].Line
	}
	require.Greater(t, len(lines), 3)
	require.IsIncreasing(t, slices.Compact(lines))
}

func TestEveryKeyInQuotes(t *testing.T) {
	c, warnings, err := Load(Source{Path: "testdata/quoted.yaml", Strict: true})
	require.NoError(t, err)
	require.Len(t, warnings, 3)
	require.Equal(t, "chassis[1].vm_selector (line 30): is empty, so the chassis has every VM of the namespace", warnings[0].String())
	require.Equal(t, "authentication.users[2].role", warnings[2].Path)
	require.Equal(t, &Config{
		Server: Server{
			Host: "::", Port: 9443, TrustedProxies: []string{"10.2.0.0/16"}, TestMode: true,
			TLS: TLS{
				Enabled: true, CertFile: "/tls/tls.crt", KeyFile: "/tls/tls.key", ClientCAFile: "/tls/ca.crt", ClientAuth: ClientAuthOptional, Hosts: []string{"bmc.example.test", "192.0.2.7"},
				MinVersion: "1.2", CipherSuites: []string{"TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256"},
			},
		},
		SystemIDConvention: Legacy,
		Console:            Console{Enabled: true, MaxConnections: 20, MaxConnectionsPerUser: 2},
		Chassis: []Chassis{
			{
				Name: "node-0", DataVolume: ChassisDataVolume{"local", "ironic-ca", "provisioning"}, Namespace: "vms", ServiceAccount: "sa",
				VMSelector: VMSelector{Labels: map[string]string{"cluster": "a", "enabled": "true"}, Names: []string{"vm-0", "vm-1"}},
			},
			{Name: "node-1", Namespace: "vms", ServiceAccount: "sa"},
		},
		Authentication: Authentication{Kubernetes: Kubernetes{Enabled: true, Audiences: []string{"kubevirt-redfish"}}, Users: []User{
			{Username: "admin", Password: Password{Plain: "plain-password"}, Chassis: []string{"node-0", "node-1"}},
			{
				Username: "viewer", Chassis: []string{"*"}, Role: auth.ReadOnly,
				Password: Password{Hash: "$2b$10$Z7r6zQMa3c0d8n5SJYvZAe6b2eL3gX0y8Qw1hTnYl4mKpJr9uVfWO"},
			},
			{Username: "mounted", Password: Password{File: "/admin/password"}, Chassis: []string{"*"}},
		}},
		KubeVirt: KubeVirt{APIVersion: "v1", Timeout: 45, AllowInsecureTLS: true},
		CDI: CDI{UploadProxy: UploadProxy{
			ServiceName: "cdi-uploadproxy", Namespaces: []string{"openshift-cnv", "cdi"}, Port: 443, Timeout: 30,
		}},
		DataVolume: DataVolume{
			StorageClass: "fast", StorageSize: "20Gi", AllowInsecureTLS: true, InsecureHosts: []string{"10.2.0.0/16"}, CertConfigMap: "ca-bundle",
			VMUpdateTimeout: Duration(2 * time.Minute), ISODownloadTimeout: Duration(90 * time.Minute),
			HelperImage: "registry.example.test/ubi-minimal:latest", ImporterImage: "registry.example.test/kubevirt-redfish:v1",
			AccessMode: "ReadWriteMany", VolumeMode: "Block", ImporterNetwork: "default/images", MinSize: "2Gi", MaxSize: "8Gi", MaxImports: 4, ShareImports: true,
			Sources: Sources{Schemes: []string{"https"}, Hosts: []string{"img.example.test", "*.cdn.example.test"}, Networks: []string{"10.1.0.0/16"}},
		},
		Events:   Events{Destinations: Sources{Schemes: []string{"https"}, Hosts: []string{"events.example.test"}, Networks: []string{"10.3.0.0/16"}}},
		Metrics:  Metrics{Listen: ":9090", Pprof: "[::1]:6060"},
		fileHash: c.fileHash, passwordFilesHash: c.passwordFilesHash,
	}, c)

	content, err := os.ReadFile("testdata/quoted.yaml")
	require.NoError(t, err)
	d := decoder{lines: map[string]int{}}
	require.True(t, d.decodeDocument(Default(), content))
	found := map[string]bool{}
	for path := range d.lines {
		found[regexp.MustCompile(`\[\d+\]`).ReplaceAllString(path, "[]")] = true
	}
	for _, path := range keyPaths(reflect.TypeFor[Config](), "") {
		require.True(t, found[path], "the file has no %s", path)
	}
}

// keyPaths returns the path of every key in section, with [] for list items.
func keyPaths(section reflect.Type, path string) []string {
	for section.Kind() == reflect.Slice {
		section, path = section.Elem(), path+"[]"
	}
	paths := []string{path}
	if section.Kind() == reflect.Struct {
		for key, index := range fieldsByKey(section) {
			paths = append(paths, keyPaths(section.Field(index).Type, join(path, key))...)
		}
	}
	return paths
}

func TestOmittedKeysHaveDefaults(t *testing.T) {
	c, _, err := Load(Source{Path: writeConfig(t, minimal+"server:\n  tls:\nkubevirt:\n")})
	require.NoError(t, err)
	want := Default()
	want.Chassis, want.Authentication, want.fileHash = c.Chassis, c.Authentication, c.fileHash
	require.Equal(t, want, c)
	require.True(t, c.Server.TLS.Enabled, "TLS is on by default")
	require.Equal(t, ":8443", c.Server.Listen())
}

func TestWholeNumberMayHaveAZeroFraction(t *testing.T) {
	c, _, err := Load(Source{Path: writeConfig(t, minimal+"server: {port: 8444.0}\n")})
	require.NoError(t, err)
	require.Equal(t, 8444, c.Server.Port)
}

func TestProblemsNameKeyAndLine(t *testing.T) {
	user := func(fields string) string {
		return "chassis: [{name: lab, namespace: vms}]\nauthentication:\n  users:\n  - {" + fields + "}\n"
	}
	chassis := func(items string) string {
		return "chassis:\n" + items + "authentication: {users: [{username: a, password: b, chassis: ['*']}]}\n"
	}
	hash := "$2y$05$Z7r6zQMa3c0d8n5SJYvZAe6b2eL3gX0y8Qw1hTnYl4mKpJr9uVfWO"
	tests := map[string]struct {
		content string
		want    []string
	}{
		"empty":              {"", []string{"the file is empty"}},
		"comments only":      {"# nothing\n", []string{"the file is empty"}},
		"null":               {"---\nnull\n", []string{"the file is empty"}},
		"no mapping":         {"- a\n", []string{"line 1: must be a mapping"}},
		"syntax":             {"a: [\n", []string{"line 1: did not find expected node content"}},
		"two documents":      {minimal + "---\n" + minimal, []string{"the file must be one YAML document"}},
		"nothing configured": {"server: {}\n", []string{"authentication.users: at least one is required"}},
		"key twice":          {minimal + "metrics: {}\nmetrics: {}\n", []string{"metrics (line 11): duplicate key"}},
		"not a number":       {minimal + "server:\n  port: https\n", []string{`server.port (line 11): must be a whole number, not "https"`}},
		"port out of range":  {minimal + "server:\n  port: 65536\n", []string{"server.port (line 11): must be from 1 to 65535, not 65536"}},
		"not a boolean":      {minimal + "server: {tls: {enabled: maybe}}\n", []string{`server.tls.enabled (line 10): must be true or false, not "maybe"`}},
		"a fraction":         {minimal + "server:\n  port: 3.5\n", []string{`server.port (line 11): must be a whole number, not "3.5"`}},
		"a comment in JSON": {"{\n  // the port: see https://example.test\n  \"server\": {\"port\": 1}\n}", []string{
			"line 2: did not find expected ',' or '}' (line 2 has a comment with slashes, which neither JSON nor YAML allows; use # or remove it)",
		}},
		"list for a scalar":      {minimal + "server: {port: [1]}\n", []string{"server.port (line 10): must be a whole number"}},
		"mapping for a list":     {"chassis: {}\n" + minimal[strings.Index(minimal, "auth"):], []string{"chassis (line 1): must be a list", `authentication.users[0].chassis[0] (line 6): unknown chassis "lab"`}},
		"scalar for section":     {minimal + "server: on\n", []string{"server (line 10): must be a mapping"}},
		"host with port":         {minimal + "server: {host: 'a:1'}\n", []string{`server.host (line 10): must be an address or a name without a port, not "a:1"`}},
		"certificate alone":      {minimal + "server: {tls: {cert_file: a}}\n", []string{"server.tls.key_file (line 10): is required with cert_file"}},
		"key alone":              {minimal + "server:\n  tls:\n    key_file: a\n", []string{"server.tls.cert_file (line 11): is required with key_file"}},
		"client mode":            {minimal + "server: {tls: {client_ca_file: a, client_auth: maybe}}\n", []string{`server.tls.client_auth (line 10): must be required or optional, not "maybe"`}},
		"TLS version":            {minimal + "server: {tls: {min_version: 1.1}}\n", []string{`server.tls.min_version (line 10): must be 1.2 or 1.3, not "1.1"`}},
		"cipher suite":           {minimal + "server: {tls: {cipher_suites: [TLS_RSA_WITH_RC4_128_SHA]}}\n", []string{"server.tls.cipher_suites (line 10): must not include TLS_RSA_WITH_RC4_128_SHA, which is insecure"}},
		"client CA without TLS":  {minimal + "server: {tls: {enabled: false, client_ca_file: a}}\n", []string{"server.tls.client_ca_file (line 10): has no effect: server.tls.enabled is false"}},
		"convention":             {minimal + "system_id_convention: new\n", []string{`system_id_convention (line 10): must be legacy or enhanced, not "new"`}},
		"api version":            {minimal + "kubevirt: {api_version: v2}\n", []string{`kubevirt.api_version (line 10): must be v1, not "v2"`}},
		"timeout":                {minimal + "kubevirt: {timeout: 301}\n", []string{"kubevirt.timeout (line 10): must be from 1 to 300 seconds, not 301"}},
		"storage size":           {minimal + "datavolume: {storage_size: big}\n", []string{`datavolume.storage_size (line 10): must be a quantity like 10Gi, not "big"`}},
		"storage size zero":      {minimal + "datavolume: {storage_size: 0}\n", []string{`datavolume.storage_size (line 10): must be a quantity like 10Gi, not "0"`}},
		"duration":               {minimal + "datavolume: {vm_update_timeout: 30}\n", []string{`datavolume.vm_update_timeout (line 10): must be a duration like "30s" or "2m"`}},
		"access mode":            {minimal + "datavolume: {access_mode: Once}\n", []string{`datavolume.access_mode (line 10): must be one of ReadWriteOnce ReadWriteMany ReadOnlyMany ReadWriteOncePod, not "Once"`}},
		"volume mode":            {minimal + "datavolume: {volume_mode: Raw}\n", []string{`datavolume.volume_mode (line 10): must be one of Block Filesystem, not "Raw"`}},
		"image size":             {minimal + "datavolume: {max_size: -1}\n", []string{`datavolume.max_size (line 10): must be a quantity like 100Gi, not "-1"`}},
		"console limit":          {minimal + "console: {max_connections: 0}\n", []string{`console.max_connections (line 10): must be at least 1, not 0`}},
		"console limit per user": {minimal + "console: {max_connections_per_user: -1}\n", []string{`console.max_connections_per_user (line 10): must be at least 1, not -1`}},
		"imports":                {minimal + "datavolume: {max_imports: -1}\n", []string{`datavolume.max_imports (line 10): must not be negative`}},
		"shared imports":         {minimal + "datavolume: {share_imports: true, access_mode: ReadWriteOnce}\n", []string{`datavolume.share_imports (line 10): requires shared volumes: access_mode must be ReadWriteMany or empty, not ReadWriteOnce`}},
		"source scheme":          {minimal + "datavolume: {sources: {schemes: [nfs]}}\n", []string{`datavolume.sources.schemes[0] (line 10): must be http or https, not "nfs"`}},
		"source host":            {minimal + "datavolume: {sources: {hosts: [a, 'http://b']}}\n", []string{`datavolume.sources.hosts[1] (line 10): must be a name, an address or *.name, not "http://b"`}},
		"trusted proxy":          {minimal + "server: {trusted_proxies: [router]}\n", []string{`server.trusted_proxies[0] (line 10): must be a network like 10.0.0.0/8, not "router"`}},
		"source network":         {minimal + "datavolume: {sources: {networks: [10.0.0.1]}}\n", []string{`datavolume.sources.networks[0] (line 10): must be a network like 10.0.0.0/8, not "10.0.0.1"`}},
		"duration zero":          {minimal + "datavolume: {iso_download_timeout: 0s}\n", []string{"datavolume.iso_download_timeout (line 10): must be positive"}},
		"metrics":                {minimal + "metrics: {listen: 8080}\n", []string{`metrics.listen (line 10): must be host:port or :port, not "8080"`}},
		"chassis twice": {
			chassis("- {name: a, namespace: n}\n- {name: a, namespace: m}\n"),
			[]string{`chassis[1].name (line 3): "a" is used twice`},
		},
		"chassis name and namespace": {
			chassis("- {name: a/b, namespace: n}\n- {name: b}\n"),
			[]string{
				`chassis[0].name (line 2): must be 1 to 63 letters, digits and characters of -._~$&+:=@, not "a/b"`,
				`chassis[1].namespace (line 3): is required`,
			},
		},
		"chassis selector": {
			chassis("- {name: a, namespace: n, vm_selector: {names: ['']}}\n"),
			[]string{"chassis[0].vm_selector.names (line 2): a name is empty"},
		},
		"empty user": {
			user("username: ''"),
			[]string{
				`authentication.users[0].username (line 4): is required`,
				"authentication.users[0].password (line 4): the password is empty; quote one that starts with #, ! or &",
				`authentication.users[0].chassis (line 4): at least one is required; "*" grants all`,
			},
		},
		"users twice": {
			minimal + "  - {username: admin, password: x, chassis: [lab]}\n",
			[]string{`authentication.users[1].username (line 10): "admin" is used twice`},
		},
		"unknown chassis": {
			user("username: a, password: b, chassis: [lab, other]"),
			[]string{`authentication.users[0].chassis[1] (line 4): unknown chassis "other"`},
		},
		"unknown role": {
			user("username: a, password: b, chassis: [lab], role: Root"),
			[]string{`authentication.users[0].role (line 4): must be Administrator, Operator or ReadOnly, not "Root"`},
		},
		"bad hash": {
			user("username: a, password: {hash: secret}, chassis: [lab]"),
			[]string{"authentication.users[0].password (line 4): not a bcrypt hash ($2a$, $2b$ or $2y$ and 60 characters) or a generated password's hash ($generated$ and 64 hex digits)"},
		},
		"hash as the password": {
			user("username: a, password: '" + hash + "', chassis: [lab]"),
			[]string{"authentication.users[0].password (line 4): is a hash; write it as password: {hash: ...}"},
		},
		"unknown key of a user": {
			user("username: a, password: b, chassis: [lab], roles: ReadOnly"),
			[]string{"authentication.users[0].roles (line 4): unknown key; did you mean authentication.users[0].role?"},
		},
		"unknown key of TLS": {
			minimal + "server: {tls: {enable: true}}\n",
			[]string{"server.tls.enable (line 10): unknown key; did you mean server.tls.enabled?"},
		},
		"unknown key of a chassis": {
			chassis("- {name: a, namespace: n, vm_selector: {label: {x: y}}}\n"),
			[]string{"chassis[0].vm_selector.label (line 2): unknown key; did you mean chassis[0].vm_selector.labels?"},
		},
		"unknown key in image sources": {
			minimal + "datavolume: {sources: {network: [192.0.2.0/24]}}\n",
			[]string{"datavolume.sources.network (line 10): unknown key; did you mean datavolume.sources.networks?"},
		},
		"unknown key in event destinations": {
			minimal + "events: {destinations: {host: [sink.example.test]}}\n",
			[]string{"events.destinations.host (line 10): unknown key; did you mean events.destinations.hosts?"},
		},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			c, _, err := Load(Source{Path: writeConfig(t, test.content)})
			require.Nil(t, c)
			var problems Problems
			require.ErrorAs(t, err, &problems)
			got := make([]string, len(problems))
			for i := range problems {
				got[i] = problems[i].String()
			}
			require.Equal(t, test.want, got)
			require.NotContains(t, err.Error(), "secret")
			require.NotContains(t, err.Error(), hash)
		})
	}
}

func TestUnknownKeysWarnWithTheNearestKnownOne(t *testing.T) {
	content := minimal + "servers: {}\ncert_file: x\nserver: {prot: 1, quite_different: 1}\n"
	want := []string{
		"servers (line 10): unknown key; did you mean server?",
		"cert_file (line 11): unknown key; did you mean server.tls.cert_file?",
		"server.prot (line 12): unknown key; did you mean server.port?",
		"server.quite_different (line 12): unknown key; valid keys are host, port, test_mode, tls, trusted_proxies, workers",
	}
	_, warnings, err := Load(Source{Path: writeConfig(t, content)})
	require.NoError(t, err)
	require.Equal(t, strings.Join(want, "; "), warnings.Error())

	path := writeConfig(t, content)
	_, warnings, err = Load(Source{Path: path, Strict: true})
	require.Empty(t, warnings)
	require.EqualError(t, err, path+": "+strings.Join(want, "; "))
}

func TestMissingFileIsAClearError(t *testing.T) {
	path := filepath.Join(t.TempDir(), "config.yaml")
	_, _, err := Load(Source{Path: path})
	require.EqualError(t, err, path+": the file does not exist")
	_, _, err = Load(Source{Path: t.TempDir()})
	require.ErrorContains(t, err, "cannot be read")
}

func TestFileSearchOrder(t *testing.T) {
	t.Chdir(t.TempDir())
	none := fakeEnv(nil)
	_, err := FindFile("", none)
	require.ErrorContains(t, err, "no configuration file: set --config or CONFIG_PATH")
	for _, step := range []struct{ create, flag, env, want string }{
		{create: "config/config.yaml", want: "config/config.yaml"},
		{create: "config.yaml", want: "config.yaml"},
		{env: "/from/env", want: "/from/env"},
		{env: "/from/env", flag: "/from/flag", want: "/from/flag"},
	} {
		if step.create != "" {
			require.NoError(t, os.MkdirAll(filepath.Dir(step.create), 0o700))
			require.NoError(t, os.WriteFile(step.create, nil, 0o600))
		}
		path, err := FindFile(step.flag, fakeEnv(map[string]string{"CONFIG_PATH": step.env}))
		require.NoError(t, err)
		require.Equal(t, step.want, path)
	}
}

func TestYAMLAliasesAndAnchors(t *testing.T) {
	c, _, err := Load(Source{Strict: true, Path: writeConfig(t, `
chassis:
- {name: a, namespace: &ns vms, vm_selector: &sel {labels: {x: "y"}}}
- {name: b, namespace: *ns, vm_selector: *sel}
authentication: {users: [{username: u, password: 123456, chassis: [a]}]}
`)})
	require.NoError(t, err)
	require.Equal(t, "vms", c.Chassis[1].Namespace)
	require.Equal(t, c.Chassis[0].VMSelector, c.Chassis[1].VMSelector)
	require.Equal(t, "123456", c.Authentication.Users[0].Password.Plain)
}

func FuzzLoad(f *testing.F) {
	f.Add([]byte(minimal))
	for _, name := range []string{"testdata/documented.yaml", "testdata/quoted.yaml"} {
		content, err := os.ReadFile(name)
		require.NoError(f, err)
		f.Add(content)
	}
	f.Add([]byte("a: &a [*a]\n"))
	f.Add([]byte("? {a: b}\n: c\n"))
	f.Fuzz(func(t *testing.T, content []byte) {
		c, _, err := Source{Strict: true}.parse(content)
		if err != nil {
			require.Nil(t, c)
			return
		}
		require.NoError(t, c.validate().asError())
		for i, user := range c.Authentication.Users {
			if user.Password.File != "" { // a fuzzed path must not be read
				c.Authentication.Users[i].Password = Password{Plain: "from a file"}
			}
		}
		accounts, err := c.Accounts()
		require.NoError(t, err)
		_, err = auth.NewDirectory(accounts...)
		require.NoError(t, err, "a valid configuration must be usable")
	})
}
