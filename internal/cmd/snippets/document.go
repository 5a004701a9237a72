package snippets

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// document is one YAML document of a snippet. Either part may be missing.
type document struct {
	// header holds the lines of a comment above the body. Format text from a user with %q, which escapes line breaks.
	header []string
	body   any
}

// writeDocuments writes nothing unless it can encode all of them.
func writeDocuments(out io.Writer, documents []document) error {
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
			return fmt.Errorf("failed to encode the snippet: %w", err)
		}
		all.WriteString(body)
	}
	_, err := io.WriteString(out, all.String())
	return err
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
)

// The encoder takes comments only from nodes, so these YAML tags mark the fields for attachComments.
const (
	commentTag     = "!comment"
	lineCommentTag = "!lineComment"
)

func (c comment) MarshalYAML() (any, error) { return tagged(commentTag, string(c)), nil }

func (c lineComment) MarshalYAML() (any, error) { return tagged(lineCommentTag, string(c)), nil }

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
		isComment := value.Tag == commentTag || value.Tag == lineCommentTag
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
