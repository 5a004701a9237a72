package config

import (
	"bytes"
	"encoding"
	"errors"
	"fmt"
	"io"
	"reflect"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"
)

// decoder reads YAML into a Config. Unlike yaml.Unmarshal, it accepts quoted numbers and reports every error and
// unknown key with its line.
type decoder struct {
	strict   bool
	problems Problems
	warnings Problems
	lines    map[string]int
}

// decodeDocument sets the keys present in content. It reports whether content is a single YAML mapping.
func (d *decoder) decodeDocument(c *Config, content []byte) bool {
	var root, extra yaml.Node
	source := yaml.NewDecoder(bytes.NewReader(content))
	if err := source.Decode(&root); errors.Is(err, io.EOF) {
		d.problems.add("", "the file is empty")
		return false
	} else if err != nil {
		d.problems.add("", "%s", strings.TrimPrefix(WithYAMLHint(err).Error(), "yaml: "))
		return false
	}
	if err := source.Decode(&extra); !errors.Is(err, io.EOF) {
		d.problems.add("", "the file must be one YAML document")
		return false
	}
	if isNull(root.Content[0]) {
		d.problems.add("", "the file is empty")
		return false
	}
	d.decodeValue(reflect.ValueOf(c).Elem(), root.Content[0], "")
	return root.Content[0].Kind == yaml.MappingNode
}

// WithYAMLHint adds the likely causes to the YAML parser's errors for a tab and for a reserved character.
func WithYAMLHint(err error) error {
	if strings.Contains(err.Error(), "cannot start any token") || strings.Contains(err.Error(), "expected alphabetic or numeric") {
		return fmt.Errorf("%w (indent with spaces, not tabs; quote values that start with *, &, @, %% or `)", err)
	}
	return err
}

func (d *decoder) decodeValue(v reflect.Value, n *yaml.Node, path string) {
	if n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	d.lines[path] = n.Line
	if isNull(n) {
		return
	}
	_, textual := reflect.TypeAssert[encoding.TextUnmarshaler](v.Addr())
	switch {
	case n.Kind == yaml.ScalarNode && (textual || isScalar(v.Kind())):
		if err := setScalar(v, n.Value); err != nil {
			d.addProblem(n, path, err.Error())
		}
	case n.Kind == yaml.MappingNode && v.Kind() == reflect.Struct:
		d.decodeStruct(v, n, path)
	case n.Kind == yaml.MappingNode && v.Kind() == reflect.Map:
		d.decodeMap(v, n, path)
	case n.Kind == yaml.SequenceNode && v.Kind() == reflect.Slice:
		v.Set(reflect.MakeSlice(v.Type(), len(n.Content), len(n.Content)))
		for i, item := range n.Content {
			d.decodeValue(v.Index(i), item, fmt.Sprintf("%s[%d]", path, i))
		}
	default:
		d.addProblem(n, path, "must be "+kindName(v.Kind()))
	}
}

func (d *decoder) decodeStruct(v reflect.Value, n *yaml.Node, path string) {
	fields := fieldsByKey(v.Type())
	d.visitPairs(n, path, func(key string, keyNode, value *yaml.Node) {
		keyPath := join(path, key)
		if index, known := fields[key]; known {
			d.decodeValue(v.Field(index), value, keyPath)
			d.lines[keyPath] = keyNode.Line
			return
		}
		unknown := Problem{Path: keyPath, Line: keyNode.Line, Text: unknownKeyMessage(path, key, fields)}
		if d.strict || isStrictSection(path) {
			d.problems = append(d.problems, unknown)
		} else {
			d.warnings = append(d.warnings, unknown)
		}
	})
}

func (d *decoder) decodeMap(v reflect.Value, n *yaml.Node, path string) {
	v.Set(reflect.MakeMapWithSize(v.Type(), len(n.Content)/2))
	d.visitPairs(n, path, func(key string, _, value *yaml.Node) {
		element := reflect.New(v.Type().Elem()).Elem()
		d.decodeValue(element, value, join(path, key))
		v.SetMapIndex(reflect.ValueOf(key), element)
	})
}

// visitPairs calls visit for each entry of a mapping and rejects duplicate keys.
func (d *decoder) visitPairs(n *yaml.Node, path string, visit func(key string, keyNode, value *yaml.Node)) {
	seen := map[string]bool{}
	for i := 0; i+1 < len(n.Content); i += 2 {
		key := n.Content[i]
		if seen[key.Value] {
			d.addProblem(key, join(path, key.Value), "duplicate key")
			continue
		}
		seen[key.Value] = true
		visit(key.Value, key, n.Content[i+1])
	}
}

func (d *decoder) addProblem(n *yaml.Node, path, text string) {
	d.problems = append(d.problems, Problem{Path: path, Line: n.Line, Text: text})
}

// isStrictSection reports whether unknown keys under path are always errors.
func isStrictSection(path string) bool {
	for _, part := range []string{"authentication", "chassis", "server.tls", "datavolume.sources", "events.destinations"} {
		if rest, inside := strings.CutPrefix(path, part); inside && (rest == "" || rest[0] == '.' || rest[0] == '[') {
			return true
		}
	}
	return false
}

func isNull(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode && n.Tag == "!!null" }

func isScalar(k reflect.Kind) bool {
	return k == reflect.String || k == reflect.Bool || k == reflect.Int
}

// setScalar parses a value from the file or the environment into v.
func setScalar(v reflect.Value, text string) error {
	if unmarshaler, ok := reflect.TypeAssert[encoding.TextUnmarshaler](v.Addr()); ok {
		return unmarshaler.UnmarshalText([]byte(text))
	}
	switch v.Kind() {
	case reflect.String:
		v.SetString(text)
	case reflect.Bool:
		value, err := parseBool(text)
		if err != nil {
			return err
		}
		v.SetBool(value)
	case reflect.Int:
		value, err := strconv.Atoi(strings.TrimSpace(text))
		if err != nil {
			return fmt.Errorf("must be a whole number, not %q", text)
		}
		v.SetInt(int64(value))
	}
	return nil
}

// parseBool also accepts the YAML 1.1 and Python spellings, which templates produce.
func parseBool(text string) (bool, error) {
	switch strings.ToLower(strings.TrimSpace(text)) {
	case "true", "yes", "on", "y", "t", "1":
		return true, nil
	case "false", "no", "off", "n", "f", "0":
		return false, nil
	}
	return false, fmt.Errorf("must be true or false, not %q", text)
}

func kindName(k reflect.Kind) string {
	switch k {
	case reflect.Slice:
		return "a list"
	case reflect.Struct, reflect.Map:
		return "a mapping"
	case reflect.Bool:
		return "true or false"
	case reflect.Int:
		return "a whole number"
	}
	return "text"
}

func join(path, key string) string {
	if path == "" {
		return key
	}
	return path + "." + key
}
