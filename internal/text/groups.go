package text

import (
	"slices"
	"strings"
)

// Grouped collects the names of objects by something that they share, such as a problem.
type Grouped[K comparable] struct {
	keys  []K
	names map[K][]string
}

// Add notes that the key applies to the named object.
func (g *Grouped[K]) Add(name string, key K) {
	if g.names == nil {
		g.names = map[K][]string{}
	}
	if g.names[key] == nil {
		g.keys = append(g.keys, key)
	}
	g.names[key] = append(g.names[key], name)
}

// Keys returns each key once, in the order in which they were first added.
func (g *Grouped[K]) Keys() []K { return slices.Clone(g.keys) }

// Names returns the objects to which the key applies, in the order in which they were added.
func (g *Grouped[K]) Names(key K) []string { return g.names[key] }

// Groups collects lines about several objects, so that a line which they share is printed once.
type Groups struct{ Grouped[string] }

// Lines returns "NAME, NAME: LINE" for each line, printable and in the order in which they were first added.
func (g *Groups) Lines() (lines []string) {
	for _, line := range g.keys {
		lines = append(lines, Printable(strings.Join(g.names[line], ", ")+": "+line))
	}
	return lines
}
