package snippets

import (
	"crypto/x509"
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/sync/errgroup"
)

// complete has every input that a new cluster needs.
func complete(kind Kind) Options {
	return Options{Kind: kind, PullSecret: pullSecret, SSHKey: publicKey, ImageSet: "release", CAs: []*x509.Certificate{{Raw: []byte("CA")}}}
}

// writeTo returns the warnings about the directory.
func (d *fixture) writeTo(t *testing.T, dir string, o Options) (warnings string, err error) {
	t.Helper()
	o.Warn = func(text string) { warnings += text + "\n" }
	s := d.newSnippet(t, o)
	require.NoError(t, s.findWrittenHosts(dir))
	err = s.writeDirectory(t.Context(), d.Builder().Build(), dir, func(string) {})
	return warnings, err
}

func readTree(t *testing.T, dir string) map[string]string {
	t.Helper()
	files := map[string]string{}
	require.NoError(t, fs.WalkDir(os.DirFS(dir), ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		content, err := os.ReadFile(filepath.Join(dir, name))
		files[name] = string(content)
		return err
	}))
	return files
}

func TestDirectoryHasTheInstallersFilesForTheUserAlone(t *testing.T) {
	for kind, want := range map[Kind][]string{
		"abi":    {"agent-config.yaml", "install-config.yaml", "openshift/98-etcd-disk.yaml", "openshift/bmc-verify-ca.yaml"},
		"ipi":    {"install-config.yaml", "openshift/98-etcd-disk.yaml"},
		"ztp":    {"clusterinstance.yaml", "secrets.yaml"},
		"hosted": {"baremetalhosts.yaml", "secrets.yaml"},
	} {
		dir := filepath.Join(t.TempDir(), "new", "prod")
		warnings, err := production(t).writeTo(t, dir, complete(kind))
		require.NoError(t, err)
		require.Empty(t, warnings)
		files := readTree(t, dir)
		require.Equal(t, want, slices.Sorted(maps.Keys(files)))
		for name, content := range files {
			for _, path := range []string{filepath.Join(dir, name), filepath.Dir(filepath.Join(dir, name))} {
				info, err := os.Stat(path)
				require.NoError(t, err)
				require.Zero(t, info.Mode().Perm()&0o077, path)
			}
			mayHaveSecrets := name == "secrets.yaml" || name == "install-config.yaml"
			require.Equal(t, mayHaveSecrets, strings.Contains(content, "password"), name)
			require.Equal(t, mayHaveSecrets && kind != "hosted", strings.Contains(content, "dXNlcjpodW50ZXIy"), name)
		}
	}
}

func TestInputsReachTheFieldsThatInstallersRead(t *testing.T) {
	d := production(t)
	for _, kind := range []Kind{"abi", "ipi"} {
		out := d.snippet(t, complete(kind))
		require.Equal(t, "'"+pullSecret+"'", field(t, out, "pullSecret"))
		require.Equal(t, strings.Fields(publicKey), strings.Fields(field(t, out, "sshKey")))
	}
	requireGolden(t, "ztp-complete", d.snippet(t, complete("ztp")))
}

func TestIncompleteFilesAreNamedWithWhatTheyLack(t *testing.T) {
	warnings, err := newFixture(t).writeTo(t, t.TempDir(), Options{Kind: "abi"})
	require.NoError(t, err)
	require.Regexp(t, `install-config.yaml is incomplete: Add networking.* --pull-secret.* --ssh-key.\n.*agent-config.yaml is incomplete: Add rendezvousIP`, warnings)
}

func TestUneditedFilesAreReplacedOrRemoved(t *testing.T) {
	d, dir := production(t), t.TempDir()
	_, err := d.writeTo(t, dir, complete("abi"))
	require.NoError(t, err)
	for _, name := range []string{".openshift_install_state.json", "openshift/own.yaml"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o600))
	}
	warnings, err := d.writeTo(t, dir, Options{Kind: "abi", PullSecret: pullSecret, SSHKey: publicKey, Insecure: true})
	require.NoError(t, err)
	require.Contains(t, warnings, "openshift-install has already run")
	files := readTree(t, dir)
	require.Contains(t, files["install-config.yaml"], "disableCertificateVerification: true")
	require.NotContains(t, files, bmcCAPath)
	require.Contains(t, files, "openshift/own.yaml")
}

func TestNothingIsWrittenIfAnyFileIsTheUsers(t *testing.T) {
	for name, change := range map[string]func(path, content string) error{
		"edited":  func(path, content string) error { return os.WriteFile(path, []byte(content+"# mine\n"), 0o600) },
		"foreign": func(path, _ string) error { return os.WriteFile(path, []byte("kind: AgentConfig\n"), 0o600) },
		"empty":   func(path, _ string) error { return os.WriteFile(path, nil, 0o600) },
		"a link": func(path, _ string) error {
			if err := os.Rename(path, path+".target"); err != nil {
				return err
			}
			return os.Symlink(path+".target", path)
		},
	} {
		t.Run(name, func(t *testing.T) {
			d, dir := production(t), t.TempDir()
			_, err := d.writeTo(t, dir, complete("abi"))
			require.NoError(t, err)
			require.NoError(t, change(filepath.Join(dir, agentConfigPath), readTree(t, dir)[agentConfigPath]))
			before := readTree(t, dir)
			_, err = d.writeTo(t, dir, Options{Kind: "abi", Insecure: true})
			require.ErrorContains(t, err, "agent-config.yaml has been edited, or was not written by snippets")
			require.Equal(t, before, readTree(t, dir))
		})
	}
}

func TestEditedManifestIsKeptWhenItIsNoLongerNeeded(t *testing.T) {
	d, dir := production(t), t.TempDir()
	_, err := d.writeTo(t, dir, complete("abi"))
	require.NoError(t, err)
	edited := readTree(t, dir)[bmcCAPath] + "# mine\n"
	require.NoError(t, os.WriteFile(filepath.Join(dir, bmcCAPath), []byte(edited), 0o600))
	_, err = d.writeTo(t, dir, Options{Kind: "abi", Insecure: true})
	require.NoError(t, err)
	require.Equal(t, edited, readTree(t, dir)[bmcCAPath])
}

func TestEntriesForAnExistingFileAreNotWritten(t *testing.T) {
	d, dir := workersOnly(t), t.TempDir()
	d.addWorker()
	for _, kind := range []Kind{"ipi", "ztp"} {
		_, err := d.writeTo(t, dir, Options{Kind: kind})
		require.ErrorContains(t, err, "leave out --dir")
	}
	_, err := d.writeTo(t, dir, Options{Kind: "abi"})
	require.NoError(t, err)
	require.Equal(t, []string{"nodes-config.yaml"}, slices.Collect(maps.Keys(readTree(t, dir))))
}

func TestRunsAtOnceKeepEachOthersHostsAndSecrets(t *testing.T) {
	const workers = 12
	dir := filepath.Join(t.TempDir(), "new")
	var pools []*examplePool // one for each run, because the fake client changes the objects
	for range workers {
		p := newExamplePool(t)
		for len(p.vms) < workers {
			p.grow(t)
		}
		pools = append(pools, p)
	}
	var runs errgroup.Group
	var want []string
	for i, p := range pools {
		name := fmt.Sprint("worker-", i)
		want = append(want, "BareMetalHost/"+name, "Secret/"+name+"-bmc-secret")
		runs.Go(func() error {
			_, _, err := p.try(t, "hosted"+poolFlags+" --member "+name+" --dir "+dir)
			return err
		})
	}
	require.NoError(t, runs.Wait())
	require.ElementsMatch(t, want, objectsInDirectory(t, dir).names())
}

// Both have a secrets.yaml.
func TestPoolAndClusterInstanceDoNotReplaceEachOthersSecrets(t *testing.T) {
	for first, second := range map[Kind]Kind{"ztp": "hosted", "hosted": "ztp"} {
		d, dir := production(t), t.TempDir()
		_, err := d.writeTo(t, dir, complete(first))
		require.NoError(t, err)
		before := readTree(t, dir)
		_, err = d.writeTo(t, dir, complete(second))
		require.ErrorContains(t, err, "choose another directory")
		require.Equal(t, before, readTree(t, dir))
	}
}
