package guard

import (
	"context"
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"sync"
	"time"

	"github.com/prometheus/client_golang/prometheus"
	corev1 "k8s.io/api/core/v1"
	policyv1 "k8s.io/api/policy/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/utils/ptr"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/webhook/admission"

	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/hosting"
	"github.com/kubevirt-redfish/kubevirt-redfish/controlplane/quorum"
)

type guard struct {
	cache     client.Reader
	now       func() time.Time
	logger    *slog.Logger
	evictions *prometheus.CounterVec

	mu       sync.Mutex
	admitted map[client.ObjectKey]admitted
}

// admitted is a control plane's last allowed eviction. It serializes concurrent evictions that the PDB would not stop:
// those of unready pods, and those under a lax user-written PDB.
type admitted struct {
	member string
	until  time.Time
}

// maxCacheLag is how long an allowed eviction may take to reach the cache. It is below the 5 s retry interval of
// drains, so that an eviction which is always rejected elsewhere cannot starve the others.
const maxCacheLag = 3 * time.Second

// Handle responds 429, which drains print and retry, if the member cannot be spared. It makes no API call.
func (g *guard) Handle(ctx context.Context, request admission.Request) admission.Response {
	group, member, err := g.findMember(ctx, client.ObjectKey{Namespace: request.Namespace, Name: request.Name})
	if err != nil {
		g.logger.Error("failed to evaluate eviction", "namespace", request.Namespace, "pod", request.Name, "err", err)
		return deny("failed to read control plane state")
	}
	if member == nil || !group.Guarded || !member.MayVote() {
		return admission.Allowed("")
	}
	dryRun := isDryRun(request)
	outcome, response := "allowed", admission.Allowed("")
	reason := g.admit(group, member, dryRun)
	if reason != "" {
		outcome, response = "refused", deny(reason)
	}
	if !dryRun {
		g.evictions.WithLabelValues(outcome).Inc()
		g.logger.Info("eviction", "namespace", group.Namespace, "member", member.Name, "user", request.UserInfo.Username, "outcome", outcome, "reason", reason)
	}
	return response
}

// findMember returns the member that runs in the pod, or nil.
func (g *guard) findMember(ctx context.Context, key client.ObjectKey) (*quorum.Group, *quorum.Member, error) {
	var pod corev1.Pod
	if err := g.cache.Get(ctx, key, &pod); err != nil {
		return nil, nil, client.IgnoreNotFound(err)
	}
	if pod.DeletionTimestamp != nil || quorum.Finished(&pod) {
		return nil, nil, nil
	}
	objects, err := hosting.Read(ctx, g.cache, hosting.KeyOf(&pod))
	if err != nil {
		return nil, nil, err
	}
	group := quorum.Observe(objects, g.now())
	return group, group.First(func(m *quorum.Member) bool { return m.VMI != nil && metav1.IsControlledBy(&pod, m.VMI) }), nil
}

// admit records the eviction and returns "", or returns the reason to deny it.
func (g *guard) admit(group *quorum.Group, member *quorum.Member, dryRun bool) string {
	now := g.now()
	if refusal := group.Refusal(member); refusal != nil {
		return refusal.At(now)
	}
	if group.Obstacle != "" {
		return group.Obstacle
	}
	g.mu.Lock()
	defer g.mu.Unlock()
	maps.DeleteFunc(g.admitted, func(_ client.ObjectKey, a admitted) bool { return !now.Before(a.until) })
	key := client.ObjectKey{Namespace: group.Namespace, Name: group.Name}
	if last, found := g.admitted[key]; found && last.member != member.Name {
		return fmt.Sprintf("member %s of %s is being evicted", last.member, group.Name)
	}
	if !dryRun {
		g.admitted[key] = admitted{member.Name, now.Add(maxCacheLag)}
	}
	return ""
}

// isDryRun also checks the Eviction body, the only place that kubectl drain --dry-run=server marks.
func isDryRun(request admission.Request) bool {
	var eviction policyv1.Eviction
	_ = json.Unmarshal(request.Object.Raw, &eviction) // a malformed body counts as a real eviction
	return ptr.Deref(request.DryRun, false) || eviction.DeleteOptions != nil && len(eviction.DeleteOptions.DryRun) > 0
}

// deny omits Retry-After: client-go would retry ten times silently before the drain printed the reason.
func deny(reason string) admission.Response {
	response := admission.Denied(reason)
	response.Result.Code, response.Result.Reason = http.StatusTooManyRequests, metav1.StatusReasonTooManyRequests
	return response
}
