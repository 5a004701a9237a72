package maintain

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	"sigs.k8s.io/controller-runtime/pkg/client"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
	"github.com/kubevirt-redfish/kubevirt-redfish/internal/text"
)

// fleetInterval is longer than that for one control plane, because each round lists all VMIs of the cluster.
const fleetInterval = 5 * time.Second

// RestartAll is [runner.Restart] for every VirtualizedControlPlane that has a running member. They restart side by side, as
// in a drain. One that cannot be restarted holds no other back, and fails the command at the end.
func (c runner) RestartAll(ctx context.Context, timeout time.Duration) error {
	f := &fleetRestart{runner: c}
	if err := f.request(ctx); err != nil {
		return err
	}
	var err error
	if len(f.unfinished) > 0 {
		c.warnIfLeaderless(ctx)
		if timeout > 0 {
			err = f.wait(ctx, timeout)
		}
	}
	if len(f.failed) > 0 {
		err = errors.Join(fmt.Errorf("not restarted: %s", text.Join(f.failed, ", ", maxNamedPlanes)), err)
	}
	return err
}

// maxNamedPlanes keeps an error short. The lines before it name every control plane.
const maxNamedPlanes = 10

// fleetRestart is one run of rolling-restart --all-namespaces.
type fleetRestart struct {
	runner
	unfinished []planeRestart
	// failed holds NAMESPACE/NAME of those that were refused, cancelled or deleted.
	failed []string
}

// planeRestart prints each change of its progress with report.
type planeRestart struct {
	*restart
	report func(line string)
}

// read makes two requests, however many control planes there are.
func (f *fleetRestart) read(ctx context.Context) ([]v1alpha1.VirtualizedControlPlane, activeVMIs, error) {
	var planes v1alpha1.VirtualizedControlPlaneList
	if err := f.Client.List(ctx, &planes); err != nil {
		return nil, nil, err
	}
	vmis, err := f.listActiveVMIs(ctx, "")
	return planes.Items, vmis, err
}

func (f *fleetRestart) request(ctx context.Context) error {
	planes, vmis, err := f.read(ctx)
	switch {
	case apierrors.IsForbidden(err):
		return fmt.Errorf("permission denied for all namespaces; name a control plane instead: %w", err)
	case err != nil:
		return err
	case len(planes) == 0:
		return errors.New("there is no VirtualizedControlPlane in any namespace")
	}
	for i := range planes {
		r := &restart{runner: f.runner, RestartOptions: RestartOptions{Plane: client.ObjectKeyFromObject(&planes[i])}}
		r.observe(&planes[i], vmis)
		f.requestOne(ctx, r)
	}
	return nil
}

func (f *fleetRestart) requestOne(ctx context.Context, r *restart) {
	prefix := r.Plane.String() + ": "
	if len(r.current) == 0 {
		f.printf("%sskipped, because no member is running", prefix)
		return
	}
	if r.plane.DeletionTimestamp != nil {
		f.printf("%sskipped, because it is being deleted", prefix)
		return
	}
	if err := r.request(ctx); err != nil {
		f.fail(r, err)
		return
	}
	f.printLines(prefix, r.describeRequest())
	report := f.newProgress()
	f.unfinished = append(f.unfinished, planeRestart{r, func(line string) { report(prefix + line) }})
}

func (f *fleetRestart) fail(r *restart, err error) {
	f.printLines(r.Plane.String()+": failed: ", []string{err.Error()})
	f.failed = append(f.failed, r.Plane.String())
}

func (f *fleetRestart) wait(ctx context.Context, timeout time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, timeout)
	defer cancel()
	err := cmdutil.Wait{Interval: fleetInterval, Report: f.newProgress()}.Until(ctx, f.step)
	if err == nil {
		return nil
	}
	var names []string
	for _, r := range f.unfinished {
		names = append(names, r.Plane.String())
	}
	return fmt.Errorf("%w; stopped waiting, but the restart continues for %s",
		stoppedWaiting(ctx, err), text.Join(names, ", ", maxNamedPlanes))
}

func (f *fleetRestart) step(ctx context.Context) (done bool, err error) {
	planes, vmis, err := f.read(ctx)
	if err != nil {
		return false, err
	}
	byKey := map[client.ObjectKey]*v1alpha1.VirtualizedControlPlane{}
	for i := range planes {
		byKey[client.ObjectKeyFromObject(&planes[i])] = &planes[i]
	}
	f.unfinished = slices.DeleteFunc(f.unfinished, func(r planeRestart) (hasEnded bool) {
		if byKey[r.Plane] == nil {
			f.fail(r.restart, errors.New("it has been deleted"))
			return true
		}
		r.observe(byKey[r.Plane], vmis)
		if r.isCancelled() {
			f.fail(r.restart, errRestartCancelled)
			return true
		}
		line, isDone := r.progress()
		r.report(line)
		return isDone
	})
	return len(f.unfinished) == 0, nil
}
