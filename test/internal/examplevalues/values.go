// Package examplevalues edits manifests/examples/values.yaml as the manual tells its reader to.
package examplevalues

import (
	"regexp"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/kubevirt-redfish/kubevirt-redfish/manifests"
)

// File is the text of the example, or of a reader's copy of it.
type File string

// Read returns the example as it is shipped.
func Read(t testing.TB) File {
	t.Helper()
	text, err := manifests.Files.ReadFile("examples/values.yaml")
	require.NoError(t, err)
	return File(text)
}

// sectionPattern matches a section's name and, after its explanation, the lines of its settings.
var sectionPattern = regexp.MustCompile(`(?m)^## \[(\S+)\].*\n(?:##.*\n)*((?:.+\n)+)`)

// Sections returns the names of the sections, in the order of the file.
func (f File) Sections() (names []string) {
	for _, match := range sectionPattern.FindAllStringSubmatch(string(f), -1) {
		names = append(names, match[1])
	}
	return names
}

// IsOn reports whether a section's settings apply.
func (f File) IsOn(t testing.TB, section string) bool {
	t.Helper()
	_, settings, _ := f.cut(t, section)
	return !strings.HasPrefix(settings, "#")
}

// On returns the file with these sections turned on.
func (f File) On(t testing.TB, sections ...string) File {
	t.Helper()
	for _, section := range sections {
		f = f.withPrefix(t, section, "")
	}
	return f
}

// Off returns the file with these sections turned off.
func (f File) Off(t testing.TB, sections ...string) File {
	t.Helper()
	for _, section := range sections {
		f = f.withPrefix(t, section, "# ")
	}
	return f
}

// Replace returns the file with a value changed wherever it occurs.
func (f File) Replace(t testing.TB, old, replacement string) File {
	t.Helper()
	require.Contains(t, string(f), old)
	return File(strings.ReplaceAll(string(f), old, replacement))
}

// WithIronicAt returns the file with an address entered in the section insecure-iso.
func (f File) WithIronicAt(t testing.TB, address string) File {
	t.Helper()
	return f.Replace(t, "insecure_hosts: [192.0.2.0/24]", "insecure_hosts: ["+address+"]")
}

// Follow returns the file after the instructions in a part of a page.
func (f File) Follow(t testing.TB, text string) File {
	t.Helper()
	for _, instruction := range Instructions(text) {
		if instruction.On {
			f = f.On(t, instruction.Sections...)
		} else {
			f = f.Off(t, instruction.Sections...)
		}
	}
	return f
}

func (f File) withPrefix(t testing.TB, section, prefix string) File {
	t.Helper()
	before, settings, after := f.cut(t, section)
	var edited strings.Builder
	for line := range strings.Lines(settings) {
		edited.WriteString(prefix + strings.TrimPrefix(line, "# "))
	}
	return File(before + edited.String() + after)
}

// cut splits the file around a section's settings.
func (f File) cut(t testing.TB, section string) (before, settings, after string) {
	t.Helper()
	text := string(f)
	for _, match := range sectionPattern.FindAllStringSubmatchIndex(text, -1) {
		if text[match[2]:match[3]] == section {
			return text[:match[4]], text[match[4]:match[5]], text[match[5]:]
		}
	}
	t.Fatalf("the values have no section %q", section)
	return "", "", ""
}

// Instruction is a phrase of the manual such as "turn on the sections `users` and `tokens`".
type Instruction struct {
	On       bool
	Sections []string
}

var (
	instructionPattern = regexp.MustCompile("[Tt]urn (on|off) the sections? ((?:`[^`]+`(?:, | and )?)+)")
	quotedName         = regexp.MustCompile("`([^`]+)`")
)

// Instructions returns those in a part of a page, in order.
func Instructions(text string) (instructions []Instruction) {
	unwrapped := strings.Join(strings.Fields(text), " ")
	for _, match := range instructionPattern.FindAllStringSubmatch(unwrapped, -1) {
		instruction := Instruction{On: match[1] == "on"}
		for _, name := range quotedName.FindAllStringSubmatch(match[2], -1) {
			instruction.Sections = append(instruction.Sections, name[1])
		}
		instructions = append(instructions, instruction)
	}
	return instructions
}

// Applies marks a command that reads the reader's file.
const Applies = "-f values.yaml"

// Preparations returns, for each command of a page that reads the file, the text between it and the heading before it.
// Instructions elsewhere on the page are alternatives, which the page does not show being applied.
func Preparations(page string) (texts []string) {
	parts := strings.Split(page, Applies)
	for _, part := range parts[:len(parts)-1] {
		texts = append(texts, part[strings.LastIndex(part, "\n##")+1:])
	}
	return texts
}
