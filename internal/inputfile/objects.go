package inputfile

import (
	"encoding/json"
	"fmt"
	"io"
	"math"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Objects reads Kubernetes manifests as kubectl does and returns each object as JSON. A List, or a typed list such as
// VirtualMachineList, stands for its items. A duplicate key is an error.
func Objects(r io.Reader, limits Limits) ([][]byte, error) {
	content, err := Read(r, limits.Bytes)
	if err != nil {
		return nil, err
	}
	var objects objectList
	if err := Documents(content, limits, func(root *yaml.Node) error { return objects.add(root, nil) }); err != nil {
		return nil, err
	}
	return objects, nil
}

type objectList [][]byte

// add appends an object or the items of a list. list is the list that contains n, if any.
func (l *objectList) add(n *yaml.Node, list map[string]any) error {
	if n.Kind != yaml.MappingNode {
		return fmt.Errorf("line %d: expected a Kubernetes object, which is a mapping with apiVersion and kind", n.Line)
	}
	var items *yaml.Node
	if isList(n) {
		items = lookUp(n, "items")
	}
	object, err := toMap(n, items)
	if err != nil {
		return err
	}
	if items != nil {
		return l.addItems(items, object)
	}
	// The API server omits the type from the items of a typed list.
	if kind, _ := list["kind"].(string); kind != "" && object["kind"] == nil && object["apiVersion"] == nil {
		object["kind"], object["apiVersion"] = strings.TrimSuffix(kind, "List"), list["apiVersion"]
	}
	text, err := json.Marshal(object)
	*l = append(*l, text)
	return err
}

func (l *objectList) addItems(items *yaml.Node, list map[string]any) error {
	if items.Kind != yaml.SequenceNode && !IsNull(items) {
		return fmt.Errorf("line %d: items must be a list", items.Line)
	}
	for _, item := range items.Content {
		if err := l.add(item, list); err != nil {
			return err
		}
	}
	return nil
}

func isList(n *yaml.Node) bool {
	kind := lookUp(n, "kind")
	return kind != nil && strings.HasSuffix(kind.Value, "List")
}

func lookUp(mapping *yaml.Node, key string) *yaml.Node {
	for i := 0; i < len(mapping.Content); i += 2 {
		if mapping.Content[i].Value == key {
			return mapping.Content[i+1]
		}
	}
	return nil
}

// toMap converts a mapping. It leaves the value skip as nil, so that a long list is never converted as a whole.
func toMap(n, skip *yaml.Node) (_ map[string]any, err error) {
	object := make(map[string]any, len(n.Content)/2)
	for i := 0; i < len(n.Content); i += 2 {
		key, value := n.Content[i], n.Content[i+1]
		if key.Kind != yaml.ScalarNode {
			return nil, fmt.Errorf("line %d: a key must be text; is a {{ template }} not filled in?", key.Line)
		}
		if _, duplicate := object[key.Value]; duplicate {
			return nil, fmt.Errorf("line %d: duplicate key %.100q; separate objects with ---", key.Line, key.Value)
		}
		if value == skip {
			object[key.Value] = nil
		} else if object[key.Value], err = toValue(value); err != nil {
			return nil, err
		}
	}
	return object, nil
}

func toValue(n *yaml.Node) (_ any, err error) {
	switch n.Kind {
	case yaml.MappingNode:
		return toMap(n, nil)
	case yaml.SequenceNode:
		items := make([]any, len(n.Content))
		for i, item := range n.Content {
			if items[i], err = toValue(item); err != nil {
				return nil, err
			}
		}
		return items, nil
	}
	return toScalar(n)
}

// legacyBooleans are booleans in YAML 1.1, which Kubernetes uses, but text for the parser.
var legacyBooleans = map[string]bool{
	"y": true, "Y": true, "yes": true, "Yes": true, "YES": true, "on": true, "On": true, "ON": true,
	"n": false, "N": false, "no": false, "No": false, "NO": false, "off": false, "Off": false, "OFF": false,
}

func toScalar(n *yaml.Node) (any, error) {
	if value, ok := legacyBooleans[n.Value]; ok && (n.Style == 0 || n.Tag == "!!bool") {
		return value, nil
	}
	if n.Tag == "!!str" || n.Tag == "!!timestamp" {
		return n.Value, nil
	}
	var value any
	err := n.Decode(&value)
	if number, _ := value.(float64); err != nil || math.IsInf(number, 0) || math.IsNaN(number) {
		return nil, fmt.Errorf("line %d: the value has no JSON form; quote it", n.Line)
	}
	return value, nil
}
