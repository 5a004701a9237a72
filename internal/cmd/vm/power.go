package vm

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"text/tabwriter"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bootimage"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/risk"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// power sends the VMs a reset and prints progress until they are on or off. It changes nothing unless all their BMCs
// answer.
func (vms targets) power(ctx context.Context, out io.Writer, resetType redfish.ResetType, p permission) error {
	return vms.apply(ctx, out, change{
		verb: "change the power state of", action: resetActions[resetType], permission: p,
		create: func(t *tracker) operation { return &resetOperation{tracker: t, resetType: resetType} },
	})
}

var resetActions = map[redfish.ResetType]risk.Action{
	redfish.ResetOn:               risk.Start,
	redfish.ResetGracefulShutdown: risk.Stop, redfish.ResetForceOff: risk.Stop,
	redfish.ResetGracefulRestart: risk.Restart, redfish.ResetForceRestart: risk.Restart,
}

type resetOperation struct {
	*tracker
	resetType redfish.ResetType
}

// check names the command that disarms an installer.
func (r *resetOperation) check(_ context.Context, risks []risk.Risk) ([]risk.Risk, error) {
	if r.resetType == redfish.ResetForceOff || r.resetType == redfish.ResetForceRestart {
		risks = withoutRisk(risks, risk.ShutdownSkipped)
	}
	for i := range risks {
		if risks[i].ID == risk.DataOverwritten {
			risks[i].Resolution = fmt.Sprintf("To boot the disk, first run `%s eject vm/%s -n %s --clear-override`.",
				cmdutil.Program, r.Name, r.VM.Namespace)
		}
	}
	return risks, nil
}

func (r *resetOperation) run(ctx context.Context) error {
	r.report("sending reset " + string(r.resetType))
	if err := r.sendReset(ctx, r.resetType); err != nil {
		return err
	}
	err := r.wait(ctx)
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("%w; the BMC has accepted the reset, which stays in effect", context.Cause(ctx))
	}
	return err
}

func (r *resetOperation) wait(ctx context.Context) error {
	awaitReplicas(ctx)
	return r.poll(ctx, r.judgeSystem(func(system computerSystem) (bool, error) {
		if r.hasTakenEffect(system) {
			r.report(string(system.PowerState))
			return true, nil
		}
		if system.PowerState == redfish.PowerOff {
			return false, errors.New(system.Status.Conditions.appendTo("the VM is off"))
		}
		r.report(system.Status.Conditions.appendTo("waiting; the power state is " + system.power()))
		return false, nil
	}))
}

func (r *resetOperation) hasTakenEffect(system computerSystem) bool {
	action := resetActions[r.resetType]
	if action == risk.Stop {
		return system.PowerState == redfish.PowerOff
	}
	if system.PowerState != redfish.PowerOn {
		return false
	}
	// A system stays On until its guest has stopped, also if a restart or a power-on waits for that.
	replacesGuest := action == risk.Restart || r.before.Oem.KubeVirt.Has(risk.ShuttingDown)
	return !replacesGuest || !r.showsPreviousGuest(system)
}

// power is Unknown while the BMC has no connection to the cluster.
func (r computerSystem) power() string { return cmp.Or(string(r.PowerState), "Unknown") }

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
	// Image is the inserted ISO.
	Image      string `json:"image,omitempty"`
	BMCAddress string `json:"bmcAddress"`
	// NextBoot names the devices that the next start can boot, in order.
	NextBoot []string `json:"nextBoot,omitempty"`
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
		m := MemberPower{Name: t.Name, PowerState: system.Power(), BMCAddress: t.access.Published, NextBoot: system.Oem.KubeVirt.NextBoot}
		for _, drive := range system.VirtualMedia.Members {
			if drive.ID == driveID && drive.Inserted {
				m.Image = drive.Image
			}
		}
		report.Members = append(report.Members, m)
	}
	return report, nil
}

// writeText takes the title of the column with the names.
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
		cells := []string{m.Name, text.Printable(m.PowerState), cmp.Or(text.Printable(bootimage.Readable(m.Image)), "-")}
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
