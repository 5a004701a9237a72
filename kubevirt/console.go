package kubevirt

import (
	"context"
	"errors"
	"strings"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

var _ redfish.ConsoleProvider = (*system)(nil)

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

// OpenConsole implements [redfish.ConsoleProvider]. KubeVirt finds the VMI by name, so a live read first makes sure that
// the name still belongs to the VM that was authorized.
func (s *system) OpenConsole(ctx context.Context, kind redfish.ConsoleKind) (redfish.Console, error) {
	if _, err := s.readLive(ctx); err != nil {
		return nil, err
	}
	console, client := consoles[kind], s.backend.client
	open, path := client.DialConsole, kubeapi.VMISubresourcePath(s.Namespace, s.Name, console.subresource)
	if kind == redfish.ScreenshotConsole {
		open, path = client.PollScreenshots, path+"/screenshot"
	}
	guest, err := open(ctx, path)
	switch {
	case err == nil:
		s.backend.permissions.RecordAllowed(console.permission, s.Namespace)
		return guest, nil
	case apierrors.IsForbidden(err) || apierrors.IsUnauthorized(err) && kind == redfish.ScreenshotConsole: // virt-api's own check gives 401
		s.backend.permissions.RecordDenied(console.permission, s.Namespace)
		reason := "The service has no RBAC permission to " + string(console.permission) + "."
		return nil, &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: reason, Err: err}
	case strings.Contains(err.Error(), "are present"): // 400, but 500 for a screenshot
		return nil, &redfish.Refusal{Kind: redfish.ErrInvalid, Reason: "The VM has no " + console.device + ".", Err: err}
	default:
		return nil, kubeapi.Unavailable("KubeVirt did not open the console.", err)
	}
}
