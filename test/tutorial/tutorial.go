// Package tutorial runs the commands of a tutorial or a guide, and compares their output with the page.
//
// A step is a fenced sh block. The text block that follows it is its standard output and standard error; without one,
// the step must print nothing. There, a line "..." stands for any number of lines. Blank lines, the width of columns
// and values that differ between runs, such as durations, are not compared. A step that fails says so in a comment, such
// as "# exits with 3". A message that the page quotes without its command goes into a console block.
//
// Read first: [Guide], [Shell].
package tutorial

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Step is a block of commands and the output that the page shows for it.
type Step struct {
	Script, Output string
	// Ignore, if set, matches further text that differs between runs.
	Ignore *regexp.Regexp
}

var fencedBlock = regexp.MustCompile("(?ms)^```(sh|text)\n(.*?)^```$")

// Read returns the steps of the page at path.
func Read(t *testing.T, path string) []Step {
	t.Helper()
	page, err := os.ReadFile(path)
	require.NoError(t, err)
	return Parse(t, path, string(page))
}

// Parse returns the steps in a part of the page at path.
func Parse(t *testing.T, path, part string) []Step {
	t.Helper()
	var steps []Step
	for _, block := range fencedBlock.FindAllStringSubmatch(part, -1) {
		if block[1] == "sh" {
			steps = append(steps, Step{Script: block[2]})
			continue
		}
		require.True(t, len(steps) > 0 && steps[len(steps)-1].Output == "", "%s shows output without a command:\n%s", path, block[2])
		steps[len(steps)-1].Output = block[2]
	}
	require.NotEmpty(t, steps, "%s has no sh block", path)
	return steps
}

// variable matches what differs between runs.
var variable = regexp.MustCompile(strings.Join([]string{
	`using cluster .*`,
	`\b\d\d:\d\d:\d\d\b`,
	`\b(\d+(\.\d+)?(ms|h|m|s))+\b`,
	`\b\d+(\.\d+)? ?[KMG]iB\b`,
	`\bvirt-launcher-[a-z0-9-]+`,
}, "|"))

// Matches reports whether output is what the page shows.
func (s Step) Matches(output string) bool {
	var pattern strings.Builder
	for line := range strings.Lines(s.normalize(s.Output)) {
		if line == "...\n" {
			pattern.WriteString(`(.*\n)*`)
		} else {
			pattern.WriteString(regexp.QuoteMeta(line))
		}
	}
	return regexp.MustCompile("^" + pattern.String() + "$").MatchString(s.normalize(output))
}

func (s Step) normalize(output string) string {
	if s.Ignore != nil {
		output = s.Ignore.ReplaceAllString(output, "*")
	}
	var lines strings.Builder
	for line := range strings.Lines(variable.ReplaceAllString(output, "*")) {
		if words := strings.Fields(line); len(words) > 0 {
			lines.WriteString(strings.Join(words, " ") + "\n")
		}
	}
	return lines.String()
}
