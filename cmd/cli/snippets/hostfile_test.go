package snippets

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// writtenPool returns a pool whose hosts are in dir and have been inspected, and the command's arguments.
func writtenPool(t *testing.T, kind string) (p *examplePool, dir, line string) {
	t.Helper()
	p = newExamplePool(t)
	dir = t.TempDir()
	line = kind + poolFlags + " --dir " + dir
	p.run(t, line)
	p.inspect()
	return p, dir, line
}

func TestDirectoryGainsTheNewWorkerAndKeepsEveryHost(t *testing.T) {
	for _, kind := range []string{"baremetalhost", "capm3", "hosted"} {
		for name, flags := range map[string]string{"same flags": "", "one member": " --member worker-3", "reinstall": " --reinstall"} {
			t.Run(kind+"/"+name, func(t *testing.T) {
				p, dir, line := writtenPool(t, kind)
				before := objectsInDirectory(t, dir)
				p.grow(t)
				out, warnings := p.run(t, line+flags)
				before.requireAdded(t, objectsInDirectory(t, dir), "worker-3")
				require.Contains(t, out, "added worker-3 to "+filepath.Join(dir, bareMetalHostsPath))
				require.NotContains(t, warnings, "worker-")

				files := readTree(t, dir)
				out, _ = p.run(t, line+flags)
				require.Equal(t, files, readTree(t, dir))
				require.Equal(t, "no host to add to "+filepath.Join(dir, bareMetalHostsPath)+"\n", out)
			})
		}
	}
}

func TestDirectoryKeepsAVMThatMayHoldDataOnceItWasAdded(t *testing.T) {
	for name, shape := range newVMsThatMayHoldData {
		t.Run(name, func(t *testing.T) {
			p, dir, line := writtenPool(t, "hosted")
			before := objectsInDirectory(t, dir)
			shape.change(p.grow(t))
			_, warnings := p.run(t, line)
			require.Equal(t, before, objectsInDirectory(t, dir))

			p.run(t, advisedArguments(t, warnings, "worker-3"))
			_, warnings = p.run(t, line)
			before.requireAdded(t, objectsInDirectory(t, dir), "worker-3")
			require.NotContains(t, warnings, "worker-")
		})
	}
}

func TestDirectoryKeepsHostsThatAreNoLongerSelected(t *testing.T) {
	p, dir, line := writtenPool(t, "capm3")
	before := readTree(t, dir)
	delete(p.vms["worker-1"].Labels, "role")
	p.run(t, line)
	require.Equal(t, before, readTree(t, dir))
}

func TestHostThatWouldNowDifferStaysAndIsNamed(t *testing.T) {
	for flags, name := range map[string]string{" --insecure=false": "bmc.disableCertificateVerification", " --bmc-url https://other.example.com": "bmc.address"} {
		p, dir, line := writtenPool(t, "hosted")
		before := readTree(t, dir)
		_, warnings := p.run(t, line+flags)
		require.Equal(t, before, readTree(t, dir))
		require.Regexp(t, `worker-0, worker-1, worker-2: kept as it is in .*, although this run would print another `+name+";", warnings)
	}
}

func TestReinstallDoesNotChangeAHostThatWasWrittenAsProvisioned(t *testing.T) {
	p, dir := newExamplePool(t), t.TempDir()
	p.vms["worker-1"].Status.Created = true
	line := "baremetalhost" + poolFlags + " --dir " + dir
	p.run(t, line)
	before := readTree(t, dir)
	_, warnings := p.run(t, line)
	require.NotContains(t, warnings, "worker-")
	_, warnings = p.run(t, line+" --reinstall")
	require.Equal(t, before, readTree(t, dir))
	require.Regexp(t, "warning: worker-1: kept as it is .* another externallyProvisioned;", warnings)
}

// testdata/released-pool is the output of 0.5.0, which disabled cleaning.
func TestDirectoryOfAReleaseGrowsToo(t *testing.T) {
	p, dir := newExamplePool(t), t.TempDir()
	require.NoError(t, os.CopyFS(dir, os.DirFS("testdata/released-pool")))
	before := objectsInDirectory(t, dir)
	p.inspect()
	p.grow(t)
	_, warnings := p.run(t, "hosted"+poolFlags+" --dir "+dir)
	before.requireAdded(t, objectsInDirectory(t, dir), "worker-3")
	require.NotContains(t, warnings, "worker-")
}

func TestEditsOfTheHostsSurviveGrowth(t *testing.T) {
	for name, edit := range map[string]func(string) string{
		"a spare is off": func(text string) string { return strings.Replace(text, "online: true", "online: false # spare", 1) },
		"mistyped kind": func(text string) string {
			return strings.Replace(text, "kind: BareMetalHost", "kind: Baremetalhost", 1)
		},
		"no final newline":  strings.TrimSpace,
		"saved on Windows":  func(text string) string { return "\ufeff" + strings.ReplaceAll(text, "\n", "\r\n") },
		"a host is removed": withoutFirstHost,
	} {
		t.Run(name, func(t *testing.T) {
			p, dir, line := writtenPool(t, "capm3")
			editFile(t, dir, bareMetalHostsPath, edit)
			before := readTree(t, dir)[bareMetalHostsPath]
			p.grow(t)
			_, warnings := p.run(t, line)
			added, found := strings.CutPrefix(readTree(t, dir)[bareMetalHostsPath], before)
			require.True(t, found)
			require.Regexp(t, `(?m)^---$`, before+added)
			require.Equal(t, []string{"BareMetalHost/worker-3"}, objectsIn(t, "#\n"+added).names())
			require.NotContains(t, warnings, "kept as it is")
			require.Equal(t, name == "a host is removed", strings.Contains(warnings, "left out worker-0"))
		})
	}
}

// Applying the directory again would otherwise take a rotated password back.
func TestDirectoryGetsCurrentPasswords(t *testing.T) {
	p, dir, line := writtenPool(t, "hosted")
	want := readTree(t, dir)
	p.logins["worker-1"].Data["password"] = []byte("rotated password")
	p.run(t, line+" --member worker-1")
	require.Equal(t, want[bareMetalHostsPath], readTree(t, dir)[bareMetalHostsPath])
	secrets := objectsIn(t, strings.Replace(want[secretsPath], "password of worker-1", "rotated password", 1))
	require.Equal(t, secrets, objectsIn(t, readTree(t, dir)[secretsPath]))

	require.NoError(t, os.Remove(filepath.Join(dir, secretsPath)), "a clone of a Git repository lacks it")
	p.run(t, line)
	require.Equal(t, secrets, objectsIn(t, readTree(t, dir)[secretsPath]))
}

func TestSecretLeavesTheDirectoryWithItsHost(t *testing.T) {
	p, dir, line := writtenPool(t, "capm3")
	editFile(t, dir, bareMetalHostsPath, withoutFirstHost)
	p.run(t, line+" --member worker-2")
	require.Equal(t, []string{"Secret/worker-1-bmc-secret", "Secret/worker-2-bmc-secret"}, objectsIn(t, readTree(t, dir)[secretsPath]).names())
}

func withoutFirstHost(text string) string {
	return strings.Join(slices.Delete(strings.Split(text, "---\n"), 1, 2), "---\n")
}

// The guide has this advice for a directory that was lost.
func TestReinstallWritesRegisteredHostsAsTheyWere(t *testing.T) {
	p, dir, line := writtenPool(t, "hosted")
	before := readTree(t, dir)
	require.NoError(t, os.RemoveAll(dir))
	p.run(t, line+" --reinstall --member worker-0,worker-1,worker-2")
	require.Equal(t, before, readTree(t, dir))
}

func TestNoFileIsCreatedWithoutAHost(t *testing.T) {
	p, dir := newExamplePool(t), t.TempDir()
	p.inspect()
	p.run(t, "hosted"+poolFlags+" --dir "+dir)
	require.Empty(t, readTree(t, dir))
}

func TestNothingIsAddedToADirectoryThatIsNotThePools(t *testing.T) {
	replace := func(from, to string) func(string) string {
		return func(text string) string { return strings.ReplaceAll(text, from, to) }
	}
	for name, c := range map[string]struct {
		file string
		edit func(string) string
		want string
	}{
		"another namespace": {bareMetalHostsPath, replace(`"agents"`, `"other"`), "has hosts of the namespace other; use --target-namespace other"},
		"another InfraEnv":  {bareMetalHostsPath, replace(`openshift.io: "default"`, "openshift.io: other"), "use the kind hosted with --infraenv other"},
		"another kind":      {bareMetalHostsPath, replace("infraenvs.agent-install", "example"), "use the kind capm3"},
		"taken MAC address": {bareMetalHostsPath, replace("c1:01:01", "C1:01:03"), "has the MAC address of worker-3 for the host worker-1"},
		"another VM":        {bareMetalHostsPath, replace("default.worker-1", "east.worker-1"), "has a host worker-1 for another system, east.worker-1"},
		"another name":      {bareMetalHostsPath, replace(`name: "worker-1"`, "name: renamed"), `has the VM worker-1 as the host "renamed"`},
		"foreign":           {bareMetalHostsPath, replace("# Written by", "# Copied from"), "was not written by snippets"},
		"empty":             {bareMetalHostsPath, func(string) string { return "" }, "was not written by snippets"},
		"merge conflict":    {bareMetalHostsPath, replace("spec:", "<<<<<<< HEAD\nspec:"), "baremetalhosts.yaml: "},
		"wrong type":        {bareMetalHostsPath, replace("online: true", "online: [true]"), "baremetalhosts.yaml: "},
		"edited Secrets":    {secretsPath, replace("Opaque", "Other"), "secrets.yaml has been edited, or was not written by snippets; move it away, and snippets writes it again"},
	} {
		t.Run(name, func(t *testing.T) {
			p, dir, line := writtenPool(t, "hosted")
			editFile(t, dir, c.file, c.edit)
			before := readTree(t, dir)
			p.grow(t)
			_, _, err := p.try(t, line)
			require.ErrorContains(t, err, c.want)
			require.ErrorContains(t, err, "nothing was written")
			require.Equal(t, before, readTree(t, dir))
		})
	}
}

// Git has only the hosts, and the command that a warning advises selects one VM.
func TestFreshCloneGetsTheSecretsOfHostsThatAreNotSelected(t *testing.T) {
	for name, first := range map[string]string{"workers": "capm3", "members and workers": "capm3 prod"} {
		t.Run(name, func(t *testing.T) {
			p, dir, _ := writtenPool(t, first)
			before := objectsInDirectory(t, dir)
			require.NoError(t, os.Remove(filepath.Join(dir, secretsPath)))
			p.grow(t)
			_, warnings := p.run(t, "capm3"+poolFlags+" --member worker-3 --dir "+dir)
			before.requireAdded(t, objectsInDirectory(t, dir), "worker-3")
			require.NotContains(t, warnings, "incomplete")
		})
	}
}

func TestHostWhoseLoginCannotBeReadIsNamedUntilItHasASecret(t *testing.T) {
	editHosts := func(from, to string) func(*testing.T, *examplePool, string) {
		return func(t *testing.T, _ *examplePool, dir string) {
			t.Helper()
			editFile(t, dir, bareMetalHostsPath, func(text string) string { return strings.Replace(text, from, to, 1) })
		}
	}
	for name, c := range map[string]struct {
		change func(t *testing.T, p *examplePool, dir string)
		want   string
	}{
		"deleted VM":        {func(_ *testing.T, p *examplePool, _ string) { p.vms["worker-0"].Name = "other" }, `"worker-0" not found`},
		"shared login":      {func(_ *testing.T, p *examplePool, _ string) { p.vms["worker-0"].Annotations = nil }, "no login of its own"},
		"unlabelled Secret": {func(_ *testing.T, p *examplePool, _ string) { p.logins["worker-0"].Labels = nil }, "has no label"},
		"another namespace": {editHosts("default.worker-0", "east.worker-0"), "another namespace or server"},
		"another server":    {editHosts("bmc.example.com", "other.example.com"), "another namespace or server"},
	} {
		t.Run(name, func(t *testing.T) {
			p, dir, line := writtenPool(t, "capm3")
			require.NoError(t, os.Remove(filepath.Join(dir, secretsPath)))
			c.change(t, p, dir)
			for range 2 {
				_, warnings := p.run(t, line+" --member worker-2")
				require.Regexp(t, `secrets.yaml is incomplete: it has no Secret for worker-0 \(.*`+c.want, warnings)
				require.Equal(t, []string{"Secret/worker-1-bmc-secret", "Secret/worker-2-bmc-secret"}, objectsIn(t, readTree(t, dir)[secretsPath]).names())
			}
		})
	}
}

func TestHostWithASecretOfTheUsersOwnLacksNothing(t *testing.T) {
	p, dir, line := writtenPool(t, "capm3")
	editFile(t, dir, bareMetalHostsPath, func(text string) string { return strings.Replace(text, "worker-0-bmc-secret", "sealed", 1) })
	_, warnings := p.run(t, line+" --member worker-2")
	require.NotContains(t, warnings, "incomplete")
	require.Equal(t, []string{"Secret/worker-1-bmc-secret", "Secret/worker-2-bmc-secret"}, objectsIn(t, readTree(t, dir)[secretsPath]).names())
}

// Allocations stand for CPU time, which depends on the machine.
func TestTenTimesTheWrittenHostsCostTenTimesAsMuch(t *testing.T) {
	cost := func(workers int) float64 {
		p, dir := newExamplePool(t), t.TempDir()
		for len(p.vms) < workers {
			p.grow(t)
		}
		line := "hosted" + poolFlags + " --dir " + dir
		return testing.AllocsPerRun(1, func() { p.run(t, line) }) // it counts only the second of two runs
	}
	require.Less(t, cost(250)/cost(25), 10.5)
}
