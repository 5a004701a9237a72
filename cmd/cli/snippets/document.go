package snippets

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// document is one YAML document of a snippet. Either part may be missing.
type document struct {
	// file is its path in the directory of --dir, or "" for a part of a file that the user has.
	file string
	// header holds the lines of a comment above the body. Format text from a user with %q, which escapes line breaks.
	header []string
	body   any
}

func encodeDocuments(documents []document) (string, error) {
	var all strings.Builder
	for i, d := range documents {
		if i > 0 {
			all.WriteString("---\n")
		}
		for _, line := range d.header {
			all.WriteString("# " + line + "\n")
		}
		if d.body == nil {
			continue
		}
		body, err := encode(d.body)
		if err != nil {
			return "", fmt.Errorf("failed to encode the snippet: %w", err)
		}
		all.WriteString(body)
	}
	return all.String(), nil
}

// missingFields returns the text of every field of type [missing]. The documents must be encodable.
func missingFields(documents []document) (texts []string) {
	var collect func(*yaml.Node)
	collect = func(node *yaml.Node) {
		if node.Tag == missingTag && node.Value != "" {
			texts = append(texts, node.Value)
		}
		for _, child := range node.Content {
			collect(child)
		}
	}
	for _, d := range documents {
		var root yaml.Node
		if root.Encode(d.body) == nil {
			collect(&root)
		}
	}
	return texts
}

func encode(value any) (string, error) {
	var root yaml.Node
	if err := root.Encode(value); err != nil {
		return "", err
	}
	attachComments(&root)
	var out strings.Builder
	encoder := yaml.NewEncoder(&out)
	encoder.SetIndent(2)
	if err := encoder.Encode(&root); err != nil {
		return "", err
	}
	err := encoder.Close()
	return out.String(), err
}

// quoted is text that comes from a user. It is always in double quotes, because YAML parsers disagree about which
// names, passwords and MAC addresses are numbers or booleans.
type quoted string

// MarshalYAML goes through Go's escapes, all of which YAML supports. The encoder would print invalid UTF-8 as !!binary.
func (q quoted) MarshalYAML() (any, error) {
	var parsed yaml.Node
	if err := yaml.Unmarshal([]byte(strconv.Quote(string(q))), &parsed); err != nil {
		return nil, err
	}
	return parsed.Content[0], nil
}

func quoteAll[T any](values []T) (all []quoted) {
	for _, value := range values {
		all = append(all, quoted(fmt.Sprint(value)))
	}
	return all
}

// rows is a list that has each item on one line.
type rows[T any] []T

func (r rows[T]) MarshalYAML() (any, error) {
	var list yaml.Node
	err := list.Encode([]T(r))
	for _, item := range list.Content {
		item.Style = yaml.FlowStyle
	}
	return &list, err
}

// yamlFile is a string that holds YAML, such as a value of a ConfigMap.
type yamlFile struct{ Content any }

func (f yamlFile) MarshalYAML() (any, error) { return encode(f.Content) }

// A struct field of one of these types is printed as a comment, unless it is empty. The field's name is not printed.
type (
	// comment has its own lines, in the place of the field.
	comment string
	// lineComment ends the first line of the field before it, which must be present.
	lineComment string
	// missing is a comment that says what the user must add before the installer can read the document.
	missing string
)

// The encoder takes comments only from nodes, so these YAML tags mark the fields for attachComments.
const (
	commentTag     = "!comment"
	lineCommentTag = "!lineComment"
	missingTag     = "!missing"
)

func (c comment) MarshalYAML() (any, error) { return tagged(commentTag, string(c)), nil }

func (c lineComment) MarshalYAML() (any, error) { return tagged(lineCommentTag, string(c)), nil }

func (m missing) MarshalYAML() (any, error) { return tagged(missingTag, string(m)), nil }

func tagged(tag, value string) *yaml.Node {
	return &yaml.Node{Kind: yaml.ScalarNode, Style: yaml.DoubleQuotedStyle, Tag: tag, Value: value}
}

// attachComments replaces the marked fields in a tree with comments on the keys beside them.
func attachComments(node *yaml.Node) {
	for _, child := range node.Content {
		attachComments(child)
	}
	if node.Kind != yaml.MappingNode {
		return
	}
	var fields []*yaml.Node
	var pending []string
	lastKey := node
	for pair := range slices.Chunk(node.Content, 2) {
		key := pair[0]
		value := pair[1]
		isComment := slices.Contains([]string{commentTag, lineCommentTag, missingTag}, value.Tag)
		switch {
		case !isComment:
			key.HeadComment = strings.Join(pending, "\n")
			pending = nil
			lastKey = key
			fields = append(fields, key, value)
		case value.Value == "":
		case value.Tag == lineCommentTag:
			lastKey.LineComment = value.Value
		default:
			pending = append(pending, value.Value)
		}
	}
	lastKey.FootComment = strings.Join(pending, "\n")
	node.Content = fields
}
