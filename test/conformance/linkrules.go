package conformance

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// checkODataID requires @odata.id to equal the linked URI. The root may omit its slash.
func checkODataID(r *resource) []string {
	id, ok := r.body["@odata.id"].(string)
	if !ok || id == r.path() || canonical(id) == root && r.path() == root {
		return nil
	}
	return violation("@odata.id is %q", id)
}

func checkURIPattern(r *resource) []string {
	if r.entry == nil || r.entry.matches(r.path()) {
		return nil
	}
	return violation("no URI of %s: %s", r.entry.Type, strings.Join(r.entry.URIs, ", "))
}

func checkIDSegment(r *resource) []string {
	if id, ok := r.body["Id"]; ok && r.member && id != path.Base(r.path()) {
		return violation("Id is %q", id)
	}
	return nil
}

// checkCount compares each X@odata.count with X. In a paged collection it may be larger.
func checkCount(r *resource) []string {
	var out []string
	walkObjects(r.body, func(at string, object map[string]any) {
		for key, value := range object {
			name, ok := strings.CutSuffix(key, "@odata.count")
			elements, isArray := object[name].([]any)
			if !ok || !isArray {
				continue
			}
			number, _ := value.(json.Number)
			n, err := strconv.Atoi(number.String())
			paged := r.isNextPage() || object[name+"@odata.nextLink"] != nil
			if err != nil || n < len(elements) || n > len(elements) && !paged {
				out = append(out, at+"/"+key+" is "+number.String()+" for "+strconv.Itoa(len(elements)))
			}
		}
	})
	return out
}

// checkReference requires links to contain only @odata.id. Objects with a fragment in it are embedded, not links.
func checkReference(r *resource) []string {
	var out []string
	walkObjects(r.body, func(at string, object map[string]any) {
		id, ok := object["@odata.id"].(string)
		if at == "" || !ok || len(object) == 1 || strings.Contains(id, "#") || r.isAutoExpanded(at) {
			return
		}
		out = append(out, at+" holds more than @odata.id")
	})
	return out
}

// safeURI is an absolute path without percent-encoded or unsafe characters and empty segments.
var safeURI = regexp.MustCompile(`^(/[A-Za-z0-9._~:@!$&'()*+,;=-]+)+(\?[^#\s]*)?(#\S*)?$`)

// checkLinkForm exempts Uri properties, which may be external.
func checkLinkForm(r *resource) []string {
	var out []string
	walkLinks("", r.body, func(l link) {
		if strings.HasSuffix(l.path, "/Uri") || l.uri == root || safeURI.MatchString(l.uri) {
			return
		}
		out = append(out, l.path+" leads to "+strconv.Quote(l.uri))
	})
	return out
}

func checkLinkType(r *resource) []string {
	var out []string
	r.crawl.schemas.files.walkProperties(r.typ, r.body, func(p property) {
		object, _ := p.value.(map[string]any)
		uri, ok := object["@odata.id"].(string)
		target := r.crawl.found[canonical(uri)]
		if !ok || strings.Contains(uri, "#") || target == nil || target.body == nil {
			return
		}
		if len(p.types) > 0 && !slices.Contains(p.types, "Resource") && !slices.Contains(p.types, target.typ.name) {
			out = append(out, p.path+" leads to a "+target.typ.name+", not a "+p.types[0])
		}
	})
	return out
}

// checkActionTarget requires the standard target, which scripts construct instead of reading.
func checkActionTarget(r *resource) []string {
	var out []string
	r.walkActions(func(at, name string, action map[string]any) {
		if want := r.path() + at + "/" + name; action["target"] != want {
			out = append(out, name+" has another target than "+want)
		}
	})
	return out
}

func checkActionMembers(r *resource) []string {
	var out []string
	r.walkActions(func(_, name string, action map[string]any) {
		for key := range action {
			if key != "target" && key != "title" && !strings.Contains(key, "@Redfish.") {
				out = append(out, name+" has the member "+key)
			}
		}
	})
	return out
}

// walkActions visits r's actions. at is /Actions or /Actions/Oem.
func (r *resource) walkActions(visit func(at, name string, action map[string]any)) {
	each := func(at string, set map[string]any) {
		for key, value := range set {
			name, ok := strings.CutPrefix(key, "#")
			if action, isObject := value.(map[string]any); ok && isObject {
				visit(at, name, action)
			}
		}
	}
	set, _ := r.body["Actions"].(map[string]any)
	each("/Actions", set)
	oem, _ := set["Oem"].(map[string]any)
	each("/Actions/Oem", oem)
}
