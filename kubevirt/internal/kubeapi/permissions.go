package kubeapi

import (
	"log/slog"
	"regexp"
	"strings"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/kubevirt-redfish/kubevirt-redfish/redfish"
)

// Permission is an RBAC permission of the service account. The values are metric labels and must not change.
// docs/reference/rbac.md says what works without each.
type Permission string

const (
	StartVMs   Permission = "update virtualmachines/start"
	StopVMs    Permission = "update virtualmachines/stop"
	RestartVMs Permission = "update virtualmachines/restart"
	DeletePods Permission = "delete pods"
	ExpandSpec Permission = "get virtualmachines/expand-spec"

	ReadConsoleLogs Permission = "list pods, get pods/log"

	OpenSerialConsole Permission = "get virtualmachineinstances/console"
	OpenVNC           Permission = "get virtualmachineinstances/vnc"
	TakeScreenshots   Permission = "get virtualmachineinstances/vnc and vnc/screenshot"

	CreateEvents Permission = "create events"

	WatchDataVolumes  Permission = "list and watch datavolumes"
	CreateDataVolumes Permission = "create datavolumes"
	DeleteDataVolumes Permission = "delete datavolumes"
	PatchDataVolumes  Permission = "patch datavolumes"
	GetConfigMaps     Permission = "get configmaps"
	GetSecrets        Permission = "get secrets"
	// Needed to clean up after the legacy implementation.
	DeleteLegacyMedia Permission = "list and delete pods, get and delete persistentvolumeclaims, delete volumeimportsources"

	// Needed by the built-in importer.
	WatchPVCs  Permission = "list and watch persistentvolumeclaims"
	CreatePVCs Permission = "create persistentvolumeclaims"
	DeletePVCs Permission = "delete persistentvolumeclaims, with their pods"
	PatchPVCs  Permission = "patch persistentvolumeclaims"
	WatchPods  Permission = "list and watch pods"
	CreatePods Permission = "create pods"
)

// DenialRetry is how long a denied permission is assumed to stay denied.
const DenialRetry = time.Minute

// Permissions remembers which permissions the API server has denied, by namespace.
type Permissions struct {
	mu      sync.Mutex
	denials map[Permission]map[string]time.Time // time of the last denial
	now     func() time.Time
	logger  *slog.Logger
	gauge   *prometheus.GaugeVec
}

func NewPermissions(logger *slog.Logger, registry prometheus.Registerer, now func() time.Time) *Permissions {
	p := &Permissions{denials: map[Permission]map[string]time.Time{}, now: now, logger: logger, gauge: prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "kubevirt_redfish_missing_rights", Help: "1 for each RBAC permission that the Kubernetes API server has denied to the service.",
	}, []string{"right", "namespace"})}
	registry.MustRegister(p.gauge)
	return p
}

// ShouldTry reports whether a request that needs the permission is worth trying in the namespace.
func (p *Permissions) ShouldTry(permission Permission, namespace string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	at, denied := p.denials[permission][namespace]
	return !denied || p.now().Sub(at) >= DenialRetry
}

// IsDenied reports whether the last request that needed the permission in the namespace was denied.
func (p *Permissions) IsDenied(permission Permission, namespace string) bool {
	p.mu.Lock()
	defer p.mu.Unlock()
	_, denied := p.denials[permission][namespace]
	return denied
}

// Observe records the result of a request that needed the permission, and reports whether it was denied.
func (p *Permissions) Observe(permission Permission, namespace string, err error) (denied bool) {
	if denied = IsRBACDenied(err); denied {
		p.RecordDenied(permission, namespace)
	} else if err == nil {
		p.RecordAllowed(permission, namespace)
	}
	return denied
}

// RecordAllowed clears a denial.
func (p *Permissions) RecordAllowed(permission Permission, namespace string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	delete(p.denials[permission], namespace)
	p.gauge.DeleteLabelValues(string(permission), namespace)
}

// Forget clears the denials of a namespace that is no longer served.
func (p *Permissions) Forget(namespace string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	for permission, denials := range p.denials {
		delete(denials, namespace)
		p.gauge.DeleteLabelValues(string(permission), namespace)
	}
}

// RecordDenied stores a denial. Only the first denial of each permission is logged.
func (p *Permissions) RecordDenied(permission Permission, namespace string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	if p.denials[permission] == nil {
		p.denials[permission] = map[string]time.Time{}
		p.logger.Warn("RBAC permission denied; grant it to the service account", "right", string(permission), "namespace", namespace)
	}
	p.denials[permission][namespace] = p.now()
	p.gauge.WithLabelValues(string(permission), namespace).Set(1)
}

// deniedRequest extracts the verb and the resource from an RBAC error.
var deniedRequest = regexp.MustCompile(`cannot ([a-z]+) resource "([a-z0-9./-]+)"`)

// Denied converts an RBAC error to one for the client.
func Denied(err error) error {
	return &redfish.Refusal{Kind: redfish.ErrForbidden, Reason: DeniedReason(err), Err: err}
}

// DeniedReason names the permission of an RBAC error, but not the service account.
func DeniedReason(err error) string {
	if match := deniedRequest.FindStringSubmatch(err.Error()); match != nil {
		return "The service has no RBAC permission to " + match[1] + " " + match[2] + " in the VM's namespace."
	}
	return "The service is missing an RBAC permission."
}

// IsRBACDenied distinguishes an RBAC denial from other 403 responses, such as those of KubeVirt or a quota.
func IsRBACDenied(err error) bool {
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), `is forbidden: User "`)
}
