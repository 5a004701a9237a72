package replace

import (
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/types"
	"sigs.k8s.io/controller-runtime/pkg/client"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/replace/kubeadm"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cli/vm"
	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Options configures [Run]. Target, the booleans and the functions that concern an image are optional.
type Options struct {
	Namespace string
	// Members names VMs of one control plane. Several need Target.
	Members []string
	// Target is the cluster that runs in the members. Nil leaves etcd and the Nodes to the user.
	Target *kubeadm.Cluster
	// LeftEtcd is the user's statement that the member has been removed from etcd.
	LeftEtcd bool
	// Again allows replacing a VM that is itself a replacement, also one that has not become healthy.
	Again bool
	// DryRun ends the run after the checks and Confirm.
	DryRun bool
	// Confirm shows what will be deleted of those members, and returns an error unless the user agrees.
	Confirm func(ctx context.Context, warning string, members []string) error
	// IsUnattended is true if Confirm agrees without asking. That does not cover a new VM whose pod cannot be predicted.
	IsUnattended bool
	// Boot starts a member from an image. Nil leaves the installation to someone else.
	Boot func(context.Context, vm.MemberKey) error
	// CheckBoot runs before the old VM is deleted, and fails if Boot would. It returns a warning if the user has chosen to
	// go without a check that could not be made.
	CheckBoot func(context.Context, vm.MemberKey) (unchecked string, err error)
	// ISOSize returns the size of that image in bytes, or 0 if it is unknown. If it is nil, no room is required for one.
	ISOSize func(context.Context) (int64, error)
	// Eject removes that image, once Target has shown that the member has joined.
	Eject func(context.Context, vm.MemberKey) error
	// Timeout applies to each member, and starts after the confirmation.
	Timeout time.Duration
	// Out receives the progress.
	Out io.Writer
	Now func() time.Time
}

// interval separates the steps. It also lets the BMC server's cache catch up before a boot.
const interval = 2 * time.Second

// replacement is the part of a run that concerns one member.
type replacement struct {
	Options
	Member client.ObjectKey
	client client.Client
	plane  string
	record member.Replacement
	// finished names the members that come before this one, including those of an interrupted run.
	finished []string
	isLast   bool
	// supersededVM identifies the record that this one overwrites: that of the previous member, or of a failed attempt. It is
	// empty if there is none.
	supersededVM types.UID
	// unfinishedVM identifies the member's own record at the time of the checks. It is empty if there was none.
	unfinishedVM types.UID
	// areLeasesHidden is true if the user may not read the Lease that says how old the target cluster's verdicts are.
	// hasControllerAnswered then stands in for it.
	areLeasesHidden, hasControllerAnswered bool
	// warning lists what will be deleted. It is empty if nothing is left to delete.
	warning string
	// notes follow the warning. isUnchecked is true if one is about a check that could not be made.
	notes       []string
	isUnchecked bool
	// saved is true once the record has been on the control plane, and invited once the user was told to install.
	saved, invited bool
	report         func(line string)
}

// Run begins or resumes the replacements, and returns once all new members are healthy or one has failed. c must not read
// from a cache.
func Run(ctx context.Context, c client.Client, o Options) error {
	queue, err := planQueue(ctx, c, o)
	if err != nil {
		return err
	}
	if err := queue.confirm(ctx, o); err != nil {
		return fmt.Errorf("cannot replace %s: %w", strings.Join(o.Members, " and "), err)
	}
	for i, r := range queue {
		if o.DryRun {
			r.report(r.describeDryRun())
			continue
		}
		if err := r.run(ctx); err != nil {
			return fmt.Errorf("the replacement of %s is not finished: %w; %s%s", r.Member.Name, err, queue[i+1:].describeUntouched(), r.describeNextRun())
		}
	}
	return nil
}

// run first repeats the checks, because a prompt or the members before this one may have taken hours. If the token for
// joining has expired meanwhile, the member would lose its disks and could not come back.
func (r *replacement) run(ctx context.Context) error {
	ctx, cancel := context.WithTimeoutCause(ctx, r.Timeout, errors.New("--timeout exceeded"))
	defer cancel()
	wait := cmdutil.Wait{Interval: interval, Report: r.report}
	if deletesSomething := r.warning != ""; deletesSomething {
		confirmed := r.record
		if err := wait.Retry(ctx, func(ctx context.Context) error { return r.planAgain(ctx, confirmed) }); err != nil {
			return err
		}
	}
	return wait.Until(ctx, r.step)
}

func (r *replacement) key() vm.MemberKey {
	return vm.MemberKey{ControlPlane: r.plane, Name: r.Member.Name}
}

func (r *replacement) describeDryRun() string {
	if r.warning == "" {
		return "nothing is left to delete, so no check was made; nothing was changed (dry run)"
	}
	return vm.DryRunSummary(r.isUnchecked)
}

// describeNextRun tells the user how to go on after a failure.
func (r *replacement) describeNextRun() string {
	isInstalling := r.record.Stage == member.StageCreated || r.record.Stage == member.StageBooted
	switch {
	case !isInstalling:
		return "run the command again to resume"
	case r.record.Again:
		plane := &v1alpha1.VirtualizedControlPlane{ObjectMeta: metav1.ObjectMeta{Namespace: r.Namespace, Name: r.plane}}
		return "run the same command again to resume; to delete the new disks and start over, first run `" + member.AbandonCommand(plane) +
			"`, and name no member that is finished"
	default:
		return "run the command without --again to resume, or with --again to delete the new disks and start over"
	}
}
