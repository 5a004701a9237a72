package main

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

// standInVariable turns the test binary into the program, with standIns as its table.
const standInVariable = "SUITES_WITH_STAND_INS"

var standIns = []suite{
	{target: "slow", minutes: 30, paths: "slow shared"},
	{target: "quick", minutes: 1, paths: "quick"},
	{target: "middle", minutes: 10, paths: "middle shared"},
	{target: "part", minutes: 2, paths: "part", partOf: "slow"},
}

// standInMakefile has the project's own test-changed and test-full. A stand-in notes that it ran, and runs its script.
const standInMakefile = `include %s
SUITES = ` + standInVariable + `=1 exec '%s'
.PHONY: quick middle slow part
quick middle slow part:
	@echo $@ >>"$$HOME/ran"
	@if test -f "$$HOME/$@.sh"; then . "$$HOME/$@.sh"; fi
`

func TestMain(m *testing.M) {
	if os.Getenv(standInVariable) == "" {
		os.Exit(m.Run())
	}
	suites = standIns
	main()
}

// A checkout is a clone of a repository with the stand-in suites. Its user has a home directory of their own.
type checkout struct {
	t     *testing.T
	shell harness.Shell
	home  string
}

func newCheckout(t *testing.T) checkout {
	t.Parallel()
	shell := harness.Isolated(t, "GIT_CONFIG_NOSYSTEM=1", "GOFLAGS=-trimpath")
	home := shell.Dir
	shell = shell.With("REDFISH_SCHEMA_DIR="+home, "PATH="+os.Getenv("PATH")+":"+home)
	for _, name := range []string{"manifest.json", "curl", "jq", "kubectl"} {
		require.NoError(t, os.WriteFile(filepath.Join(home, name), nil, 0o700))
	}
	origin := checkout{t: t, shell: shell.In(t.TempDir()), home: home}

	makefile, err := filepath.Abs(root + "/Makefile")
	require.NoError(t, err)
	program, err := os.Executable()
	require.NoError(t, err)
	content := fmt.Sprintf(standInMakefile, strings.ReplaceAll(makefile, " ", `\ `), program)
	require.NoError(t, os.WriteFile(filepath.Join(origin.shell.Dir, "Makefile"), []byte(content), 0o600))
	origin.sh(`git config --global user.name Test; git config --global user.email test@example.com; git init -q
		for dir in quick middle slow part shared test/docs tools; do mkdir -p $dir; echo $dir >$dir/file; done
		printf '#!/bin/sh\necho 1.2.3\n' >tools/version.sh; chmod +x tools/version.sh
		echo '*.out' >.gitignore; git add .; git commit -qm first`)
	return origin.clone()
}

func (c checkout) clone() checkout {
	dir := c.t.TempDir()
	c.shell.Run(c.t, "git", "clone", "-q", ".", dir)
	c.shell = c.shell.In(dir)
	return c
}

func (c checkout) sh(script string) {
	c.t.Helper()
	c.shell.Run(c.t, "sh", "-ec", script)
}

// during gives a stand-in a script for its next run.
func (c checkout) during(target, script string) {
	name := filepath.Join(c.home, target+".sh")
	require.NoError(c.t, os.WriteFile(name, fmt.Appendf(nil, "rm '%s'\n%s\n", name, script), 0o600))
}

// passes runs make, requires that it succeeds and that exactly these suites ran in this order, and returns its output.
func (c checkout) passes(args string, ran ...string) string {
	c.t.Helper()
	return c.make(args, true, ran)
}

// fails is like [checkout.passes], for a run that must not succeed.
func (c checkout) fails(args string, ran ...string) string {
	c.t.Helper()
	return c.make(args, false, ran)
}

// make runs in a process group of its own, so that a stand-in's `kill 0` reaches what Ctrl-C would. Its ID is in $HOME/pid.
func (c checkout) make(args string, succeeds bool, ran []string) string {
	c.t.Helper()
	command := c.shell.Command(c.t.Context(), "sh", "-c", `: >"$HOME/ran"; echo $$ >"$HOME/pid"; exec make `+args)
	command.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	process := harness.Start(c.t, command)
	code := process.Exit(c.t)
	require.Equal(c.t, strings.Join(ran, " "), strings.Join(strings.Fields(c.readHome("ran")), " "), process.Text())
	require.Equal(c.t, succeeds, code == 0, process.Text())
	return process.Text()
}

func (c checkout) readHome(name string) string {
	content, err := os.ReadFile(filepath.Join(c.home, name))
	require.NoError(c.t, err)
	return string(content)
}
