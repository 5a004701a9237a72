package list

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"
	"text/tabwriter"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// report is the command's output.
type report struct {
	VMs []row `json:"vms"`
}

type row struct {
	Namespace    string                `json:"namespace"`
	Name         string                `json:"name"`
	PowerState   string                `json:"powerState"`
	BootPending  bool                  `json:"bootPending,omitempty"`
	Media        []medium              `json:"media,omitempty"`
	BMCAddress   string                `json:"bmcAddress"`
	Health       string                `json:"health,omitempty"`
	Node         string                `json:"node,omitempty"`
	ControlPlane string                `json:"controlPlane,omitempty"`
	Conditions   []bmcaccess.Condition `json:"conditions,omitempty"`
	BootOverride *bootOverride         `json:"bootOverride,omitempty"`
}

type bootOverride struct {
	Target  string `json:"target"`
	Enabled string `json:"enabled"`
}

type medium struct {
	Drive string `json:"drive"`
	Image string `json:"image"`
}

// newReport returns the VMs that could be read, and the first failure. A missing login is one only if it leaves no VM.
func newReport(queries []*query) (r report, failure error) {
	r.VMs = []row{}
	var noLogin error
	for _, q := range queries {
		switch {
		case q.err == nil:
			r.VMs = append(r.VMs, q.row)
		case errors.Is(q.err, bmcaccess.ErrNoLogin):
			noLogin = cmp.Or(noLogin, q.failure())
		case !errors.Is(q.err, bmcaccess.ErrNotExposed):
			failure = cmp.Or(failure, q.failure())
		}
	}
	if len(r.VMs) == 0 {
		return r, cmp.Or(failure, noLogin)
	}
	return r, failure
}

// describeOmitted explains a list that is empty or may be incomplete.
func describeOmitted(queries []*query, r report, namespace string) string {
	if len(queries) == 0 && namespace != "" {
		return "found no VM in namespace " + namespace
	}
	if len(queries) == 0 {
		return "found no VM"
	}
	if len(r.VMs) == 0 {
		return "found no exposed VM; for example, " + queries[0].failure().Error()
	}
	for _, q := range queries {
		if errors.Is(q.err, bmcaccess.ErrNoLogin) {
			return "warning: VMs without a login are left out; for example, " + q.failure().Error()
		}
	}
	return ""
}

func (r report) writeText(w io.Writer, format cmdutil.Format, withNamespace bool) error {
	var names []string
	lines := [][]string{{"NAMESPACE", "NAME", "POWER", "MEDIA", "BMC ADDRESS", "HEALTH", "NODE", "CONTROL PLANE"}}
	const wideColumns = 3
	for _, vm := range r.VMs {
		names = append(names, vm.Name)
		lines = append(lines, []string{vm.Namespace, vm.Name, vm.power(), vm.images(), vm.BMCAddress, vm.Health, vm.Node, vm.ControlPlane})
	}
	if format == cmdutil.Name || len(names) == 0 {
		return cmdutil.VMType.WriteNames(w, names...)
	}
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	for _, cells := range lines {
		if format != cmdutil.Wide {
			cells = cells[:len(cells)-wideColumns]
		}
		if !withNamespace {
			cells = cells[1:]
		}
		for i := range cells {
			cells[i] = cmp.Or(text.Printable(cells[i]), "-")
		}
		_, _ = fmt.Fprintln(table, strings.Join(cells, "\t"))
	}
	return table.Flush()
}

func (r report) writeProblems(w io.Writer, withNamespace bool) {
	var problems bmcaccess.Problems
	for _, vm := range r.VMs {
		name := vm.Name
		if withNamespace {
			name = vm.Namespace + "/" + name
		}
		problems.Add(name, vm.Conditions)
	}
	problems.Print(w)
}

// power follows kubectl's style for nodes, as in Ready,SchedulingDisabled.
func (r row) power() string {
	if r.BootPending {
		return r.PowerState + ",BootPending"
	}
	return r.PowerState
}

func (r row) images() string {
	images := make([]string, len(r.Media))
	for i, m := range r.Media {
		images[i] = oem.ReadableImage(m.Image)
	}
	return strings.Join(images, ",")
}
