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

// guard answers reviews of evictions.
type guard struct {
	cache   client.Reader
	now     func() time.Time
	logger  *slog.Logger
	answers *prometheus.CounterVec

	mu       sync.Mutex
	admitted map[client.ObjectKey]admitted
}

// admitted is the last eviction that a control plane was allowed. Of two at the same moment the budget lets one pass; this is
// for where it does not count: pods that are not ready, and control planes made by hand whose budget is lax.
type admitted struct {
	member string
	until  time.Time
}

// showsWithin is how long an admitted eviction may take to show in the cache. It is less than the 5 s after which drains ask
// again, so that one which somebody else refuses each time does not shut the others out.
const showsWithin = 3 * time.Second

// Handle answers 429, which drains show and try again, for a member that cannot be spared. It makes no API call.
func (g *guard) Handle(ctx context.Context, request admission.Request) admission.Response {
	group, member, err := g.memberOf(ctx, client.ObjectKey{Namespace: request.Namespace, Name: request.Name})
	if err != nil {
		g.logger.Error("an eviction could not be judged", "namespace", request.Namespace, "pod", request.Name, "err", err)
		return refuse("the state of control planes is not known")
	}
	if member == nil || !group.Guarded || !member.MayVote() {
		return admission.Allowed("")
	}
	trial := dryRun(request)
	outcome, answer := "allowed", admission.Allowed("")
	why := g.judge(group, member, trial)
	if why != "" {
		outcome, answer = "refused", refuse(why)
	}
	if !trial {
		g.answers.WithLabelValues(outcome).Inc()
		g.logger.Info("eviction", "namespace", group.Namespace, "member", member.Name, "user", request.UserInfo.Username, "outcome", outcome, "reason", why)
	}
	return answer
}

// memberOf is the member that the pod runs; nil for all other pods.
func (g *guard) memberOf(ctx context.Context, key client.ObjectKey) (*quorum.Group, *quorum.Member, error) {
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

// judge is why the member may not go; empty when it may.
func (g *guard) judge(group *quorum.Group, member *quorum.Member, trial bool) string {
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
	if !trial {
		g.admitted[key] = admitted{member.Name, now.Add(showsWithin)}
	}
	return ""
}

// dryRun looks in both places: kubectl drain --dry-run=server says it in the Eviction alone.
func dryRun(request admission.Request) bool {
	var eviction policyv1.Eviction
	_ = json.Unmarshal(request.Object.Raw, &eviction) // what cannot be read is meant in earnest
	return ptr.Deref(request.DryRun, false) || eviction.DeleteOptions != nil && len(eviction.DeleteOptions.DryRun) > 0
}

// refuse names no time to wait: client-go would then try ten times in silence before a drain could show the reason.
func refuse(why string) admission.Response {
	answer := admission.Denied(why)
	answer.Result.Code, answer.Result.Reason = http.StatusTooManyRequests, metav1.StatusReasonTooManyRequests
	return answer
}
