package adopt

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"time"

	"k8s.io/apimachinery/pkg/api/meta"
	"k8s.io/apimachinery/pkg/labels"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/yaml"

	"github.com/kubevirt-redfish/kubevirt-redfish/cmd/cmdutil"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/v1alpha1"
)

// Options selects the VMs, by Names or by Selector.
type Options struct {
	// Plane names the VirtualizedControlPlane.
	Plane    client.ObjectKey
	Names    []string
	Selector labels.Selector
	// Out receives the progress or the manifest, and Warn what the user should know about the VMs.
	Out  io.Writer
	Warn func(text string)
}

// interval separates the steps. It lets KubeVirt react to one before the next verifies it.
const interval = time.Second

// WriteManifest prints the VirtualizedControlPlane that [Run] would create. It changes nothing.
func WriteManifest(ctx context.Context, c client.Client, o Options) error {
	s, err := read(ctx, c, o)
	if err != nil {
		return err
	}
	if s.plane, err = s.describe(); err != nil {
		return err
	}
	if err := s.checkSpec(); err != nil {
		return err
	}
	text, err := yaml.Marshal(s.plane)
	if err != nil {
		return fmt.Errorf("failed to encode manifest: %w", err)
	}
	s.warn()
	_, err = o.Out.Write(text)
	return err
}

// Run begins or resumes the adoption, and returns when it is complete or ctx ends. c must not read from a cache.
func Run(ctx context.Context, c client.Client, o Options) error {
	last := &state{Options: o} // the last one that could be read
	report := cmdutil.Progress(func(line string) { last.report("%s", line) })
	err := cmdutil.Wait{Interval: interval, FailFast: true, Report: report}.Until(ctx, func(ctx context.Context) (bool, error) {
		s, err := read(ctx, c, o)
		if err != nil {
			return false, err
		}
		last = s
		return s.step(ctx)
	})
	if err != nil && ctx.Err() != nil {
		return fmt.Errorf("the adoption is not finished%s: %w; run the command again to resume", last.waitingFor(), err)
	}
	if err != nil {
		return err
	}
	last.warn()
	last.report("adopted; to apply the spec's policy to the members, run: kubevirt-redfish rolling-restart -n %s %s", o.Plane.Namespace, o.Plane.Name)
	return nil
}

// step takes the next action. Consent is given only after a pass that found nothing left to prepare.
func (s *state) step(ctx context.Context) (done bool, err error) {
	exists := s.plane != nil
	if !exists {
		if s.plane, err = s.create(ctx, client.DryRunAll); err != nil { // the revision depends on the API server's defaults
			return false, err
		}
	}
	if err := s.checkPlane(); err != nil {
		return false, err
	}
	switch err := s.prepare(ctx); {
	case err != nil || s.changed:
		return false, err
	case !exists:
		if _, err = s.create(ctx); err == nil {
			s.report("created the VirtualizedControlPlane")
		}
		return false, err
	case slices.ContainsFunc(s.members, s.isUnadopted):
		return false, s.consent(ctx)
	default:
		return s.retirePDBs(ctx)
	}
}

func (s *state) create(ctx context.Context, options ...client.CreateOption) (*v1alpha1.VirtualizedControlPlane, error) {
	plane, err := s.describe()
	if err != nil {
		return nil, err
	}
	return plane, s.client.Create(ctx, plane, options...)
}

// checkPlane requires a control plane that would take these VMs.
func (s *state) checkPlane() error {
	var declared, selected []string
	for _, m := range s.plane.Spec.Members[:min(len(s.plane.Spec.Members), int(s.plane.Spec.Replicas))] {
		declared = append(declared, m.Name)
	}
	for _, m := range s.members {
		selected = append(selected, m.vm.Name)
	}
	switch {
	case s.plane.DeletionTimestamp != nil:
		return errors.New("the VirtualizedControlPlane is being deleted")
	case !slices.Equal(slices.Sorted(slices.Values(declared)), slices.Sorted(slices.Values(selected))):
		return fmt.Errorf("the VirtualizedControlPlane %s exists, and its spec.members does not list these VMs; delete it first if it has no members", s.Plane.Name)
	case s.plane.Spec.Paused:
		return errors.New("the VirtualizedControlPlane has spec.paused set")
	default:
		return s.checkSpec()
	}
}

func (s *state) waitingFor() string {
	if s.plane == nil || s.changed {
		return ""
	}
	if meta.FindStatusCondition(s.plane.Status.Conditions, v1alpha1.Provisioned) == nil {
		return " (is the controller running?)"
	}
	return " (see the conditions and Events of " + s.Plane.Name + ")"
}

func (s *state) report(format string, args ...any) {
	_, _ = fmt.Fprintf(s.Out, "%s: %s\n", s.Plane.Name, fmt.Sprintf(format, args...))
}
