package conformance

import (
	"slices"
	"strings"

	"github.com/santhosh-tekuri/jsonschema/v6"
	"github.com/santhosh-tekuri/jsonschema/v6/kind"
)

// Problem is one violation of a schema.
type Problem struct {
	Path   string // JSON pointer of the offending value, "" for the body itself
	Reason string
	// Missing is the absent required property, if that is the problem.
	Missing string
}

func (p Problem) String() string {
	if p.Path == "" {
		return p.Reason
	}
	return p.Path + ": " + p.Reason
}

// Problems are all violations in one body.
type Problems []Problem

// Error returns one line per problem.
func (ps Problems) Error() string {
	lines := make([]string, 0, len(ps))
	for _, p := range ps {
		lines = append(lines, p.String())
	}
	return strings.Join(lines, "\n")
}

// add appends p, found in the object at prefix, unless that place has a problem already.
func (ps Problems) add(prefix string, p Problem) Problems {
	p.Path = prefix + p.Path
	if slices.ContainsFunc(ps, func(q Problem) bool { return q.Path == p.Path }) {
		return ps
	}
	return append(ps, p)
}

func toProblems(e *jsonschema.ValidationError) Problems {
	var out Problems
	for _, leaf := range leaves(e) {
		at := pointer(leaf.InstanceLocation)
		if k, ok := leaf.ErrorKind.(*kind.Required); ok {
			for _, name := range k.Missing {
				out = append(out, Problem{Path: at, Reason: "missing property " + name, Missing: name})
			}
			continue
		}
		out = append(out, Problem{Path: at, Reason: reason(leaf)})
	}
	return out
}

func pointer(steps []string) string {
	if len(steps) == 0 {
		return ""
	}
	return "/" + strings.Join(steps, "/")
}

// reason returns the library's message without its location prefix.
func reason(leaf *jsonschema.ValidationError) string {
	text := leaf.Error()
	if _, after, ok := strings.Cut(text, "': "); ok && strings.HasPrefix(text, "at '") {
		return after
	}
	return text
}

// leaves returns the violations behind e. For an anyOf it follows only the likeliest alternative, because the schemas
// list every version, a reference and null.
func leaves(e *jsonschema.ValidationError) []*jsonschema.ValidationError {
	if len(e.Causes) == 0 {
		return []*jsonschema.ValidationError{e}
	}
	if _, ok := e.ErrorKind.(*kind.AnyOf); ok {
		return leaves(slices.MaxFunc(e.Causes, func(a, b *jsonschema.ValidationError) int {
			return rankAlternative(a, len(e.InstanceLocation)) - rankAlternative(b, len(e.InstanceLocation))
		}))
	}
	var all []*jsonschema.ValidationError
	for _, cause := range e.Causes {
		all = append(all, leaves(cause)...)
	}
	return all
}

// rankAlternative scores an alternative for the value at depth. From least likely: a false schema, a resource without
// @odata.type, a reference, anything else.
func rankAlternative(e *jsonschema.ValidationError, depth int) int {
	rank := 3
	for _, leaf := range leaves(e) {
		if len(leaf.InstanceLocation) > depth {
			continue
		}
		switch k := leaf.ErrorKind.(type) {
		case *kind.FalseSchema:
			return 0
		case *kind.Required:
			if slices.Contains(k.Missing, "@odata.type") {
				rank = min(rank, 1)
			}
		}
		if strings.HasSuffix(leaf.SchemaURL, "#/definitions/idRef") {
			rank = min(rank, 2)
		}
	}
	return rank
}
