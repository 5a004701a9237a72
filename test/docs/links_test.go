package docs

import (
	"io/fs"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestLinksResolve(t *testing.T) {
	pages := readPages(t)
	for name, text := range pages {
		for _, link := range relativeLinks(text) {
			file, anchor, _ := strings.Cut(link, "#")
			target := name
			if file != "" {
				target = path.Join(path.Dir(name), file)
			}
			if !exists(target) || anchor != "" && !slices.Contains(anchors(pages[target]), anchor) {
				t.Errorf("%s: broken link %s", name, link)
			}
		}
	}
}

func TestContentsListEveryPage(t *testing.T) {
	listed := relativeLinks(readFile(t, "docs/README.md"))
	for name := range readPages(t) {
		if page, found := strings.CutPrefix(name, "docs/"); found && page != "README.md" && !slices.Contains(listed, page) {
			t.Errorf("docs/README.md does not list %s", page)
		}
	}
}

// A word counts as a path if it starts with one of the repository's top-level directories.
func TestNamedPathsExist(t *testing.T) {
	ignored := []string{
		"kubevirt/redfish-controller", // a GitHub repository
		"auth/kubeconfig",             // in an installer's directory
		"cmd/supervise",               // relative to the directory of a go -C
		"redfish/ui/lib",              // generated
	}
	for name, text := range readPages(t) {
		for _, word := range findAll("[\\s`=](?:\\./)?(\\.?\\w+/[\\w./*-]*[\\w*])", text) {
			top, _, _ := strings.Cut(word, "/")
			if top == "bin" || !exists(top) || slices.Contains(ignored, word) {
				continue
			}
			if !exists(word) && !exists(path.Join(path.Dir(name), word)) {
				t.Errorf("%s: path %s does not exist", name, word)
			}
		}
	}
}

func TestNamedMakeTargetsExist(t *testing.T) {
	targets := findAll(`(?m)^([a-z-]+):`, readFile(t, "Makefile"))
	for name, text := range readPages(t) {
		// Only code is searched, because "make" is also a verb.
		code := slices.Concat(codeBlocks(text, "sh"), findAll("`([^`\n]+)`", text), findAll(`(?m)^ {4}(.+)`, text))
		commands := findAll(`(?m)(?:^|[(;&]) *make(?: -s)?((?: [a-z][a-z-]*)+)`, strings.Join(code, "\n"))
		for target := range strings.FieldsSeq(strings.Join(commands, " ")) {
			require.Contains(t, targets, target, name)
		}
	}
}

func exists(pattern string) bool {
	matches, err := fs.Glob(repository, pattern)
	return err == nil && len(matches) > 0
}

func relativeLinks(text string) []string {
	return findAll(`\]\(([^):]+)\)`, fencedBlock.ReplaceAllString(text, ""))
}

var punctuation = regexp.MustCompile(`[^\pL\pN _-]`)

// anchors returns the IDs that GitHub gives to a page's headings.
func anchors(text string) []string {
	headings := findAll(`(?m)^#+ (.+)`, fencedBlock.ReplaceAllString(text, ""))
	for i, heading := range headings {
		headings[i] = strings.ReplaceAll(punctuation.ReplaceAllString(strings.ToLower(heading), ""), " ", "-")
	}
	return headings
}
