package preflight

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/preflight"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/bmc"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/imagesource"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/bmcclient"
)

// RehearsalOptions configures the rehearsal of an installation with [Options.ISO].
type RehearsalOptions struct {
	Enabled bool
	// Timeout is for each step.
	Timeout time.Duration
	// Progress gets a line for what the rehearsal does or waits for.
	Progress func(line string)
}

const (
	pollInterval                 = time.Second
	createCheck  preflight.Check = "rehearsal-create"
	cleanupCheck preflight.Check = "rehearsal-cleanup"
)

// rehearsal boots the ISO on the only member of a temporary control plane, as Ironic would.
type rehearsal struct {
	*Prober
	// plane has a UID once it has been created.
	plane *v1alpha1.VirtualizedControlPlane
	// isCreationUncertain is true if the request to create plane has failed, but may have taken effect.
	isCreationUncertain bool

	address bmc.Address
	session *bmcclient.Client
	// hasRebootPolicy and hasSeenFirmware say whether the server has a means to notice the guest's reboot.
	hasRebootPolicy, hasSeenFirmware bool
}

type step struct {
	check    preflight.Check
	activity string
	run      func(context.Context) (preflight.Result, error)
	// fix is for an error whose cause has no remedy of its own.
	fix string
	// isRequired is true if the later steps make no sense unless this one has passed.
	isRequired bool
}

func (r *rehearsal) steps() []step {
	const runDoctor = "remove that cause, and check the installation with kubevirt-redfish doctor"
	return []step{
		{check: createCheck, activity: "create the VM", run: r.create, fix: runDoctor, isRequired: true},
		{check: "rehearsal-login", activity: "log in to its BMC", run: r.logIn, fix: fixBMCURL, isRequired: true},
		{check: "rehearsal-insert", activity: "insert the ISO", run: r.insert, fix: runDoctor, isRequired: true},
		{
			check: "rehearsal-power-on", activity: "import the ISO and start the VM", run: r.powerOn, isRequired: true,
			fix: "remove that cause; if the ISO was still being downloaded, raise --rehearsal-timeout",
		},
		{check: "rehearsal-firmware", activity: "see the firmware start the ISO", run: r.awaitFirmware, fix: runDoctor},
		{check: "rehearsal-reboot", activity: "check what a reboot would start", run: r.checkReboot, fix: runDoctor},
		{check: "rehearsal-power-off", activity: "eject the ISO and stop the VM", run: r.powerOff, fix: runDoctor},
	}
}

// rehearse removes what it has created, even if ctx is canceled. failures are those of the other checks.
func (p *Prober) rehearse(ctx context.Context, like *v1alpha1.VirtualizedControlPlane, failures preflight.Report) (report preflight.Report) {
	if slices.ContainsFunc(failures, func(r preflight.Result) bool { return r.Check == preflight.CheckNamespace }) {
		report.Add(createCheck, preflight.NotChecked.Because("It needs %s to pass.", preflight.CheckNamespace))
		return report
	}
	for _, failed := range failures { // so that nobody waits for a step that cannot pass
		p.Rehearsal.Progress(fmt.Sprintf("going on although the check %s has failed: %s", failed.Check, failed.Reason))
	}
	r := &rehearsal{Prober: p, plane: rehearsalPlane(like)}
	var obstacle preflight.Check
	for _, s := range r.steps() {
		switch {
		case ctx.Err() != nil:
			report.Add(s.check, preflight.NotChecked.Because("The command was interrupted."))
		case obstacle != "":
			report.Add(s.check, preflight.NotChecked.Because("It needs %s to pass.", obstacle))
		default:
			result := r.runStep(ctx, s)
			if s.isRequired && result.Status != preflight.Passed {
				// A rehearsal that boots nothing must not exit like one that has passed.
				obstacle, result.Status = s.check, preflight.Failed
			}
			report.Add(s.check, result)
		}
	}
	if r.session != nil {
		r.session.CloseIdleConnections()
	}
	cleanup := step{check: cleanupCheck, activity: "delete the VM and its volumes", run: r.cleanUp, fix: r.deleteCommand()}
	report.Add(cleanup.check, r.runStep(context.WithoutCancel(ctx), cleanup))
	return report
}

func (r *rehearsal) runStep(ctx context.Context, s step) preflight.Result {
	r.progress(s.activity)
	start := time.Now()
	limited, cancel := context.WithTimeoutCause(ctx, r.Rehearsal.Timeout, fmt.Errorf("timed out after %s", r.Rehearsal.Timeout))
	defer cancel()
	result, err := s.run(limited)
	elapsed := time.Since(start).Round(100 * time.Millisecond)
	if err != nil {
		result = r.explain(ctx, s, err)
	}
	if result.Status == preflight.Passed {
		result.Reason += fmt.Sprintf(" That took %s.", elapsed)
	}
	result.Reason, result.Detail = r.shareable(result.Reason), r.shareable(result.Detail)
	return result
}

func (r *rehearsal) progress(line string) { r.Rehearsal.Progress(r.shareable(line)) }

// shareable makes text from the cluster safe to print and to pass on. The ISO's URL may have a key in its path or query.
func (*rehearsal) shareable(message string) string { return text.Printable(imagesource.Scrub(message)) }

// await repeats observe until it returns no obstacle. If the time runs out, the error names the last one.
func (r *rehearsal) await(ctx context.Context, observe func(context.Context) (obstacle string, err error)) error {
	var last string
	err := r.wait().Until(ctx, func(ctx context.Context) (bool, error) {
		obstacle, err := observe(ctx)
		if err == nil && obstacle != "" {
			last = obstacle
			r.progress("waiting: " + obstacle)
		}
		return obstacle == "", err
	})
	if err != nil && ctx.Err() != nil && last != "" {
		return fmt.Errorf("%w: %s", err, last)
	}
	return err
}

func (r *rehearsal) wait() cmdutil.Wait {
	return cmdutil.Wait{Interval: pollInterval, Report: r.progress}
}
