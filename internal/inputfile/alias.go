package inputfile

import (
	"fmt"

	"go.yaml.in/yaml/v3"
)

// usage is the expanded size of a file's documents so far.
type usage struct {
	limits       Limits
	nodes, bytes int
}

// expand resolves a document's aliases and merge keys, if the result is within the limits.
func (u *usage) expand(root *yaml.Node) (*yaml.Node, error) {
	if err := u.add(root, 0); err != nil {
		return nil, err
	}
	return resolve(root)
}

// add counts n as if every alias were a copy.
func (u *usage) add(n *yaml.Node, depth int) error {
	if n.Kind == yaml.AliasNode {
		n = n.Alias
	}
	u.nodes, u.bytes = u.nodes+1, u.bytes+len(n.Value)
	switch {
	case u.nodes > u.limits.Nodes:
		return fmt.Errorf("the file has more than the limit of %d YAML nodes, with its aliases expanded", u.limits.Nodes)
	case u.bytes > u.limits.Bytes:
		return fmt.Errorf("%w, with its aliases expanded", sizeError(u.limits.Bytes))
	case depth > maxDepth:
		return fmt.Errorf("line %d: nested deeper than the limit of %d levels, or an alias contains itself", n.Line, maxDepth)
	}
	for _, child := range n.Content {
		if err := u.add(child, depth+1); err != nil {
			return err
		}
	}
	return nil
}

// resolve changes n in place. An anchor precedes its aliases, so the target of an alias is already resolved.
func resolve(n *yaml.Node) (_ *yaml.Node, err error) {
	if n.Kind == yaml.AliasNode {
		n.Alias.Anchor = ""
		return n.Alias, nil
	}
	for i, child := range n.Content {
		if n.Content[i], err = resolve(child); err != nil {
			return nil, err
		}
	}
	if n.Kind == yaml.MappingNode {
		err = merge(n)
	}
	return n, err
}

// merge replaces the merge keys (<<) of a mapping with the entries that they name. The mapping's own keys take
// precedence, then the first mapping that has a key.
func merge(n *yaml.Node) error {
	var sources []*yaml.Node
	own := n.Content[:0]
	for i := 0; i < len(n.Content); i += 2 {
		switch key, value := n.Content[i], n.Content[i+1]; {
		case key.Tag != "!!merge":
			own = append(own, key, value)
		case value.Kind == yaml.SequenceNode:
			sources = append(sources, value.Content...)
		default:
			sources = append(sources, value)
		}
	}
	if n.Content = own; len(sources) == 0 {
		return nil
	}
	taken := map[string]bool{}
	addKeys(taken, n)
	for _, source := range sources {
		if source.Kind != yaml.MappingNode {
			return fmt.Errorf("line %d: << needs a mapping or a list of mappings", n.Line)
		}
		for i := 0; i < len(source.Content); i += 2 {
			if !taken[source.Content[i].Value] {
				n.Content = append(n.Content, source.Content[i:i+2]...)
			}
		}
		addKeys(taken, source) // only now, so that a duplicate within source is still reported
	}
	return nil
}

func addKeys(keys map[string]bool, mapping *yaml.Node) {
	for i := 0; i < len(mapping.Content); i += 2 {
		keys[mapping.Content[i].Value] = true
	}
}
