package tutorial

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// Guide says how to follow a page. The keys of its maps are parts of a step's commands, and each must occur on the page.
type Guide struct {
	Path string
	// Skip gives the reason why a step cannot run here.
	Skip map[string]string
	// Before does what the page takes for granted before a step, such as a node's failure or the passing of time.
	Before map[string]func()
	// Watch selects the steps that the reader would end. See [Shell.Watch].
	Watch []string
	// Replace, if set, changes what the reader would adapt in the commands and their output, such as a host name.
	Replace *strings.Replacer
	// Ignore becomes that of each [Step].
	Ignore *regexp.Regexp
}

// Follow runs the steps of a guide in order.
func (s Shell) Follow(t *testing.T, g Guide) {
	t.Helper()
	steps := Read(t, g.Path)
	skipped, prepared := slices.Sorted(maps.Keys(g.Skip)), slices.Sorted(maps.Keys(g.Before))
	for _, part := range slices.Concat(skipped, prepared, g.Watch) {
		occurs := slices.ContainsFunc(steps, func(step Step) bool { return step.contains(part) })
		require.True(t, occurs, "%s has no command with %q", g.Path, part)
	}
	for _, step := range steps {
		for _, part := range prepared {
			if step.contains(part) {
				g.Before[part]()
			}
		}
		switch {
		case slices.ContainsFunc(skipped, step.contains):
			t.Log("not run:\n" + step.Script)
		case slices.ContainsFunc(g.Watch, step.contains):
			s.Watch(t, g.adapt(step))
		default:
			s.RunWithExitCode(t, g.adapt(step), step.exitCode())
		}
	}
}

func (g Guide) adapt(step Step) Step {
	step.Ignore = g.Ignore
	if g.Replace != nil {
		step.Script = g.Replace.Replace(step.Script)
		step.Output = g.Replace.Replace(step.Output)
	}
	return step
}

func (s Step) contains(part string) bool { return strings.Contains(s.Script, part) }

var exitComment = regexp.MustCompile(`# exits with (\d)\b`)

// exitCode returns the code that a comment in the step announces, or 0.
func (s Step) exitCode() int {
	match := exitComment.FindStringSubmatch(s.Script)
	if match == nil {
		return 0
	}
	code, _ := strconv.Atoi(match[1]) // a digit
	return code
}
