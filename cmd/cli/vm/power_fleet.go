package vm

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log"
	"slices"
	"strings"
	"sync"

	"github.com/spf13/cobra"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil/bmcaccess"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/risk"
)

// parseFleet is [targetFlags.parseArguments] with --all-namespaces. kubectl would ignore --namespace, but here that would
// turn a command for one namespace into one for all.
func (f *powerFlags) parseFleet(cmd *cobra.Command, args []string) (err error) {
	switch {
	case len(args) > 0:
		return errors.New("a name and --all-namespaces are mutually exclusive")
	case cmd.Flags().Changed("namespace"):
		return errors.New("--namespace and --all-namespaces are mutually exclusive")
	case cmd.Flags().Changed("member"):
		return errors.New("--member and --all-namespaces are mutually exclusive")
	case f.action == "restart":
		return errors.New("--all-namespaces applies only to status, on and off; to restart a control plane, use rolling-restart")
	case f.action == "off" && !f.all:
		return errors.New("power off --all-namespaces requires --all to take the control planes down and lose their quorum")
	}
	f.vms, err = cmdutil.ParseVMs(cmd, nil)
	return err
}

// runOnFleet treats each control plane as a command of its own would. When the power is about to fail, one that is broken
// must not keep the others running.
func (f *powerFlags) runOnFleet(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) error {
	fleet, err := f.readFleet(ctx, cmd, c)
	if err != nil {
		return err
	}
	if f.action == "status" {
		return f.writeFleetStatus(ctx, cmd, fleet)
	}
	if err := checkFleetLogin(ctx, fleet); err != nil {
		return err
	}
	lines := log.New(cmd.OutOrStdout(), "", 0) // it serializes the control planes' writes
	var running sync.WaitGroup
	for _, p := range fleet {
		running.Go(func() { f.changePlane(ctx, prefixWriter{lines: lines, prefix: p.key.String() + ": "}, p) })
	}
	running.Wait()
	return failuresOf(fleet, "power "+f.action)
}

func (f *powerFlags) readFleet(ctx context.Context, cmd *cobra.Command, c *cmdutil.Connection) ([]*fleetPlane, error) {
	if c.Client == nil {
		return nil, fmt.Errorf("--all-namespaces %w", bmcaccess.ErrNeedsKubernetes)
	}
	finder, err := f.bmc.NewFinder(ctx, cmd, c)
	if err != nil {
		return nil, err
	}
	fleet, err := selectFleet(ctx, c.Client, f.vms.Labels)
	switch {
	case err != nil:
		return nil, err
	case len(fleet) == 0 && f.vms.Labels != nil:
		return nil, fmt.Errorf("no member of a control plane matches %s; for other VMs, use --namespace instead of --all-namespaces", f.vms.Labels)
	case len(fleet) == 0:
		return nil, errors.New("no namespace has a control plane with VMs")
	}
	var selected []bmcaccess.Target
	for _, p := range fleet {
		if f.action == "on" {
			p.err = p.keepStartable()
		}
		selected = append(selected, p.selected...)
	}
	finder.Prepare(ctx, selected)
	for _, p := range fleet {
		if p.err == nil {
			p.vms, p.err = readTargets(ctx, finder, p.selected)
		}
	}
	return fleet, nil
}

// checkFleetLogin tries the login that several VMs share, if there is one, before all control planes use it at once.
func checkFleetLogin(ctx context.Context, fleet []*fleetPlane) error {
	for _, p := range fleet {
		if i := slices.IndexFunc(p.vms, func(t *target) bool { return t.access.Login.IsShared() }); i >= 0 {
			return p.vms[i].connect().checkSharedLogin(ctx)
		}
	}
	return nil
}

// changePlane asks no question, because the other control planes would print over it.
func (f *powerFlags) changePlane(ctx context.Context, out io.Writer, p *fleetPlane) {
	for _, line := range p.skipped {
		_, _ = fmt.Fprintln(out, line)
	}
	accepted := f.accepted
	if f.stops() && p.isWhole {
		accepted = accepted.with(risk.QuorumLoss)
	}
	if len(p.vms) > 0 {
		p.err = p.vms.power(ctx, out, f.resetType(), permission{accepted: accepted})
	}
	if p.err != nil {
		_, _ = fmt.Fprintln(out, text.Printable(p.err.Error()))
	}
}

func (f *powerFlags) writeFleetStatus(ctx context.Context, cmd *cobra.Command, fleet []*fleetPlane) error {
	var vms targets
	for _, p := range fleet {
		vms = append(vms, p.vms...)
	}
	summaries, err := vms.readSummaries(ctx)
	if err != nil {
		return err
	}
	all := PowerReport{Members: []MemberPower{}}
	for _, p := range fleet {
		var report PowerReport
		if p.err == nil {
			report, p.err = p.vms.reportPower(summaries)
		}
		summaries = summaries[len(p.vms):]
		if p.err != nil {
			cmdutil.Warn(cmd, text.Printable(p.key.String()+": "+p.err.Error()))
		}
		for _, m := range report.Members {
			m.Namespace = p.key.Namespace
			all.Members = append(all.Members, m)
		}
	}
	return errors.Join(all.write(cmd, f.output, "MEMBER"), failuresOf(fleet, "read"))
}

// failuresOf returns nil if the command has failed for no control plane. verb completes "failed to".
func failuresOf(fleet []*fleetPlane, verb string) error {
	var failed []string
	for _, p := range fleet {
		if p.err != nil {
			failed = append(failed, p.key.String())
		}
	}
	if len(failed) == 0 {
		return nil
	}
	return fmt.Errorf("failed to %s %d of %d control planes: %s", verb, len(failed), len(fleet), strings.Join(failed, ", "))
}

// prefixWriter takes whole lines.
type prefixWriter struct {
	lines  *log.Logger
	prefix string
}

func (w prefixWriter) Write(data []byte) (int, error) {
	for line := range strings.Lines(string(data)) {
		w.lines.Print(w.prefix + line)
	}
	return len(data), nil
}
