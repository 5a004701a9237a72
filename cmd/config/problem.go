package config

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// Problem is a configuration error or warning.
type Problem struct {
	// Path is the key, as in "chassis[1].name"; empty for the file as a whole.
	Path string
	// Line starts at 1; 0 is unknown.
	Line int
	Text string
	// HasNoSecret is true if Path and Text are known to quote no part of a password, even if they are about a user.
	HasNoSecret bool
}

func (p Problem) String() string {
	var prefix string
	switch {
	case p.Path != "" && p.Line > 0:
		prefix = fmt.Sprintf("%s (line %d): ", p.Path, p.Line)
	case p.Path != "":
		prefix = p.Path + ": "
	case p.Line > 0:
		prefix = fmt.Sprintf("line %d: ", p.Line)
	}
	return prefix + p.Text
}

// Problems is a list of problems that prints as a one-line error.
type Problems []Problem

func (p Problems) Error() string {
	lines := make([]string, len(p))
	for i := range p {
		lines[i] = p[i].String()
	}
	return strings.Join(lines, "; ")
}

func (p Problems) asError() error {
	if len(p) == 0 {
		return nil
	}
	return p
}

func (p *Problems) add(path, format string, args ...any) {
	p.append(Problem{Path: path, Text: fmt.Sprintf(format, args...)})
}

// A report has at most maxProblems entries, and maxTextLength characters in each path and text.
const (
	maxProblems   = 100
	maxTextLength = 400
)

// append keeps one problem beyond the limit, which finish replaces with a notice.
func (p *Problems) append(problem Problem) {
	if !p.isFull() {
		problem.Path, problem.Text = fmt.Sprintf("%.*s", maxTextLength, problem.Path), fmt.Sprintf("%.*s", maxTextLength, problem.Text)
		*p = append(*p, problem)
	}
}

func (p Problems) isFull() bool { return len(p) > maxProblems }

// finish sets missing line numbers and sorts by them.
func (p Problems) finish(lines map[string]int) {
	p.setLines(lines)
	slices.SortStableFunc(p, func(a, b Problem) int { return cmp.Compare(a.Line, b.Line) })
	if p.isFull() {
		p[maxProblems] = Problem{Text: fmt.Sprintf("more problems follow; the limit is %d per report", maxProblems)}
	}
}

// addNew skips paths that already have a problem, so an unparsable value is not also reported as missing.
func (p *Problems) addNew(found Problems) {
	reported := map[string]bool{}
	for _, problem := range *p {
		reported[problem.Path] = true
	}
	for _, problem := range found {
		if !reported[problem.Path] {
			p.append(problem)
		}
	}
}

// setLines sets the line of each problem's key, or of its nearest parent in the file.
func (p Problems) setLines(lines map[string]int) {
	for i := range p {
		for path := p[i].Path; p[i].Line == 0 && path != ""; path = parent(path) {
			p[i].Line = lines[path]
		}
	}
}

// parent strips the last key or index from path.
func parent(path string) string { return path[:max(0, strings.LastIndexAny(path, ".["))] }
