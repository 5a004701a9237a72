package redfish

import (
	"encoding/json"
	"fmt"
	"strings"
)

// predicate tests the body of a collection member.
type predicate func(member map[string]any) bool

// filterParser parses $filter (DSP0266, section "The $filter query parameter"): comparisons of properties with
// literals, combined with not, and, or, and parentheses.
type filterParser struct {
	tokens []string
	failed bool
	depth  int
	// compared holds the properties of the comparisons so far.
	compared selection
}

// parseFilter also returns the properties that the predicate reads.
func parseFilter(text string) (predicate, selection, error) {
	tokens, ok := tokenizeFilter(text)
	if limit := 4 * maxQueryTerms; len(tokens) > limit {
		return nil, nil, queryFormatError("$filter", text, fmt.Sprintf("$filter exceeds the limit of %d tokens (%d comparisons).", limit, maxQueryTerms))
	}
	p := filterParser{tokens: tokens, failed: !ok, compared: selection{}}
	found := p.parseOr()
	if p.failed || len(p.tokens) > 0 {
		return nil, nil, queryFormatError("$filter", text, "Write comparisons like PowerState eq 'On'.")
	}
	return found, p.compared, nil
}

// tokenizeFilter splits text into words, parentheses and strings. It returns false for an unterminated string.
func tokenizeFilter(text string) ([]string, bool) {
	var tokens []string
	for text = strings.TrimSpace(text); text != ""; text = strings.TrimLeft(text, " \t") {
		end := strings.IndexAny(text, " \t()")
		switch {
		case text[0] == '\'':
			if end = quotedLength(text); end < 0 {
				return nil, false
			}
		case end == 0:
			end = 1
		case end < 0:
			end = len(text)
		}
		tokens = append(tokens, text[:end])
		text = text[end:]
	}
	return tokens, true
}

// quotedLength returns the length of the leading string, or -1 if it is unterminated. A doubled quote is an escape.
func quotedLength(text string) int {
	for i := 1; i < len(text); i++ {
		if text[i] != '\'' {
			continue
		}
		if i+1 == len(text) || text[i+1] != '\'' {
			return i + 1
		}
		i++
	}
	return -1
}

// next consumes a token. At the end of the input it fails the parse.
func (p *filterParser) next() string {
	if len(p.tokens) == 0 {
		p.failed = true
		return ""
	}
	token := p.tokens[0]
	p.tokens = p.tokens[1:]
	return token
}

// accept consumes token if it is next.
func (p *filterParser) accept(token string) bool {
	if len(p.tokens) == 0 || p.tokens[0] != token {
		return false
	}
	p.tokens = p.tokens[1:]
	return true
}

func (p *filterParser) parseOr() predicate {
	left := p.parseAnd()
	for p.accept("or") {
		a, b := left, p.parseAnd()
		left = func(member map[string]any) bool { return a(member) || b(member) }
	}
	return left
}

func (p *filterParser) parseAnd() predicate {
	left := p.parseNot()
	for p.accept("and") {
		a, b := left, p.parseNot()
		left = func(member map[string]any) bool { return a(member) && b(member) }
	}
	return left
}

func (p *filterParser) parseNot() predicate {
	if p.depth++; p.depth > maxQueryTerms {
		p.failed, p.tokens = true, nil
	}
	defer func() { p.depth-- }()
	switch {
	case p.failed:
		return nil
	case p.accept("not"):
		inner := p.parseNot()
		return func(member map[string]any) bool { return !inner(member) }
	case p.accept("("):
		inner := p.parseOr()
		p.failed = p.failed || !p.accept(")")
		return inner
	default:
		return p.parseComparison()
	}
}

// parseComparison parses "Path/To/Property operator literal".
func (p *filterParser) parseComparison() predicate {
	path, operator := p.next(), p.next()
	literal, ok := parseLiteral(p.next())
	test := comparisons[operator]
	if p.failed || !ok || test == nil || !isValidPath(path) {
		p.failed = true
		return nil
	}
	steps := strings.Split(path, "/")
	p.compared.add(steps)
	return func(member map[string]any) bool { return test(compare(valueAt(member, steps), literal)) }
}

// parseLiteral parses a quoted string, a number, true, false or null.
func parseLiteral(token string) (any, bool) {
	if strings.HasPrefix(token, "'") {
		return strings.ReplaceAll(token[1:len(token)-1], "''", "'"), true
	}
	var value any
	err := json.Unmarshal([]byte(token), &value)
	switch value.(type) {
	case nil, bool, float64:
		return value, err == nil
	default:
		return nil, false
	}
}

// valueAt returns the value at a path, or nil.
func valueAt(member map[string]any, steps []string) any {
	var current any = member
	for _, step := range steps {
		object, _ := current.(map[string]any)
		current = object[step]
	}
	return current
}

// order is the result of a comparison.
type order int

const (
	equal order = iota
	less
	greater
	// unordered values differ but have no order, as with mismatched types.
	unordered
)

var comparisons = map[string]func(order) bool{
	"eq": func(o order) bool { return o == equal },
	"ne": func(o order) bool { return o != equal },
	"lt": func(o order) bool { return o == less },
	"le": func(o order) bool { return o == less || o == equal },
	"gt": func(o order) bool { return o == greater },
	"ge": func(o order) bool { return o == greater || o == equal },
}

func compare(actual, literal any) order {
	switch want := literal.(type) {
	case string:
		if value, ok := actual.(string); ok {
			return compareOrdered(value, want)
		}
	case float64:
		if value, ok := actual.(float64); ok {
			return compareOrdered(value, want)
		}
	case bool:
		if actual == want {
			return equal
		}
	case nil:
		if actual == nil {
			return equal
		}
	}
	return unordered
}

func compareOrdered[T string | float64](a, b T) order {
	switch {
	case a < b:
		return less
	case a > b:
		return greater
	default:
		return equal
	}
}
