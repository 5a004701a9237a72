package conformance

import (
	"encoding/json"
	"strings"
)

// hostedRegistry returns the crawled message registry with the prefix, or an empty one.
func (c *crawl) hostedRegistry(prefix string) registry {
	for _, r := range c.found {
		var hosted registry
		if r.typ.name == "MessageRegistry" && json.Unmarshal(r.resp.body, &hosted) == nil && hosted.RegistryPrefix == prefix {
			return hosted
		}
	}
	return registry{}
}

// checkMessageIDs requires each MessageId to be in a registry of DMTF or of the service, and to have its number of
// arguments. A log entry in an OEM format may have any text without a dot instead.
func checkMessageIDs(r *resource) []string {
	var out []string
	walkObjects(r.body, func(at string, object map[string]any) {
		id, ok := object["MessageId"].(string)
		prefix, _, qualified := strings.Cut(id, ".")
		if !ok || !qualified && object["EntryType"] == "Oem" {
			return
		}
		source, standard := r.crawl.schemas.registries[prefix]
		if !standard {
			source = r.crawl.hostedRegistry(prefix)
		}
		want, err := source.argumentCount(id)
		if args, _ := object["MessageArgs"].([]any); err != nil {
			out = append(out, violation("%s/MessageId: %v", at, err)...)
		} else if len(args) != want {
			out = append(out, violation("%s/MessageArgs has %d of %d arguments", at, len(args), want)...)
		}
	})
	return out
}
