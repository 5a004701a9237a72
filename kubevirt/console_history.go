package kubevirt

import (
	"context"
	"io"
	"strings"

	corev1 "k8s.io/api/core/v1"
	virtv1 "kubevirt.io/api/core/v1"

	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/bootlog"
	"github.com/kubevirt-redfish/kubevirt-redfish/kubevirt/internal/kubeapi"
	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

const (
	maxHistoryLines = 1000
	maxHistoryBytes = 256 << 10
	// maxHistoryRead bounds the work for a guest that prints very long lines. The kubelet rotates a log at 10 MiB.
	maxHistoryRead = 16 << 20
)

// SerialHistory returns the last lines of the running VMI's serial console log, or none if no VMI runs. The launcher
// pod is found by the VMI's UID, so the log cannot be that of another VM with the same name.
func (s *system) SerialHistory(ctx context.Context) ([]string, error) {
	if s.Describe().KubeVirt.Phase != string(virtv1.Running) {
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
