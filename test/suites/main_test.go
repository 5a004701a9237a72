package main

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/require"
)

// editAll needs the suites quick, middle and slow.
const editAll = "echo edit >>quick/file; echo edit >>shared/file"

func TestStoppedRunRepeatsOnlyTheSuiteThatItWasIn(t *testing.T) {
	for name, script := range map[string]string{
		"killed": "kill -KILL 0",
		"Ctrl-C": "kill -INT 0",
		"Ctrl-C, which the suite takes for its regular end": "trap '' INT; kill -INT 0; exit 0",
		"SIGTERM to make alone":                             `kill -TERM "$(cat "$HOME/pid")"; exec sleep 600`,
	} {
		t.Run(name, func(t *testing.T) {
			c := newCheckout(t)
			c.sh(editAll)
			c.during("middle", script)
			require.NotContains(t, c.fails("test-changed", "quick", "middle"), "FAILED")
			c.passes("test-changed", "middle", "slow")
			c.passes("test-changed")
		})
	}
}

func TestEditRepeatsTheSuitesThatItConcerns(t *testing.T) {
	c := newCheckout(t)
	c.sh(editAll)
	c.passes("test-changed", "quick", "middle", "slow")

	c.sh("echo again >>middle/file")
	c.passes("test-changed", "middle")
	c.sh("echo again >>shared/file")
	c.passes("test-changed", "middle", "slow")
	c.sh("chmod +x quick/file")
	c.passes("test-changed", "quick")
	c.sh("mv quick/file quick/renamed")
	c.passes("test-changed", "quick")

	c.sh("echo edit >>test/docs/file; echo ignored >slow/log.out; touch -t 200101010000 shared/file; git add .; git commit -qm second")
	c.passes("test-changed")
}

func TestEveryKindOfChangeSelectsSuites(t *testing.T) {
	const push = "echo edit >>slow/file; git commit -qam second; git update-ref refs/remotes/origin/HEAD HEAD"
	tests := map[string]struct {
		script string
		ran    []string
	}{
		"none":                 {"true", nil},
		"committed":            {"echo edit >>slow/file; git commit -qam second", []string{"slow"}},
		"staged":               {"echo edit >>slow/file; git add .", []string{"slow"}},
		"untracked":            {"echo new >'slow/a new fïle'", []string{"slow"}},
		"deleted":              {"rm slow/file", []string{"slow"}},
		"renamed":              {"git mv slow/file quick/moved; git commit -qm second", []string{"quick", "slow"}},
		"a link":               {"ln -s nowhere slow/link", []string{"slow"}},
		"to a directory":       {"rm slow/file; mkdir slow/file; touch slow/file/new", []string{"slow"}},
		"from a directory":     {"rm -r slow; touch slow", []string{"slow"}},
		"in the upstream":      {push, nil},
		"only in the upstream": {push + "; git reset -q --hard HEAD^", nil},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) {
			c := newCheckout(t)
			c.sh(test.script)
			c.passes("test-changed", test.ran...)
		})
	}
}

func TestSinceNamesTheCommit(t *testing.T) {
	c := newCheckout(t)
	c.sh("git checkout -qb topic; echo edit >>quick/file; git commit -qam second; echo edit >>slow/file; git commit -qam third")
	require.Contains(t, c.fails("test-changed"), "SINCE=", "the branch has no upstream")
	require.Contains(t, c.fails("test-changed SINCE=typo"), "SINCE=typo")
	c.fails("test-changed SINCE=--independent")
	c.passes("test-changed SINCE=HEAD^", "slow")
	c.passes("test-changed SINCE=HEAD~2", "quick")
}

func TestAnotherCloneRepeatsNothing(t *testing.T) {
	c := newCheckout(t)
	c.sh(editAll)
	c.passes("test-full", "quick", "middle", "slow")
	other := c.clone()
	other.sh(editAll + "; git commit -qam second")
	other.passes("test-full")
	other.passes("test-changed")
}

func TestReleaseAcceptsOnlyPassesOnTheIdenticalTree(t *testing.T) {
	c := newCheckout(t)
	c.sh("echo edit >>quick/file")
	c.passes("test-changed", "quick")
	c.passes("test-full", "middle", "slow")
	c.sh("echo edit >>test/docs/file")
	c.passes("test-changed")
	c.passes("test-full", "quick", "middle", "slow")
}

func TestPartRunsOnlyIfTheLargerSuiteDoesNot(t *testing.T) {
	c := newCheckout(t)
	c.sh("echo edit >>part/file")
	c.passes("test-changed", "part")
	c.sh("echo again >>part/file; echo edit >>slow/file")
	c.passes("test-changed", "slow")
	c.passes("test-changed")
	c.sh("echo once more >>part/file")
	c.passes("test-changed", "part")
}

func TestFailureHidesNoOtherResult(t *testing.T) {
	c := newCheckout(t)
	c.during("quick", "exit 1")
	out := c.fails("test-full", "quick", "middle", "slow")
	require.Regexp(t, `quick +1 min +FAILED\n +middle +10 min +passed\n +slow +30 min +passed\n`, out)
	c.passes("test-full", "quick")
}

func TestFailureRevokesAnEarlierPass(t *testing.T) {
	c := newCheckout(t)
	c.sh("echo edit >>quick/file")
	c.passes("test-changed", "quick")
	c.sh("echo edit >>test/docs/file")
	c.during("quick", "exit 1")
	c.fails("test-full", "quick", "middle", "slow")
	c.passes("test-changed", "quick")
}

func TestEditDuringASuiteRecordsNoPass(t *testing.T) {
	const undo = "git checkout -q middle/file"
	for name, script := range map[string]string{
		"kept":   "echo edit >>middle/file",
		"undone": "echo edit >>middle/file; " + undo + "; touch -t 200101010000 middle/file",
	} {
		t.Run(name, func(t *testing.T) {
			c := newCheckout(t)
			c.sh(editAll)
			c.during("middle", script)
			c.fails("test-changed", "quick", "middle", "slow")
			c.sh(undo)
			c.passes("test-changed", "middle")
		})
	}
}

func TestEditOfOtherFilesDuringASuiteCountsOnlyForARelease(t *testing.T) {
	c := newCheckout(t)
	c.sh(editAll)
	c.during("slow", "echo edit >>test/docs/file")
	c.passes("test-changed", "quick", "middle", "slow")
	c.sh("git checkout -q test/docs/file")
	c.passes("test-full", "slow")
}

func TestEditDuringARunLeavesAnEarlierSuiteOpen(t *testing.T) {
	c := newCheckout(t)
	c.sh(editAll)
	c.during("slow", "echo again >>quick/file")
	c.fails("test-changed", "quick", "middle", "slow")
	c.passes("test-changed", "quick")
}

func TestDryRunListsTheSuitesAndRecordsNothing(t *testing.T) {
	c := newCheckout(t)
	c.sh("echo edit >>quick/file")
	c.passes("test-changed", "quick")
	c.sh("echo edit >>slow/file; touch unlisted")
	out := c.passes("test-changed DRY_RUN=1")
	require.Regexp(t, `\n +quick +1 min +passed\n +slow +30 min +to run\n +total +31 min\D+30\D`, out)
	require.Regexp(t, `warning: .* unlisted`, out)
	c.passes("test-full DRY_RUN=1")
	c.passes("-n test-changed")
	c.passes("test-changed", "slow")
}

func TestNoSettingWeakensASuite(t *testing.T) {
	c := newCheckout(t)
	c.shell = c.shell.With("E2E_BINARY=weak", "LAB_KUBECONFIG=weak", "FUZZTIME=weak", "GOFLAGS=-run=weak", "https_proxy=kept")
	c.during("quick", `env >"$HOME/env"; exit 1`)
	c.passes("-i -k test-full ARGS=weak SEED=weak SEEDS=weak FUZZDIRS=weak", "quick", "middle", "slow")
	env := c.readHome("env")
	require.NotContains(t, env, "weak")
	require.Contains(t, env, "https_proxy=kept")
	require.Contains(t, env, "REDFISH_SCHEMA_DIR="+c.home)
	c.passes("test-full", "quick") // -i has not turned its failure into a pass
}

func TestNoSuiteRunsWithoutTheSchemas(t *testing.T) {
	c := newCheckout(t)
	for _, dir := range []string{"", "quick"} {
		require.Contains(t, c.fails("test-full REDFISH_SCHEMA_DIR="+dir), "REDFISH_SCHEMA_DIR")
	}
	c.passes("test-full REDFISH_SCHEMA_DIR= DRY_RUN=1")
}

func TestNoSuiteRunsWithoutAProgramThatTestsNeed(t *testing.T) {
	dir := t.TempDir()
	t.Setenv("REDFISH_SCHEMA_DIR", dir)
	t.Setenv("PATH", dir)
	for _, name := range []string{"manifest.json", "curl", "jq"} {
		require.NoError(t, os.WriteFile(filepath.Join(dir, name), nil, 0o700))
	}
	require.ErrorContains(t, checkMachine(), "kubectl")
}
