package compat

import (
	"flag"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/test/internal/harness"
)

var updateHelp = flag.Bool("update-help", false, "accept the current help texts: rewrite "+helpFile)

const (
	// helpFile is outside the releases' directories because wording is not promised, so it may change.
	helpFile = "testdata/help.txt"
	// helpHeading precedes each command's name and help in helpFile.
	helpHeading = "==== "
)

var (
	// flagLine and commandLine match an entry of a list up to its description, and capture its name.
	flagLine    = regexp.MustCompile(`^  (?:-\w,|   ) (--[\w-]+)`)
	commandLine = regexp.MustCompile(`^  ([a-z][\w-]*) `)
	padding     = regexp.MustCompile(` +`)
)

func TestHelpIsUnchanged(t *testing.T) {
	t.Parallel()
	data, err := os.ReadFile(helpFile)
	require.NoError(t, err)
	pages := strings.Split("\n"+string(data), "\n"+helpHeading)[1:]
	require.NotEmpty(t, pages)

	var updated []string
	for _, page := range pages {
		command, recorded, _ := strings.Cut(page, "\n")
		if *updateHelp {
			updated = append(updated, helpHeading+command+"\n"+helpOf(t, command))
			continue
		}
		t.Run(command, func(t *testing.T) {
			want, got := comparableHelp(recorded, helpOf(t, command))
			require.Equal(t, want, got, "to accept a deliberate change: go test ./test/compat -run TestHelpIsUnchanged -update-help")
		})
	}
	if *updateHelp {
		require.NoError(t, os.WriteFile(helpFile, []byte(strings.Join(updated, "\n")), 0o644))
	}
}

// helpOf returns the help of a command such as "kubevirt-redfish config check".
func helpOf(t *testing.T, command string) string {
	t.Helper()
	process := harness.Product(t).Start(t, nil, append(strings.Fields(command)[1:], "--help")...)
	require.Zero(t, process.Exit(t))
	// Cobra answers an unknown subcommand with the help of its parent.
	require.Regexp(t, `Usage:\s+`+command+`\s`, process.Out.String())
	return process.Out.String()
}

// comparableHelp returns both texts without column padding, and current without the flags and commands that were added.
func comparableHelp(recorded, current string) (want, got string) {
	known := map[string]bool{}
	want = filterHelp(recorded, func(name string) bool {
		known[name] = true
		return true
	})
	got = filterHelp(current, func(name string) bool { return known[name] })
	return want, got
}

// filterHelp keeps the flags and commands for which keep is true, and all prose. A list with no entry left loses its
// title too.
func filterHelp(help string, keep func(name string) bool) string {
	var paragraphs []string
	hasLists := false // the description comes first, and may have lines that look like entries
	for paragraph := range strings.SplitSeq(strings.TrimSpace(help), "\n\n") {
		title, entries, _ := strings.Cut(paragraph, "\n")
		hasLists = hasLists || title == "Usage:"
		entry := entryPattern(title)
		if !hasLists || entry == nil {
			paragraphs = append(paragraphs, paragraph)
			continue
		}
		if kept := filterEntries(entries, entry, keep); kept != "" {
			paragraphs = append(paragraphs, title+kept)
		}
	}
	return strings.Join(paragraphs, "\n\n")
}

// entryPattern returns the pattern of the entries under a title, or nil if the paragraph lists no flags or commands.
func entryPattern(title string) *regexp.Regexp {
	switch {
	case title == "Usage:", title == "Aliases:", title == "Examples:", !strings.HasSuffix(title, ":"):
		return nil
	case strings.HasSuffix(title, "Flags:"):
		return flagLine
	default:
		return commandLine
	}
}

// filterEntries returns the kept lines, each after a newline. A line that starts no entry continues the previous one.
func filterEntries(entries string, entry *regexp.Regexp, keep func(name string) bool) string {
	var kept strings.Builder
	isKept := true
	for line := range strings.SplitSeq(entries, "\n") {
		if match := entry.FindStringSubmatch(line); match != nil {
			isKept = keep(match[1])
		}
		if isKept {
			kept.WriteString("\n" + padding.ReplaceAllString(line, " "))
		}
	}
	return kept.String()
}

func TestHelpComparisonAllowsOnlyAdditions(t *testing.T) {
	const recorded = `Boots a VM. Modes:
  fast skips the checks

Usage:
  program boot [flags]

Examples:
  program boot --iso URL

Run:
  serve   Serve VMs

Flags:
  -h, --help      help for boot
      --iso URL   image to boot
`
	for name, tc := range map[string]struct {
		from, to string
		isEqual  bool
	}{
		"added flag":           {"      --iso", "  -w, --wait      wait\n      --iso", true},
		"added flag of 2 rows": {"      --iso", "      --wait      wait\n                  for it\n      --iso", true},
		"added global flag":    {"to boot\n", "to boot\n\nGlobal Flags:\n      --debug   log more\n", true},
		"added command":        {"  serve", "  run     Run VMs\n  serve", true},
		"added group":          {"Flags:", "Check:\n  lint   Check VMs\n\nFlags:", true},
		"wider column":         {"URL   image", "URL        image", true},
		"removed flag":         {"      --iso URL   image to boot\n", "", false},
		"renamed flag":         {"--iso URL   ", "--img URL   ", false},
		"changed placeholder":  {"URL   image", "string   image", false},
		"reworded flag":        {"image to boot", "the image", false},
		"removed command":      {"Run:\n  serve   Serve VMs\n\n", "", false},
		"command in new group": {"Run:", "Start:", false},
		"longer description":   {"checks\n", "checks\n  slow runs them\n", false},
		"changed usage":        {"boot [flags]", "boot NAME [flags]", false},
		"added example":        {"--iso URL\n", "--iso URL\n  other boot\n", false},
	} {
		t.Run(name, func(t *testing.T) {
			require.Contains(t, recorded, tc.from)
			want, got := comparableHelp(recorded, strings.Replace(recorded, tc.from, tc.to, 1))
			require.Equal(t, tc.isEqual, want == got, got)
		})
	}
}
