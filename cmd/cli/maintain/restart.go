package maintain

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"net/netip"
	"slices"
	"strings"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"k8s.io/apimachinery/pkg/api/meta"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/types"
	"k8s.io/utils/ptr"
	kubevirtv1 "kubevirt.io/api/core/v1"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/maintenance"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/apiretry"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/markers"
	"github.com/kubevirt-redfish/kubevirt-redfish/vmpolicy"
)

// RestartOptions configures the command restart.
type RestartOptions struct {
	Plane client.ObjectKey
	// Members defaults to all that are running.
	Members []string
	// Timeout is 0 to return without waiting.
	Timeout time.Duration
}

// Restart asks the controller to restart members, and waits until they are healthy again. It needs permissions only in
// the control plane's namespace.
func (c runner) Restart(ctx context.Context, o RestartOptions) error {
	r := &restart{runner: c, RestartOptions: o}
	if err := r.read(ctx); err != nil {
		return err
	}
	if err := r.request(ctx); err != nil {
		return err
	}
	c.printLines("", r.describeRequest())
	c.warnIfLeaderless(ctx)
	if o.Timeout == 0 {
		return nil
	}
	return r.wait(ctx)
}

func (c runner) warnIfLeaderless(ctx context.Context) {
	if maintenance.Leaderless(ctx, c.Client, c.Now()) {
		c.printf("warning: " + noLeader + "the restart waits")
	}
}

// restart is the restart of one control plane.
type restart struct {
	runner
	RestartOptions
	plane *v1alpha1.VirtualizedControlPlane
	// current and requested hold the members' VMIs by name: now, and at the time of the request.
	current, requested map[string]types.UID
}

// activeVMIs holds the UIDs of the VMIs that have not ended.
type activeVMIs map[client.ObjectKey]types.UID

// listActiveVMIs takes "" for all namespaces. It has no selector, because a member's VMI may lack the label.
func (c runner) listActiveVMIs(ctx context.Context, namespace string) (activeVMIs, error) {
	var vmis kubevirtv1.VirtualMachineInstanceList
	if err := c.Client.List(ctx, &vmis, client.InNamespace(namespace)); err != nil {
		return nil, err
	}
	active := activeVMIs{}
	for i := range vmis.Items {
		if vmi := &vmis.Items[i]; !vmi.IsFinal() {
			active[client.ObjectKeyFromObject(vmi)] = vmi.UID
		}
	}
	return active, nil
}

func (r *restart) read(ctx context.Context) error {
	var plane v1alpha1.VirtualizedControlPlane
	if err := r.Client.Get(ctx, r.Plane, &plane); err != nil {
		return fmt.Errorf("namespace %s: %w", r.Plane.Namespace, err)
	}
	vmis, err := r.listActiveVMIs(ctx, plane.Namespace)
	if err != nil {
		return err
	}
	r.observe(&plane, vmis)
	return nil
}

func (r *restart) observe(plane *v1alpha1.VirtualizedControlPlane, vmis activeVMIs) {
	r.plane = plane
	r.current = map[string]types.UID{}
	for i := range int(plane.Spec.Replicas) {
		name := vmpolicy.NameOf(plane, i)
		if uid, isActive := vmis[client.ObjectKey{Namespace: plane.Namespace, Name: name}]; isActive {
			r.current[name] = uid
		}
	}
}

// request goes by what has been observed, and reads again only after a conflict.
func (r *restart) request(ctx context.Context) error {
	if err := r.annotate(ctx); !apierrors.IsConflict(err) {
		return err
	}
	return apiretry.OnConflict(func() error {
		if err := r.read(ctx); err != nil {
			return err
		}
		return r.annotate(ctx)
	})
}

func (r *restart) describeRequest() []string {
	lines := []string{"restart of " + strings.Join(slices.Sorted(maps.Keys(r.requested)), ", ") + " requested"}
	if r.plane.Spec.Paused {
		lines = append(lines, "warning: spec.paused is set; nothing restarts until it is cleared")
	}
	return lines
}

// annotate adds the members' VMIs to the annotation, and keeps those of an unfinished earlier request.
func (r *restart) annotate(ctx context.Context) (err error) {
	if r.requested, err = r.selectMembers(); err != nil {
		return err
	}
	if r.resume() {
		return nil
	}
	var uids []string
	for name, uid := range r.current {
		if r.requested[name] != "" || vmpolicy.RestartRequested(r.plane, uid) {
			uids = append(uids, string(uid))
		}
	}
	slices.Sort(uids)
	return hosting.Change(ctx, r.Client, r.plane, func(p *v1alpha1.VirtualizedControlPlane) {
		metav1.SetMetaDataAnnotation(&p.ObjectMeta, markers.Restart, strings.Join(uids, ","))
	})
}

// resume reduces a repeated request for all members to those that the earlier one has not restarted yet.
func (r *restart) resume() bool {
	pending := maps.Clone(r.current)
	maps.DeleteFunc(pending, func(_ string, uid types.UID) bool { return !vmpolicy.RestartRequested(r.plane, uid) })
	if len(r.Members) > 0 || len(pending) == 0 || strings.Count(r.plane.Annotations[markers.Restart], ",")+1 < int(r.plane.Spec.Replicas) {
		return false
	}
	r.requested = pending
	return true
}

func (r *restart) selectMembers() (map[string]types.UID, error) {
	selected := map[string]types.UID{}
	for _, name := range r.Members {
		if !quorum.Declared(r.plane, name) {
			return nil, fmt.Errorf("%q is not a member of %s", name, r.Plane)
		}
		if selected[name] = r.current[name]; selected[name] == "" {
			return nil, fmt.Errorf("%s is not running", name)
		}
	}
	switch {
	case len(r.current) == 0:
		return nil, fmt.Errorf("no member of %s is running", r.Plane)
	case r.plane.Spec.Replicas == 1 && !r.plane.Spec.AllowDowntime:
		return nil, fmt.Errorf("%s has a single member and would go down; set spec.allowDowntime to allow that", r.Plane)
	case len(selected) == 0:
		return r.current, nil
	default:
		return selected, nil
	}
}

var errRestartCancelled = errors.New("the restart was cancelled: the annotation " + markers.Restart + " has changed")

// wait prints each change of the progress.
func (r *restart) wait(ctx context.Context) error {
	ctx, cancel := context.WithTimeout(ctx, r.Timeout)
	defer cancel()
	report := r.newProgress()
	err := cmdutil.Wait{Interval: time.Second, Report: report}.Until(ctx, func(ctx context.Context) (bool, error) {
		if err := r.read(ctx); err != nil {
			return false, err
		}
		if r.isCancelled() {
			return false, errRestartCancelled
		}
		line, done := r.progress()
		report(line)
		return done, nil
	})
	if err == nil || errors.Is(err, errRestartCancelled) || apierrors.IsNotFound(err) {
		return err
	}
	return fmt.Errorf("%w; stopped waiting, but the restart continues; to cancel it: kubectl annotate vcp -n %s %s %s-",
		stoppedWaiting(ctx, err), r.Plane.Namespace, r.Plane.Name, markers.Restart)
}

func (r *restart) isCancelled() bool {
	for name, uid := range r.requested {
		if r.current[name] == uid && !vmpolicy.RestartRequested(r.plane, uid) {
			return true
		}
	}
	return false
}

// hasKeptItsAddresses is false from the moment that a member is healthy on other addresses until they are accepted. The
// condition Progressing reports their loss only a moment later.
func hasKeptItsAddresses(m v1alpha1.MemberStatus) bool {
	return len(m.KnownAddresses) == 0 || slices.ContainsFunc(m.Addresses, func(text string) bool {
		address, err := netip.ParseAddr(text)
		return err == nil && slices.Contains(m.KnownAddresses, address.WithZone("").String())
	})
}

// progress counts a member once the status reports its new VMI as healthy.
func (r *restart) progress() (line string, done bool) {
	var restarted int
	for _, m := range r.plane.Status.Members {
		old := r.requested[m.Name]
		hasNewVMI := old != "" && m.Instance != old && m.Instance == r.current[m.Name]
		if hasNewVMI && m.Phase == v1alpha1.MemberHealthy && hasKeptItsAddresses(m) {
			restarted++
		}
	}
	progressing := ptr.Deref(meta.FindStatusCondition(r.plane.Status.Conditions, v1alpha1.Progressing), metav1.Condition{})
	message := cmp.Or(progressing.Message, noStatusMessage)
	if done = restarted == len(r.requested) && progressing.Reason != v1alpha1.ReasonAddressesLost; done {
		message = "restarted and healthy"
	}
	return fmt.Sprintf("%d/%d %s", restarted, len(r.requested), message), done
}
