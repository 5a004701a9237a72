package conformance

import (
	"bytes"
	"encoding/xml"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// autoExpandTerm marks a property that holds whole objects instead of links. Only the CSDL schemas have it.
const autoExpandTerm = "OData.AutoExpand"

type csdlDocument struct {
	Types []struct {
		Name       string `xml:"Name,attr"`
		Properties []struct {
			Name        string           `xml:"Name,attr"`
			Annotations []csdlAnnotation `xml:"Annotation"`
		} `xml:"NavigationProperty"`
	} `xml:"DataServices>Schema>EntityType"`
}

type csdlAnnotation struct {
	Term string `xml:"Term,attr"`
}

// readAutoExpanded returns the names of the auto-expanded properties by resource type.
func readAutoExpanded(dir string) (map[string][]string, error) {
	names, err := os.ReadDir(dir)
	if err != nil {
		return nil, fmt.Errorf("CSDL directory: %w", err)
	}
	byType := map[string][]string{}
	for _, entry := range names {
		data, err := os.ReadFile(filepath.Join(dir, entry.Name()))
		if err != nil {
			return nil, fmt.Errorf("read schema: %w", err)
		}
		if !bytes.Contains(data, []byte(autoExpandTerm+`"`)) {
			continue // parsing all files would take seconds
		}
		var doc csdlDocument
		if err := xml.Unmarshal(data, &doc); err != nil {
			return nil, fmt.Errorf("schema %s: %w", entry.Name(), err)
		}
		for _, t := range doc.Types {
			for _, p := range t.Properties {
				if slices.Contains(p.Annotations, csdlAnnotation{autoExpandTerm}) {
					byType[t.Name] = append(byType[t.Name], p.Name)
				}
			}
		}
	}
	return byType, nil
}

// isAutoExpanded reports whether the JSON pointer leads to an element of an auto-expanded property.
func (r *resource) isAutoExpanded(at string) bool {
	steps := strings.Split(at, "/")
	return len(steps) == 3 && slices.Contains(r.crawl.schemas.autoExpanded[r.typ.name], steps[1])
}

// checkAutoExpand finds links in place of objects. checkSchema validates the objects.
func checkAutoExpand(r *resource) []string {
	var out []string
	walkObjects(r.body, func(at string, object map[string]any) {
		if r.isAutoExpanded(at) && len(object) <= 1 {
			out = append(out, at+" is a link, not the whole object")
		}
	})
	return out
}
