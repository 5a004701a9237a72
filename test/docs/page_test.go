package docs

import (
	"io/fs"
	"os"
	"path"
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const root = "../.."

var (
	repository  = os.DirFS(root)
	fencedBlock = regexp.MustCompile("(?ms)^ *```(\\w*)\n(.*?)^ *```$")
)

// readFile returns the file with the given path from the repository's root.
func readFile(t *testing.T, name string) string {
	t.Helper()
	content, err := fs.ReadFile(repository, name)
	require.NoError(t, err)
	return string(content)
}

// readPages returns every Markdown file by its path from the repository's root.
func readPages(t *testing.T) map[string]string {
	t.Helper()
	pages := map[string]string{}
	require.NoError(t, fs.WalkDir(repository, ".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && (strings.HasPrefix(entry.Name(), ".") || entry.Name() == "node_modules"):
			return fs.SkipDir
		case path.Ext(name) == ".md":
			pages[name] = readFile(t, name)
		}
		return nil
	}))
	require.Contains(t, pages, "README.md")
	return pages
}

// readSection returns the text under a second-level heading.
func readSection(t *testing.T, name, heading string) string {
	t.Helper()
	_, rest, found := strings.Cut(readFile(t, name), "\n## "+heading+"\n")
	require.True(t, found, "%s has no section %q", name, heading)
	section, _, _ := strings.Cut(rest, "\n## ")
	return section
}

// codeBlocks returns the contents of the fenced blocks in a language.
func codeBlocks(text, language string) []string {
	var blocks []string
	for _, match := range fencedBlock.FindAllStringSubmatch(text, -1) {
		if match[1] == language {
			blocks = append(blocks, match[2])
		}
	}
	return blocks
}

// findAll returns the first group of each match.
func findAll(pattern, text string) []string {
	var groups []string
	for _, match := range regexp.MustCompile(pattern).FindAllStringSubmatch(text, -1) {
		groups = append(groups, match[1])
	}
	return groups
}
