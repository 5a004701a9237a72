package replace

import (
	"context"
	"errors"
	"fmt"
	"io"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/cmd/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/healthlease"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/member"
)

// Options configures [Run]. Only Boot, CheckBoot and the booleans are optional.
type Options struct {
	// Member names the VM.
	Member client.ObjectKey
	// LeftEtcd is the user's statement that the member has been removed from etcd.
	LeftEtcd bool
	// Again allows replacing a VM that is itself a replacement, also one that has not become healthy.
	Again bool
	// DryRun ends the run after the checks and Confirm.
	DryRun bool
	// Confirm shows what will be deleted, and returns an error unless the user agrees.
	Confirm func(ctx context.Context, warning string) error
	// Boot starts the member of that control plane from an image. Nil leaves the installation to someone else.
	Boot func(ctx context.Context, plane string) error
	// CheckBoot runs before the old VM is deleted, and fails if Boot would. It returns a warning if the user has chosen to
	// go without a check that could not be made.
	CheckBoot func(ctx context.Context, plane string) (unchecked string, err error)
	// ISOSize returns the size in bytes of the image that Boot uses, or 0 if it is unknown. If it is nil, no room is required for one.
	ISOSize func(ctx context.Context) (int64, error)
	// Timeout starts after the confirmation.
	Timeout time.Duration
	// Out receives the progress.
	Out io.Writer
	Now func() time.Time
}

// interval separates the steps. It also lets the BMC server's cache catch up before a boot.
const interval = 2 * time.Second

// replacement is one run of the command.
type replacement struct {
	Options
	client client.Client
	plane  string
	record member.Replacement
	// abandonedVM identifies the unfinished replacement whose record this one overwrites. It is empty if there is none.
	abandonedVM types.UID
	// areLeasesHidden is true if the user may not read the Lease that says how old the target cluster's verdicts are.
	// hasControllerAnswered then stands in for it.
	areLeasesHidden, hasControllerAnswered bool
	// notes follow the warning. isUnchecked is true if one is about a check that could not be made.
	notes       []string
	isUnchecked bool
	// saved is true once the record has been on the control plane, and invited once the user was told to install.
	saved, invited, done bool
	report               func(line string)
}

// Run begins or resumes the replacement and returns once the new member is healthy. c must not read from a cache.
func Run(ctx context.Context, c client.Client, o Options) error {
	plane, err := findPlane(ctx, c, o.Member)
	if err != nil {
		return err
	}
	_, err = healthlease.Read(ctx, c) // any other error recurs when the control plane is read
	r := &replacement{Options: o, client: c, plane: plane, areLeasesHidden: apierrors.IsForbidden(err)}
	r.report = cmdutil.Progress(func(line string) { _, _ = fmt.Fprintf(o.Out, "%s: %s\n", o.Member.Name, line) })
	if err := r.plan(ctx); err != nil {
		return fmt.Errorf("cannot replace %s: %w", o.Member.Name, err)
	}
	if o.DryRun {
		r.report(vm.DryRunSummary(r.isUnchecked))
		return nil
	}
	ctx, cancel := context.WithTimeoutCause(ctx, o.Timeout, errors.New("--timeout exceeded"))
	defer cancel()
	err = cmdutil.Wait{Interval: interval, Report: r.report}.Until(ctx, func(ctx context.Context) (bool, error) {
		err := r.step(ctx)
		return r.done, err
	})
	if err != nil {
		return fmt.Errorf("the replacement of %s is not finished: %w; %s", o.Member.Name, err, r.describeNextRun())
	}
	return nil
}

// describeNextRun tells the user how to go on after a failure.
func (r *replacement) describeNextRun() string {
	if r.record.Stage == member.StageDeleting {
		return "run the command again to resume"
	}
	return "run the command without --again to resume, or with --again to delete the new disks and start over"
}
