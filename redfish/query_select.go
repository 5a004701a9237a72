package redfish

import (
	"fmt"
	"regexp"
	"strings"
)

// selection is a parsed $select: a tree of property names, where a leaf selects the whole property.
type selection map[string]selection

// propertyPath matches slash-separated property and annotation names.
var propertyPath = regexp.MustCompile(`^[A-Za-z@#][A-Za-z0-9_.@#-]*(/[A-Za-z@#][A-Za-z0-9_.@#-]*){0,7}$`)

func isValidPath(path string) bool { return propertyPath.MatchString(path) }

func parseSelect(q *query, value string) error {
	paths := strings.Split(value, ",")
	if len(paths) > maxQueryTerms {
		return queryFormatError("$select", value, fmt.Sprintf("$select exceeds the limit of %d properties.", maxQueryTerms))
	}
	q.selection = selection{}
	for _, path := range paths {
		path = strings.TrimSpace(path)
		if err := checkFormat(isValidPath(path), "$select", value); err != nil {
			return err
		}
		q.selection.add(strings.Split(path, "/"))
	}
	return nil
}

// add selects a path, unless a parent is already selected whole.
func (s selection) add(path []string) {
	child, ok := s[path[0]]
	switch whole := ok && child == nil; {
	case whole:
	case len(path) == 1:
		s[path[0]] = nil
	default:
		if child == nil {
			child = selection{}
			s[path[0]] = child
		}
		child.add(path[1:])
	}
}

// lookup returns a property's subtree and whether it is selected. A nil selection selects everything. @odata properties
// are always selected, and annotations follow their property.
func (s selection) lookup(name string) (selection, bool) {
	if s == nil || strings.HasPrefix(name, "@odata.") {
		return nil, true
	}
	if child, ok := s[name]; ok {
		return child, true
	}
	property, _, annotated := strings.Cut(name, "@")
	_, ok := s[property]
	return nil, annotated && property != "" && ok
}
