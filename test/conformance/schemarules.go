package conformance

import (
	"slices"
)

// checkSchema leaves missing top-level properties to checkRequired.
func checkSchema(r *resource) []string {
	problems, err := r.crawl.schemas.problems(r.body)
	if err != nil {
		return violation("%v", err)
	}
	var out []string
	for _, p := range problems {
		if p.Path == "" && r.entry != nil && slices.Contains(r.entry.Required, p.Missing) {
			continue
		}
		out = append(out, p.String())
	}
	return out
}

func checkRequired(r *resource) []string {
	if r.entry == nil {
		return nil
	}
	var out []string
	for _, name := range r.entry.Required {
		if _, ok := r.body[name]; !ok {
			out = append(out, "missing property "+name)
		}
	}
	return out
}

func checkDeprecated(r *resource) []string {
	return r.findProperties(func(p property) bool { return p.deprecated })
}

// checkEmptyString requires unknown read-only values to be null or omitted.
func checkEmptyString(r *resource) []string {
	return r.findProperties(func(p property) bool { return p.readOnly && p.value == "" })
}

// checkWriteOnly requires write-only properties, such as passwords, to be null.
func checkWriteOnly(r *resource) []string {
	return r.findProperties(func(p property) bool { return p.writeOnly && p.value != nil })
}

// findProperties returns the paths of matching properties.
func (r *resource) findProperties(match func(property) bool) []string {
	var out []string
	r.crawl.schemas.files.walkProperties(r.typ, r.body, func(p property) {
		if match(p) {
			out = append(out, p.path)
		}
	})
	return out
}

func checkCopyright(r *resource) []string {
	if _, ok := r.body["@Redfish.Copyright"]; ok && r.typ.name != "MessageRegistry" {
		return violation("only a message registry may have @Redfish.Copyright")
	}
	return nil
}
