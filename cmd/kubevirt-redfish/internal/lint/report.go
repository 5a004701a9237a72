package lint

import (
	"encoding/json"
	"fmt"
	"io"
)

// WriteText writes two lines per finding: the object, rule and reason, then the fix.
func (r *Report) WriteText(w io.Writer) error {
	for _, f := range r.Findings {
		if _, err := fmt.Fprintf(w, "%s %s/%s: %s: %s\n    fix: %s\n", f.Kind, f.Namespace, f.Name, f.Rule, f.Reason, f.Fix); err != nil {
			return err
		}
	}
	return nil
}

// WriteJSON writes the report as one JSON object.
func (r *Report) WriteJSON(w io.Writer) error {
	encoder := json.NewEncoder(w)
	encoder.SetEscapeHTML(false)
	encoder.SetIndent("", "  ")
	return encoder.Encode(r)
}
