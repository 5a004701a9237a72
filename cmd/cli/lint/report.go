package lint

import (
	"fmt"
	"io"

	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// WriteText writes two lines per finding: the object, rule and reason, then the fix.
func (r *Report) WriteText(w io.Writer) error { return writeFindings(w, "", r.Findings) }

// WriteWarnings writes the warnings like findings, but marked as such.
func (r *Report) WriteWarnings(w io.Writer) error { return writeFindings(w, "warning: ", r.Warnings) }

func writeFindings(w io.Writer, prefix string, findings []vmpolicy.Finding) error {
	for _, f := range findings {
		if _, err := fmt.Fprintf(w, "%s%s %s/%s: %s: %s\n    fix: %s\n", prefix, f.Kind, f.Namespace, f.Name, f.Rule, f.Reason, f.Fix); err != nil {
			return err
		}
	}
	return nil
}
