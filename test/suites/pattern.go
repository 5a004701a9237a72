package main

import (
	"path"
	"strings"
)

// selects reports whether a list of patterns, separated by spaces, selects a file. A pattern that starts with ! takes files
// out again, and the last pattern that matches decides.
func selects(patterns, file string) (isSelected bool) {
	for pattern := range strings.FieldsSeq(patterns) {
		if bare, excludes := strings.CutPrefix(pattern, "!"); matches(bare, file) {
			isSelected = !excludes
		}
	}
	return isSelected
}

// matches applies [path.Match] to a file and to the directories above it. A pattern **/NAME matches that name at any depth.
func matches(pattern, file string) bool {
	pattern, atAnyDepth := strings.CutPrefix(pattern, "**/")
	for ; file != "."; file = path.Dir(file) {
		name := file
		if atAnyDepth {
			name = path.Base(file)
		}
		if ok, _ := path.Match(pattern, name); ok { // a malformed pattern matches no file, which a test reports
			return true
		}
	}
	return false
}

// isListed reports whether the table says what a file needs. Patterns for any depth do not count, because they would also
// cover a directory that nobody has thought about.
func isListed(table []suite, file string) bool {
	for _, s := range table {
		for pattern := range strings.FieldsSeq(s.paths) {
			if bare := strings.TrimPrefix(pattern, "!"); !strings.HasPrefix(bare, "**/") && matches(bare, file) {
				return true
			}
		}
	}
	return selects(noSuite, file)
}
