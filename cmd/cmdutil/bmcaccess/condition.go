package bmcaccess

import (
	"fmt"
	"io"
	"strings"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// Condition is one of a system's Status.Conditions. The tags are for a command's output; decoding ignores their case.
type Condition struct {
	Severity   string `json:"severity"`
	Message    string `json:"message"`
	Resolution string `json:"resolution,omitempty"`
}

// Problems collects the warnings and critical conditions of the VMs in a table, which qualify what that shows.
type Problems struct{ groups text.Groups }

// Add takes all conditions of a VM.
func (p *Problems) Add(name string, conditions []Condition) {
	for _, c := range conditions {
		if c.Severity != "OK" {
			p.groups.Add(name, strings.TrimSpace(c.Severity+": "+c.Message+" "+c.Resolution))
		}
	}
}

// Print writes each problem once, behind the names of the VMs that have it. w should be standard error, so that scripts
// that read the table get only the table.
func (p *Problems) Print(w io.Writer) {
	if lines := p.groups.Lines(); len(lines) > 0 {
		_, _ = fmt.Fprint(w, "\n", strings.Join(lines, "\n"), "\n")
	}
}
