package conformance

import (
	"path"
	"strconv"
	"strings"
)

// property is a value in a body, with its schema annotations.
type property struct {
	path  string // JSON pointer
	value any
	// deprecated applies to the property or its enum value.
	deprecated, readOnly, writeOnly bool
	// types are the resource types that a link here may lead to; none means any.
	types []string
}

// node is a place in a schema file.
type node struct {
	file   string
	schema map[string]any
}

// walkProperties visits every property and array element. Those without a schema, as in Oem, have no annotations.
func (f files) walkProperties(t odataType, body map[string]any, visit func(property)) {
	if start, ok := f.resolve(t.file(), t.fragment()); ok {
		nodes, _ := f.expand(start)
		f.walkObject("", body, nodes, visit)
	}
}

func (f files) walkObject(at string, body map[string]any, nodes []node, visit func(property)) {
	for key, value := range body {
		p := property{path: at + "/" + key, value: value}
		var schemas []node
		for _, n := range nodes {
			known, _ := n.schema["properties"].(map[string]any)
			schema, ok := known[key].(map[string]any)
			if !ok {
				continue
			}
			schemas = append(schemas, node{file: n.file, schema: schema})
			p.deprecated = p.deprecated || schema["deprecated"] != nil
			p.readOnly = p.readOnly || schema["readonly"] == true
			p.writeOnly = p.writeOnly || schema["writeOnly"] == true
		}
		f.walkValue(p, schemas, visit)
	}
}

// walkValue visits p and its children.
func (f files) walkValue(p property, schemas []node, visit func(property)) {
	var nodes []node
	for _, n := range schemas {
		more, types := f.expand(n)
		nodes, p.types = append(nodes, more...), append(p.types, types...)
	}
	for _, n := range nodes {
		values, _ := n.schema["enumDeprecated"].(map[string]any)
		text, _ := p.value.(string)
		p.deprecated = p.deprecated || values[text] != nil
	}
	visit(p)
	switch v := p.value.(type) {
	case map[string]any:
		f.walkObject(p.path, v, nodes, visit)
	case []any:
		var items []node
		for _, n := range nodes {
			if schema, ok := n.schema["items"].(map[string]any); ok {
				items = append(items, node{file: n.file, schema: schema})
			}
		}
		for i, element := range v {
			f.walkValue(property{path: p.path + "/" + strconv.Itoa(i), value: element}, items, visit)
		}
	}
}

// expand resolves $ref and anyOf to concrete schemas, and returns the resource types named on the way.
func (f files) expand(n node) (nodes []node, types []string) {
	if ref, ok := n.schema["$ref"].(string); ok {
		target, ok := f.resolve(n.file, ref)
		if !ok {
			return nil, nil
		}
		nodes, types = f.expand(target)
		stem, _, _ := strings.Cut(target.file, ".")
		if path.Base(ref) == stem {
			types = append(types, stem)
		}
		return nodes, types
	}
	alternatives, ok := n.schema["anyOf"].([]any)
	if !ok {
		return []node{n}, nil
	}
	for _, a := range alternatives {
		if schema, ok := a.(map[string]any); ok {
			more, named := f.expand(node{file: n.file, schema: schema})
			nodes, types = append(nodes, more...), append(types, named...)
		}
	}
	return nodes, types
}

// walkObjects visits body and its nested objects, except in Oem, with their JSON pointers.
func walkObjects(body map[string]any, visit func(path string, object map[string]any)) {
	eachObject("", body, visit)
}

func eachObject(at string, value any, visit func(path string, object map[string]any)) {
	switch v := value.(type) {
	case map[string]any:
		visit(at, v)
		for key, child := range v {
			if key != "Oem" {
				eachObject(at+"/"+key, child, visit)
			}
		}
	case []any:
		for i, child := range v {
			eachObject(at+"/"+strconv.Itoa(i), child, visit)
		}
	}
}
