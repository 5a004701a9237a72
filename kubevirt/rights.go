package kubevirt

import (
	"log/slog"
	"regexp"
	"strings"
	"sync"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"

	"github.com/prometheus/client_golang/prometheus"
)

// right is something that the service may not be allowed to do on the cluster, as "update
// virtualmachines/start". What is done without it stands in decide.go and in the README.
type right string

const (
	rightStart   right = "update virtualmachines/start"
	rightStop    right = "update virtualmachines/stop"
	rightRestart right = "update virtualmachines/restart"
	rightKill    right = "delete pods"
	rightExpand  right = "get virtualmachines/expand-spec"

	rightVolumes       right = "list and watch datavolumes"
	rightCreateVolumes right = "create datavolumes"
	rightDeleteVolumes right = "delete datavolumes"
	rightShareVolumes  right = "patch datavolumes"
	rightConfigMaps    right = "get configmaps"
	rightSecrets       right = "get secrets"
	// For what the earlier product has made.
	rightDiscard right = "list and delete pods, get and delete persistentvolumeclaims, delete volumeimportsources"

	// Those of our own importer.
	rightClaims       right = "list and watch persistentvolumeclaims"
	rightCreateClaims right = "create persistentvolumeclaims"
	rightDeleteClaims right = "delete persistentvolumeclaims, with their pods"
	rightPods         right = "list and watch pods"
	rightCreatePods   right = "create pods"
)

// denialRetry is how long a denied permission is assumed to stay denied.
const denialRetry = time.Minute

// knownRights remembers which permissions the API server has denied, by namespace.
type knownRights struct {
	mu      sync.Mutex
	missing map[right]map[string]time.Time // time of the last denial
	now     func() time.Time
	logger  *slog.Logger
	gauge   *prometheus.GaugeVec
}

func newKnownRights(logger *slog.Logger, registry prometheus.Registerer, now func() time.Time) *knownRights {
	k := &knownRights{missing: map[right]map[string]time.Time{}, now: now, logger: logger, gauge: prometheus.NewGaugeVec(prometheus.GaugeOpts{
		Name: "kubevirt_redfish_missing_rights", Help: "1 for each right on the cluster that was refused to the service.",
	}, []string{"right", "namespace"})}
	registry.MustRegister(k.gauge)
	return k
}

// has reports whether a request that needs the permission is worth trying in the namespace.
func (k *knownRights) has(r right, namespace string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	at, denied := k.missing[r][namespace]
	return !denied || k.now().Sub(at) >= denialRetry
}

// denied reports whether the last request that needed the permission in the namespace was denied.
func (k *knownRights) denied(r right, namespace string) bool {
	k.mu.Lock()
	defer k.mu.Unlock()
	_, denied := k.missing[r][namespace]
	return denied
}

// observe records the result of a request that needed the permission, and reports whether it was denied.
func (k *knownRights) observe(r right, namespace string, err error) (denied bool) {
	if denied = refusedByRBAC(err); denied {
		k.lacks(r, namespace)
	} else if err == nil {
		k.gained(r, namespace)
	}
	return denied
}

// gained notes that the right was not refused any more.
func (k *knownRights) gained(r right, namespace string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.missing[r], namespace)
	k.gauge.DeleteLabelValues(string(r), namespace)
}

// lacks notes a refusal; it is logged once.
func (k *knownRights) lacks(r right, namespace string) {
	k.mu.Lock()
	defer k.mu.Unlock()
	if k.missing[r] == nil {
		k.missing[r] = map[string]time.Time{}
		k.logger.Warn("the service lacks a right on the cluster", "right", string(r), "namespace", namespace)
	}
	k.missing[r][namespace] = k.now()
	k.gauge.WithLabelValues(string(r), namespace).Set(1)
}

// forPower are the rights that power decisions depend on.
func (k *knownRights) forPower(namespace string) rights {
	return rights{start: k.has(rightStart, namespace), stop: k.has(rightStop, namespace), restart: k.has(rightRestart, namespace), killPods: k.has(rightKill, namespace)}
}

// refusedAct is how RBAC's refusals name what was tried.
var refusedAct = regexp.MustCompile(`cannot ([a-z]+) resource "([a-z0-9./-]+)"`)

// lackedRight is the reason of a refusal of RBAC for clients. It names the right, and not who we are.
func lackedRight(err error) string {
	if act := refusedAct.FindStringSubmatch(err.Error()); act != nil {
		return "The service lacks the right to " + act[1] + " " + act[2] + " in the machine's namespace."
	}
	return "The service lacks a right on the cluster."
}

// refusedByRBAC tells a missing right from a refusal of KubeVirt's own, which uses 403 as well.
func refusedByRBAC(err error) bool {
	return apierrors.IsForbidden(err) && strings.Contains(err.Error(), `is forbidden: User "`)
}
