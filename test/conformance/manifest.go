package conformance

import (
	"regexp"
	"strings"
)

// Entry holds a resource type's URIs and capabilities. manifest.json maps type names to entries.
type Entry struct {
	Type       string   // the @odata.type to use
	URIs       []string // patterns such as /redfish/v1/Systems/{ComputerSystemId}; empty means anywhere
	Insertable bool     // POST is allowed
	Updatable  bool     // PATCH and PUT are allowed
	Deletable  bool     // DELETE is allowed
	Required   []string // members that every such resource has

	patterns []*regexp.Regexp
}

var placeholder = regexp.MustCompile(`\\\{[^}]*\\\}`)

func readManifest(name string) (map[string]Entry, error) {
	var entries map[string]Entry
	if err := readJSON(name, &entries); err != nil {
		return nil, err
	}
	for key, e := range entries {
		for _, uri := range e.URIs {
			expr := placeholder.ReplaceAllString(regexp.QuoteMeta(uri), `[^/]+`)
			e.patterns = append(e.patterns, regexp.MustCompile("^"+expr+"$"))
		}
		entries[key] = e
	}
	return entries, nil
}

// matches reports whether the type is allowed at uri. A settings object has its parent's type.
func (e Entry) matches(uri string) bool {
	if len(e.patterns) == 0 {
		return true
	}
	uri = strings.TrimSuffix(uri, "/Settings")
	for _, p := range e.patterns {
		if p.MatchString(uri) {
			return true
		}
	}
	return false
}
