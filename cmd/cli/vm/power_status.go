package vm

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// PowerReport is the output of the command power status.
type PowerReport struct {
	Members []MemberPower `json:"members"`
}

// MemberPower is a VM's state as its BMC reports it.
type MemberPower struct {
	// Namespace is set only with --all-namespaces.
	Namespace  string `json:"namespace,omitempty"`
	Name       string `json:"name"`
	PowerState string `json:"powerState"`
	// BootPending is true if the VM will start or restart once an ISO has been imported.
	BootPending bool `json:"bootPending,omitempty"`
	// Image is the inserted ISO.
	Image      string `json:"image,omitempty"`
	BMCAddress string `json:"bmcAddress"`
	// NextBoot names the devices that the next start can boot, in order.
	NextBoot []string `json:"nextBoot,omitempty"`
	// Conditions say, among other things, if PowerState is only the last that the server has seen.
	Conditions []bmcaccess.Condition `json:"conditions,omitempty"`
}

// problems returns what qualifies the VM's row in the table.
func (m MemberPower) problems() []bmcaccess.Condition {
	if !m.BootPending {
		return m.Conditions
	}
	return append(slices.Clip(m.Conditions), bmcaccess.Condition{
		Severity: string(redfish.HealthWarning), Message: "A boot from an ISO is pending, which will start or restart the VM.",
		Resolution: "To cancel it, use `kubevirt-redfish eject`.",
	})
}

// readPower fails unless all VMs' BMCs answer.
func (vms targets) readPower(ctx context.Context) (PowerReport, error) {
	summaries, err := vms.readSummaries(ctx)
	if err != nil {
		return PowerReport{}, err
	}
	return vms.reportPower(summaries)
}

func (vms targets) readSummaries(ctx context.Context) ([]bmcaccess.Summary, error) {
	accesses := make([]*bmcaccess.Access, len(vms))
	for i, t := range vms {
		accesses[i] = t.access
	}
	return bmcaccess.ReadSummaries(ctx, accesses)
}

// reportPower takes a summary for each VM, and fails if one has an error.
func (vms targets) reportPower(summaries []bmcaccess.Summary) (report PowerReport, err error) {
	for i, t := range vms {
		system := &summaries[i]
		if system.Err != nil {
			return PowerReport{}, fmt.Errorf("VM %s: %w", t.Name, explainConnection(system.Err))
		}
		m := MemberPower{
			Name: t.Name, PowerState: system.Power(), BMCAddress: t.access.Published,
			BootPending: system.Oem.KubeVirt.Has(risk.BootPending), NextBoot: system.Oem.KubeVirt.NextBoot, Conditions: system.Status.Conditions,
		}
		for _, drive := range system.VirtualMedia.Members {
			if drive.ID == driveID && drive.Inserted {
				m.Image = drive.Image
			}
		}
		report.Members = append(report.Members, m)
	}
	return report, nil
}

// write takes the title of the column with the names.
func (r PowerReport) write(cmd *cobra.Command, format cmdutil.Format, title string) error {
	err := format.Write(cmd.OutOrStdout(), r, func(w io.Writer) error { return r.writeText(w, format, title) })
	if isTable := format == cmdutil.Text || format == cmdutil.Wide; isTable {
		var problems bmcaccess.Problems
		for _, m := range r.Members {
			problems.Add(path.Join(m.Namespace, m.Name), m.problems())
		}
		problems.Print(cmd.ErrOrStderr())
	}
	return err
}

func (r PowerReport) writeText(w io.Writer, format cmdutil.Format, title string) error {
	if format == cmdutil.Name {
		names := make([]string, len(r.Members))
		for i, m := range r.Members {
			names[i] = m.Name
		}
		return cmdutil.VMType.WriteNames(w, names...)
	}
	table := tabwriter.NewWriter(w, 0, 0, 3, ' ', 0)
	header := MemberPower{Namespace: "NAMESPACE", Name: title, PowerState: "POWER", Image: "MEDIA", BMCAddress: "BMC ADDRESS"}
	hasNamespaces := len(r.Members) > 0 && r.Members[0].Namespace != ""
	for _, m := range append([]MemberPower{header}, r.Members...) {
		cells := []string{m.Name, text.Printable(m.PowerState), cmp.Or(text.Printable(oem.ReadableImage(m.Image)), "-")}
		if hasNamespaces {
			cells = slices.Insert(cells, 0, m.Namespace)
		}
		if format == cmdutil.Wide {
			cells = append(cells, text.Printable(m.BMCAddress))
		}
		_, _ = fmt.Fprintln(table, strings.Join(cells, "\t"))
	}
	return table.Flush()
}
