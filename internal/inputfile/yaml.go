package inputfile

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"regexp"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Limits bounds a YAML file. Both limits also apply after its aliases are expanded.
type Limits struct {
	// Bytes is a multiple of 1 KiB.
	Bytes int
	// Nodes counts keys, values, lists and mappings.
	Nodes int
}

// maxDepth limits nesting, and with it an alias that contains itself.
const maxDepth = 200

// Documents parses YAML or JSON and calls visit with the root of each document that is not empty. It stops at the first
// error. Aliases and merge keys are resolved, so nodes may be shared. Anchor is set only where no alias refers to it.
// Duplicate keys are left for visit to report.
func Documents(content []byte, limits Limits, visit func(*yaml.Node) error) error {
	if len(content) > limits.Bytes {
		return sizeError(limits.Bytes)
	}
	text, err := normalize(content)
	if err == nil {
		err = checkText(text)
	}
	if err != nil {
		return err
	}
	if countIndicators(text) > limits.Nodes {
		return fmt.Errorf("the file has more than the limit of %d YAML nodes", limits.Nodes)
	}
	decoder, used := yaml.NewDecoder(bytes.NewReader(jsonAsYAML(text))), usage{limits: limits}
	for {
		var document yaml.Node
		if err := decoder.Decode(&document); errors.Is(err, io.EOF) {
			return nil
		} else if err != nil {
			return syntaxError(err, text)
		}
		root, err := used.expand(document.Content[0])
		if err == nil && !IsNull(root) {
			err = visit(root)
		}
		if err != nil {
			return err
		}
	}
}

// IsNull reports whether n is null, as a key without a value is.
func IsNull(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Tag == "!!null" }

// countIndicators counts the characters that can start an entry of a list or mapping. The parser builds a whole
// document in memory, with at most two nodes for each of them, so this bounds its memory beforehand.
func countIndicators(text []byte) (count int) {
	for i, b := range text {
		switch b {
		case ',', '[', '{', '?', ':':
			count++
		case '-':
			if i+1 == len(text) || text[i+1] <= ' ' || text[i+1] >= 0x80 { // YAML also has line ends outside ASCII
				count++
			}
		}
	}
	return count
}

var unknownAnchor = regexp.MustCompile(`^unknown anchor '(.*)' referenced$`)

// slashComment matches the start of a comment as in JavaScript, but not the slashes of a URL.
var slashComment = regexp.MustCompile(`(^|[\s,{\[])/[/*]`)

// syntaxError adds the likely cause to a parser error.
func syntaxError(err error, text []byte) error {
	message := strings.TrimPrefix(err.Error(), "yaml: ")
	if match := unknownAnchor.FindStringSubmatch(message); match != nil { // the name may be an unquoted password
		return fmt.Errorf("line %d: an alias has no anchor (quote values that start with *)", lineOf(text, "*"+match[1]))
	}
	// Both come from copying a web page or a chat.
	if bytes.HasPrefix(bytes.TrimSpace(text), []byte("```")) {
		return errors.New("the file starts with a Markdown code fence; remove the ``` lines")
	}
	if at := slashComment.FindIndex(text); at != nil {
		message += fmt.Sprintf(" (line %d has a comment with slashes, which neither JSON nor YAML allows; use # or remove it)", lineAt(text, at[1]))
	}
	if line := lineOf(text, "\u00a0"); line > 0 {
		message += fmt.Sprintf(" (line %d has a no-break space, which YAML does not count as a space)", line)
	}
	if strings.Contains(message, "invalid Unicode character escape") {
		return errors.New(message + " (surrogate pairs need valid JSON; otherwise write the character itself)")
	}
	for _, symptom := range []string{"cannot start any token", "expected alphabetic or numeric", "tab character", "tag"} {
		if strings.Contains(message, symptom) {
			return errors.New(message + " (indent with spaces, not tabs; quote values that start with *, &, !, @, % or `)")
		}
	}
	return errors.New(message)
}

// lineOf returns the number of the first line that contains part, or 0.
func lineOf(text []byte, part string) int {
	if i := bytes.Index(text, []byte(part)); i >= 0 {
		return lineAt(text, i)
	}
	return 0
}

func lineAt(text []byte, offset int) int { return bytes.Count(text[:offset], []byte("\n")) + 1 }
