package config

import (
	"encoding"
	"errors"
	"fmt"
	"reflect"
	"strconv"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/kubevirt-redfish/kubevirt-redfish/auth"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/inputfile"
)

// decoder reads YAML into a Config. Unlike yaml.Unmarshal, it accepts quoted numbers and reports every error and
// unknown key with its line.
type decoder struct {
	strict   bool
	problems Problems
	warnings Problems
	// lines has the line of every key in the file, by path.
	lines map[string]int
}

// limits admits several thousand chassis and users, and keeps a reload well below the server's memory limit.
var limits = inputfile.Limits{Bytes: 4 << 20, Nodes: 200_000}

// decodeDocument sets the keys present in content. It reports whether content is a single YAML mapping.
func (d *decoder) decodeDocument(c *Config, content []byte) bool {
	var root *yaml.Node
	err := inputfile.Documents(content, limits, func(document *yaml.Node) error {
		if root != nil {
			return errors.New("the file must be one YAML document")
		}
		root = document
		return nil
	})
	if err == nil && root == nil {
		err = errors.New("the file is empty")
	}
	if err != nil {
		d.problems.add("", "%s", err)
		return false
	}
	d.decodeValue(reflect.ValueOf(c).Elem(), root, "")
	return root.Kind == yaml.MappingNode
}

func (d *decoder) decodeValue(v reflect.Value, n *yaml.Node, path string) {
	d.lines[path] = n.Line
	if inputfile.IsNull(n) || d.problems.isFull() || v.Type() == reflect.TypeFor[ignored]() {
		return
	}
	if v.Type() != reflect.TypeFor[Password]() || d.checkPassword(n, path) {
		d.decodeByKind(v, n, path)
	}
}

func (d *decoder) decodeByKind(v reflect.Value, n *yaml.Node, path string) {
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

// checkPassword warns if a password is probably not what its author meant, and reports whether to decode it. Its
// messages quote nothing: YAML may have taken part of the password for a tag, an anchor or a key.
func (d *decoder) checkPassword(n *yaml.Node, path string) bool {
	switch {
	case n.Kind == yaml.MappingNode && len(n.Content) == 2 && (n.Content[0].Value == "hash" || n.Content[0].Value == "file"):
	case n.Kind != yaml.ScalarNode:
		d.addProblem(n, path, "must be text, {hash: ...} or {file: ...}; quote a password that starts with { or [")
		return false
	case n.Style&yaml.TaggedStyle != 0 && n.Tag != "!!str":
		d.warnings.add(path, "starts with a YAML tag (!), which is not part of the password; quote the password")
	case n.Anchor != "":
		d.warnings.add(path, "starts with a YAML anchor (&), which is not part of the password; quote the password")
	case auth.PasswordWarning(n.Value) != "":
		d.warnings.add(path, "%s", auth.PasswordWarning(n.Value))
	}
	return true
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
		// In {password: a,b} and {password:b}, YAML takes b for a key or a part of one.
		mayBePassword := v.Type() == reflect.TypeFor[User]() && inputfile.IsNull(value)
		if mayBePassword {
			d.addProblem(keyNode, path, "has an unknown key without a value; put a space after each colon, and quote a password that has a comma")
			return
		}
		report := &d.warnings
		if d.strict || isStrictSection(path) {
			report = &d.problems
		}
		if !report.isFull() {
			report.append(Problem{Path: keyPath, Line: keyNode.Line, Text: unknownKeyMessage(path, key, fields)})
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
	d.problems.append(Problem{Path: path, Line: n.Line, Text: text})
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
		whole, fraction, _ := strings.Cut(strings.TrimSpace(text), ".") // templates write 3.0 for 3
		value, err := strconv.Atoi(whole)
		if err != nil || strings.Trim(fraction, "0") != "" {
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
