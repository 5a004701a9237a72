package kubevirt

import (
	"context"
	"errors"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/audit"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish/oem"
)

// consoles holds for each console the VMI subresource that a Kubernetes user must be allowed to get, the device that
// the VM needs, and the permission that the service needs.
var consoles = map[redfish.ConsoleKind]struct {
	subresource, device string
	permission          kubeapi.Permission
}{
	redfish.SerialConsole:     {"console", "serial console", kubeapi.OpenSerialConsole},
	redfish.GraphicalConsole:  {"vnc", "graphics device", kubeapi.OpenVNC},
	redfish.ScreenshotConsole: {"vnc", "graphics device", kubeapi.TakeScreenshots},
}

// AuthorizeConsole implements [redfish.ConsoleProvider].
func (s *system) AuthorizeConsole(ctx context.Context, kind redfish.ConsoleKind) error {
	needed := vmiSubresource(consoles[kind].subresource)
	needed.verb = "get"
	err := s.authorize(ctx, needed)
	if errors.Is(err, redfish.ErrDenied) {
		return &redfish.Refusal{Kind: err, Reason: "This console requires the RBAC permission to get virtualmachineinstances/" + needed.subresource + "."}
	}
	return err
}

// OpenConsole implements [redfish.ConsoleProvider].
func (s *system) OpenConsole(ctx context.Context, kind redfish.ConsoleKind) (redfish.Console, error) {
	if kind == redfish.ScreenshotConsole {
		return s.openConsole(ctx, kind, s.backend.client.PollScreenshots)
	}
	return s.openConsole(ctx, kind, s.backend.client.DialConsole)
}

// OpenFreeScreen opens the graphical console unless another client has it. Then the error wraps [redfish.ErrConflict].
func (s *system) OpenFreeScreen(ctx context.Context) (redfish.Console, error) {
	return s.openConsole(ctx, redfish.GraphicalConsole, s.backend.client.DialFreeVNC)
}

// openConsole begins with a live read. KubeVirt finds the VMI by name, which must still belong to the VM that was
// authorized.
func (s *system) openConsole(ctx context.Context, kind redfish.ConsoleKind, open func(context.Context, string) (redfish.Console, error)) (redfish.Console, error) {
	m, err := s.readLive(ctx)
	if err != nil {
		return nil, err
	}
	console := consoles[kind]
	path := kubeapi.VMISubresourcePath(s.Namespace, s.Name, console.subresource)
	if kind == redfish.ScreenshotConsole {
		path += "/screenshot"
	}
	guest, err := open(ctx, path)
	if err != nil {
		return nil, s.consoleError(kind, err)
	}
	s.backend.permissions.RecordAllowed(console.permission, s.Namespace)
	switch {
	case kind == redfish.ScreenshotConsole, m.VMI == nil:
		return guest, nil
	case kind == redfish.GraphicalConsole && s.backend.preservesVNCSessions():
		return s.backend.client.WithVNCProbe(guest, path), nil
	default:
		return s.backend.client.WithRestartCheck(ctx, guest, m.VMI.Node), nil
	}
}

// preservesVNCSessions is false until the version is known: before KubeVirt 1.7, a probe would take the screen.
func (b *Backend) preservesVNCSessions() bool {
	version := b.KubeVirtVersion()
	return version != "" && versionDifferences(version) == nil
}

func (s *system) consoleError(kind redfish.ConsoleKind, err error) error {
	console := consoles[kind]
	switch {
	case kubeapi.IsVNCInUse(err):
		return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "Another client has the console.", Err: err}
	case apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err) && kind == redfish.ScreenshotConsole: // virt-api's own check gives 401
		s.backend.permissions.RecordDenied(console.permission, s.Namespace)
		reason := "The service has no RBAC permission to " + string(console.permission) + "."
		return &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: reason, Err: err}
	case strings.Contains(err.Error(), "are present"): // 400, but 500 for a screenshot
		return &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: "The VM has no " + console.device + ".", Err: err}
	default:
		return kubeapi.Unavailable("KubeVirt did not open the console.", err)
	}
}

const (
	maxHistoryLines = 1000
	maxHistoryBytes = 256 << 10
	// maxHistoryRead bounds the work for a guest that prints very long lines. The kubelet rotates a log at 10 MiB.
	maxHistoryRead = 16 << 20
)

// SerialHistory returns the last lines of the running VMI's serial console log, or none if no VMI runs. The launcher
// pod is found by the VMI's UID, so the log cannot be that of another VM with the same name.
func (s *system) SerialHistory(ctx context.Context) ([]string, error) {
	if s.Describe().KubeVirt.Phase != oem.NullableString(virtv1.Running) {
		return nil, nil
	}
	log, err := s.backend.client.OpenConsoleLog(ctx, s.Machine, corev1.PodLogOptions{TailLines: new(int64(maxHistoryLines))})
	if err != nil {
		return nil, historyError(err)
	}
	defer func() { _ = log.Close() }()
	lines, err := bootlog.Tail(io.LimitReader(log, maxHistoryRead), maxHistoryLines, maxHistoryBytes)
	if err != nil {
		return nil, historyError(err)
	}
	return lines, nil
}

func historyError(err error) error {
	switch {
	case kubeapi.IsRBACDenied(err):
		reason := "The service has no RBAC permission to " + string(kubeapi.ReadConsoleLogs) + "."
		return &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: reason, Err: err}
	case strings.Contains(err.Error(), "is not valid for pod"):
		return &redfish.Refusal{Kind: redfish.ErrConflict, Reason: "KubeVirt does not log the serial console of this VM.", Err: err}
	default:
		return kubeapi.Unavailable("The serial console log could not be read.", err)
	}
}

// maxConsoleUses is how many records are kept, and the size of a page of Events.
const maxConsoleUses = 500

// ConsoleUses returns the latest records that any replica has passed to LogChange, or none if the service may not
// list Events. They are needed too rarely to be worth a cache.
func (s *system) ConsoleUses(ctx context.Context) ([]audit.ConsoleUse, error) {
	var uses []audit.ConsoleUse
	options := metav1.ListOptions{FieldSelector: "involvedObject.uid=" + s.VM.UID, Limit: maxConsoleUses}
	for {
		page, err := s.backend.client.Kube.CoreV1().Events(s.Namespace).List(ctx, options)
		if kubeapi.IsRBACDenied(err) {
			return nil, nil
		}
		if err != nil {
			return nil, kubeapi.Unavailable("The service cannot tell whether the console is in use.", err)
		}
		for i := range page.Items {
			if use, ok := audit.ParseConsoleUse(page.Items[i].Annotations[audit.ConsoleAnnotation]); ok {
				uses = append(uses, use)
			}
		}
		uses = uses[max(len(uses)-maxConsoleUses, 0):] // the Events' names sort by time
		if page.Continue == "" {
			return uses, nil
		}
		options.Continue = page.Continue
	}
}
