package text

import "strings"

// Groups collects lines about several objects, so that a line which they share is printed once.
type Groups struct {
	lines []string
	names map[string][]string
}

// Add notes that the line applies to the named object.
func (g *Groups) Add(name, line string) {
	if g.names == nil {
		g.names = map[string][]string{}
	}
	if g.names[line] == nil {
		g.lines = append(g.lines, line)
	}
	g.names[line] = append(g.names[line], name)
}

// Lines returns "NAME, NAME: LINE" for each line, printable and in the order in which they were first added.
func (g *Groups) Lines() (lines []string) {
	for _, line := range g.lines {
		lines = append(lines, Printable(strings.Join(g.names[line], ", ")+": "+line))
	}
	return lines
}
