package replace

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/member"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// queue holds the replacements of one run, in their order.
type queue []*replacement

// How long the checks repeat what may pass by itself.
const (
	// balancerTime lets the target cluster's load balancer stop sending requests to a member that has just died.
	balancerTime = 30 * time.Second
	// settleTime also covers an election and the controller's checks, after an interrupted run has stopped a member.
	settleTime = 3 * time.Minute
)

// planQueue checks all members before the first is touched. It writes nothing.
func planQueue(ctx context.Context, c client.Client, o Options) (queue, error) {
	plane, err := findPlane(ctx, c, o.Namespace, o.Members)
	if err != nil {
		return nil, err
	}
	stored, _ := member.ReplacementOf(plane)  // any error recurs when the control plane is read
	_, err = hosting.ReadHealthLeases(ctx, c) // likewise
	p := planner{stored: stored, template: replacement{Options: o, client: c, plane: plane.Name, areLeasesHidden: apierrors.IsForbidden(err)}}
	q := p.unfinished()
	if err := p.retry(ctx, q[0].report, func() error { return q.plan(ctx, p.finished()) }); err != nil {
		return nil, err
	}
	q[len(q)-1].isLast = true
	return q, nil
}

// plan sorts the members and plans each. It asks etcd once for all, because a dead voter makes that slow.
func (q queue) plan(ctx context.Context, finished []string) error {
	shared, err := q[0].readBoth(ctx)
	if err != nil {
		return q[0].refusal(err)
	}
	// Failed members go first, because until then etcd can spare no healthy one.
	slices.SortStableFunc(q, func(a, b *replacement) int {
		return cmp.Compare(shared.urgencyOf(a.Member.Name), shared.urgencyOf(b.Member.Name))
	})
	isNext := true
	for _, r := range q {
		s, err := r.read(ctx)
		if err != nil {
			return r.refusal(err)
		}
		s.target, r.finished = shared.target, slices.Clone(finished)
		if err := r.plan(ctx, s, isNext); err != nil {
			return r.refusal(err)
		}
		finished = append(finished, r.Member.Name)
		isNext = isNext && r.record.Stage == member.StageJoined
	}
	return nil
}

func (r *replacement) refusal(err error) error {
	return fmt.Errorf("cannot replace %s: %w", r.Member.Name, err)
}

// findPlane returns the control plane that declares all the members.
func findPlane(ctx context.Context, c client.Reader, namespace string, members []string) (plane *v1alpha1.VirtualizedControlPlane, err error) {
	var list v1alpha1.VirtualizedControlPlaneList
	if err := c.List(ctx, &list, client.InNamespace(namespace)); err != nil {
		return nil, fmt.Errorf("failed to list control planes: %w", err)
	}
	for _, name := range members {
		planes := slices.DeleteFunc(slices.Clone(list.Items), func(p v1alpha1.VirtualizedControlPlane) bool { return !quorum.Declared(&p, name) })
		switch {
		case len(planes) == 0:
			return nil, fmt.Errorf("no VirtualizedControlPlane in namespace %s has a member %q; give the name of a VM", namespace, name)
		case len(planes) > 1:
			return nil, fmt.Errorf("both %s and %s declare a member %s; correct spec.members", planes[0].Name, planes[1].Name, name)
		case plane != nil && plane.Name != planes[0].Name:
			return nil, fmt.Errorf("%s is a member of %s, and %s of %s; run the command for one control plane at a time", members[0], plane.Name, name, planes[0].Name)
		}
		plane = &planes[0]
	}
	return plane, nil
}

// planner creates the replacements of a run.
type planner struct {
	template replacement
	// stored is the record of an earlier run, or nil.
	stored *member.Replacement
}

// isResuming reports whether the run takes over from one that has included the target cluster too.
func (p planner) isResuming() bool {
	return p.template.Target != nil && p.stored != nil && p.stored.Target != nil
}

// finished names the members that the earlier run has left behind.
func (p planner) finished() []string {
	if !p.isResuming() {
		return nil
	}
	return slices.Clone(p.stored.Finished)
}

// unfinished returns at least one replacement, because somebody has to end the earlier run's record.
func (p planner) unfinished() (q queue) {
	names := p.template.Members
	if p.isResuming() && !slices.Contains(names, p.stored.Member) && p.stored.Stage == member.StageJoined {
		names = append([]string{p.stored.Member}, names...)
	}
	for _, name := range names {
		r := p.newReplacement(name)
		if slices.Contains(p.finished(), name) && p.continuesWith(names) {
			r.report("skipped, because the interrupted run has replaced it")
			continue
		}
		q = append(q, r)
	}
	return q
}

// continuesWith is false if the names leave out the member in progress, which the checks then refuse.
func (p planner) continuesWith(names []string) bool { return slices.Contains(names, p.stored.Member) }

func (p planner) newReplacement(name string) *replacement {
	r := new(p.template)
	r.Member = client.ObjectKey{Namespace: r.Namespace, Name: name}
	r.report = cmdutil.Progress(func(line string) { _, _ = fmt.Fprintf(r.Out, "%s: %s\n", name, line) })
	return r
}

// retry returns the result of the last attempt. It makes only one unless the checks include the target cluster.
func (p planner) retry(ctx context.Context, report func(string), check func() error) (err error) {
	if p.template.Target == nil {
		return check()
	}
	limit := balancerTime
	if p.isResuming() {
		limit = settleTime
	}
	// The limit ends no attempt, so that a slow one finishes.
	waiting, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	_ = cmdutil.Wait{Interval: interval, Report: report}.Retry(waiting, func(context.Context) error {
		err = check()
		if apierrors.IsForbidden(err) && !p.isResuming() { // a missing permission is more likely than an API server that is starting
			return nil
		}
		return err
	})
	return err
}

// urgency orders the members. Those of equal urgency keep the user's order.
type urgency int

const (
	inProgress urgency = iota
	// failedVoter comes before other failures, because etcd admits no new member beside it.
	failedVoter
	failed
	healthy
)

// urgencyOf needs the target cluster, as several members do.
func (s *state) urgencyOf(name string) urgency {
	etcdMember, m := s.target.etcdMemberOf(name), s.group.Member(name)
	switch {
	case s.stored != nil && s.stored.Member == name:
		return inProgress
	case etcdMember != nil && !etcdMember.IsHealthyVoter():
		return failedVoter
	case etcdMember == nil || m == nil || !m.Healthy():
		return failed
	default:
		return healthy
	}
}

// confirm asks once for all members, unless nothing is left to delete.
func (q queue) confirm(ctx context.Context, o Options) error {
	var names, warnings, notes []string
	for _, r := range q {
		if r.warning == "" {
			continue
		}
		names, warnings = append(names, r.Member.Name), append(warnings, r.warning)
		for _, note := range r.notes {
			if !slices.Contains(notes, note) {
				notes = append(notes, note)
			}
		}
	}
	if len(names) == 0 {
		return nil
	}
	return o.Confirm(ctx, strings.Join(append(warnings, notes...), "\n"), names)
}

// describeUntouched returns "", or a clause that ends with a semicolon.
func (q queue) describeUntouched() string {
	if len(q) == 0 {
		return ""
	}
	var names []string
	for _, r := range q {
		names = append(names, r.Member.Name)
	}
	return "nothing was done to " + strings.Join(names, " and ") + "; "
}
