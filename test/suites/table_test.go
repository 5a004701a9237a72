package main

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

const root = "../.."

func trackedFiles(t *testing.T) []string {
	return strings.Split(harness.Host().In(root).Run(t, "git", "-c", "core.quotePath=false", "ls-files"), "\n")
}

func TestTableListsEveryFile(t *testing.T) {
	unlisted := slices.DeleteFunc(trackedFiles(t), func(name string) bool { return isListed(suites, name) })
	require.Empty(t, unlisted, "add them to a suite's paths, or to noSuite")

	for _, name := range []string{"new.txt", "new/new.go", "internal/new/new.go", "test/new/new_test.go", "tools/new/go.mod"} {
		require.False(t, isListed(suites, name), "a pattern catches %s, so nobody would decide what it needs", name)
	}
}

func TestEveryPatternMatchesAFile(t *testing.T) {
	files := trackedFiles(t)
	patterns := strings.Fields(noSuite)
	for _, s := range suites {
		require.True(t, slices.ContainsFunc(files, func(name string) bool { return selects(s.paths, name) }), "no file needs %s", s.target)
		patterns = append(patterns, strings.Fields(strings.ReplaceAll(s.paths, "!", ""))...)
	}
	for _, pattern := range patterns {
		require.True(t, slices.ContainsFunc(files, func(name string) bool { return matches(pattern, name) }), pattern)
	}
}

func TestNoFileNeedsMuchMoreThanTwoHours(t *testing.T) {
	for _, name := range trackedFiles(t) {
		limit := 135
		isUnitTest := !strings.HasPrefix(name, "test/") && selects("**/*_test.go **/testdata", name)
		if isUnitTest {
			limit = 60
		}
		var minutes int
		for _, s := range suites {
			if selects(s.paths, name) {
				minutes += s.minutes
			}
		}
		require.LessOrEqual(t, minutes, limit, name)
	}
}

func TestTableAndMakefileHaveTheSameSuites(t *testing.T) {
	makefile, err := os.ReadFile(root + "/Makefile")
	require.NoError(t, err)
	var targets []string
	for _, s := range suites {
		targets = append(targets, s.target)
	}

	rule := regexp.MustCompile(`(?m)^([a-z-]+):([^#=\n]*)(?:#.*)?\n((?:\t.*\n)*)`)
	testName := regexp.MustCompile(`^(test|soak|bench|race|fuzz|lint|verify)`)
	testCommand := regexp.MustCompile(`\$\(TEST\)|\$\(GO\) test|node --test`)
	var inMakefile []string
	for _, match := range rule.FindAllStringSubmatch(string(makefile), -1) {
		target, prerequisites, recipe := match[1], match[2], match[3]
		if testName.MatchString(target) || testCommand.MatchString(recipe) {
			inMakefile = append(inMakefile, target)
		}
		for prerequisite := range strings.FieldsSeq(prerequisites) {
			runsTwice := slices.Contains(targets, target) && slices.Contains(targets, prerequisite)
			require.False(t, runsTwice, "%s includes %s", target, prerequisite)
		}
	}
	inTable := slices.AppendSeq(slices.Clone(targets), maps.Keys(notSuites))
	require.ElementsMatch(t, inMakefile, inTable, "each test target needs one row, or a reason in notSuites")

	for _, s := range suites {
		if s.partOf != "" {
			require.Contains(t, targets, s.partOf, s.target)
		}
	}
}

func TestPatternsSelectFiles(t *testing.T) {
	tests := map[string]struct {
		patterns, file string
		want           bool
	}{
		"a directory":                    {"a", "a/b/c.go", true},
		"a longer name":                  {"a", "ab/c.go", false},
		"only from the root":             {"b", "a/b/c.go", false},
		"a wildcard":                     {"a/lab_*", "a/lab_test.go", true},
		"a wildcard stays in its level":  {"a/*.go", "a/b/c.go", false},
		"a file at any depth":            {"**/*.go", "a/b/c.go", true},
		"an excluded directory":          {"a !**/testdata", "a/b/testdata/c", false},
		"a pattern after the exclusions": {"a !**/*_test.go a/b", "a/b/c_test.go", true},
	}
	for name, test := range tests {
		t.Run(name, func(t *testing.T) { require.Equal(t, test.want, selects(test.patterns, test.file)) })
	}
}
