package conformance

import (
	"slices"
	"strconv"
	"strings"
)

// root is the service root; it is the one resource whose URI ends with a slash.
const root = "/redfish/v1/"

// link is a URI in a body that leads to another resource of the same service.
type link struct {
	uri    string
	path   string // JSON pointer of the object or property that holds it
	member bool   // listed in a collection's Members
}

// canonical normalizes a linked URI.
func canonical(uri string) string {
	uri, _, _ = strings.Cut(uri, "#")
	if uri = strings.TrimRight(uri, "/"); uri == strings.TrimRight(root, "/") {
		return root
	}
	return uri
}

// findLinks returns r's local links. It skips schema files, external PublicationUris and log entry origins, which may
// be gone.
func findLinks(r *resource) []link {
	if r.typ.name == "JsonSchemaFile" {
		return nil
	}
	var out []link
	walkLinks("", r.body, func(l link) {
		l.member = strings.HasSuffix(r.typ.name, "Collection") && strings.HasPrefix(l.path, "/Members/")
		if local := strings.HasPrefix(l.uri, "/"); local {
			out = append(out, l)
		}
	})
	return out
}

func walkLinks(at string, value any, add func(link)) {
	switch v := value.(type) {
	case map[string]any:
		for key, child := range v {
			text, isText := child.(string)
			switch {
			case at == "" && key == "@odata.id", key == "OriginOfCondition":
			case isText && key == "@odata.id":
				add(link{uri: text, path: at})
			case isText && isURIProperty(key):
				add(link{uri: text, path: at + "/" + key})
			case key == "Oem":
				walkLinks(at+"/"+key, child, func(l link) {
					if strings.HasPrefix(l.uri, "/redfish/") {
						add(l)
					}
				})
			default:
				walkLinks(at+"/"+key, child, add)
			}
		}
	case []any:
		for i, child := range v {
			walkLinks(at+"/"+strconv.Itoa(i), child, add)
		}
	}
}

// isURIProperty reports whether the property holds a resource URI as a string.
func isURIProperty(key string) bool {
	return slices.Contains([]string{"Uri", "@Redfish.ActionInfo"}, key) || strings.HasSuffix(key, "@odata.nextLink")
}
