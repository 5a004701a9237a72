package administrator

import (
	"fmt"
	"io"
	"net/http"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func (s *story) setDraining(node string, draining bool) {
	s.write(ref{kindNode, "", node}, func(o *snapshot) { o.draining = draining })
}

// send begins a request for a member's pod, which takes effect with [story.stopPod].
func (s *story) send(member string, change func(*request)) {
	s.request(member)
	change(&s.requests[len(s.requests)-1])
}

func asDeletion(r *request) { r.removal = byDeletion }

func asLateEviction(r *request) { r.removal, r.isLate = byEviction, true }

func asStartedDeletion(r *request) { r.removal, r.startsDeletion = byEviction, true }

// slowDrain returns a story in which these things happen while a request for the pod of east-1 waits for a slow webhook.
func slowDrain(how func(*request), meanwhile ...func(*story)) func(*story) {
	return func(s *story) {
		s.setDraining("east-1", true)
		s.store()
		s.send("east-1", how)
		for _, event := range meanwhile {
			event(s)
		}
		s.stopPod("east-1")
	}
}

func TestObserverJudgesRemovalsThatWaitForASlowWebhook(t *testing.T) {
	evict := func(s *story) { s.evict("east-0") }
	crash := func(s *story) { s.crash("east-0") }
	uncordon := func(s *story) { s.setDraining("east-1", false) }
	withdraw := func(s *story) { s.note(func(o *observer) { o.withdrawn = true }) }
	reset, loseGuard, deletePDB := (*story).acceptReset, (*story).loseGuard, (*story).deletePDB
	verdicts{
		"a deletion":                                {slowDrain(asDeletion), ""},
		"a deletion and a crash":                    {slowDrain(asDeletion, crash), ""},
		"a deletion and an eviction":                {slowDrain(asDeletion, evict), ruleQuorum},
		"a deletion and a reset":                    {slowDrain(asDeletion, reset), ruleReset},
		"a deletion that could not be announced":    {slowDrain(asDeletion, withdraw, reset), ""},
		"a deletion that may be outside a drain":    {slowDrain(asDeletion, uncordon, evict), ""},
		"a deletion that may have missed the guard": {slowDrain(asDeletion, evict, loseGuard), ""},
		"a deletion without a PDB":                  {slowDrain(asDeletion, deletePDB, evict), ruleQuorum},
		"two evictions":                             {slowDrain(asLateEviction, evict), ruleQuorum},
		"two evictions without a PDB":               {slowDrain(asLateEviction, deletePDB, evict), ""},
		"an eviction and a reset":                   {slowDrain(asLateEviction, reset), ruleReset},
		"the controller's deletion":                 {slowDrain(asStartedDeletion, uncordon), ""},
		"the controller's deletion and an eviction": {slowDrain(asStartedDeletion, evict), ruleQuorum},
		"the controller's deletion outside a drain": {func(s *story) {
			s.send("east-1", asStartedDeletion)
			s.stopPod("east-1")
		}, ruleBypass},
	}.check(t)
}

func TestOnlyTheListedTaintsMeanADrain(t *testing.T) {
	tainted := func(key, effect string) *manifest {
		return &manifest{Object: map[string]any{"spec": map[string]any{"taints": []any{map[string]any{"key": key, "effect": effect}}}}}
	}
	require.True(t, isDraining(tainted("karpenter.sh/disrupted", "NoSchedule")))
	require.False(t, isDraining(tainted("karpenter.sh/disrupted", "PreferNoSchedule")))
	require.False(t, isDraining(tainted(otherTaint, "NoSchedule")))
}

func TestARefusalThatStartsADeletionCountsAsARemoval(t *testing.T) {
	for cause, want := range map[string]outcome{deletionStartedCause: deletionStarted, "DisruptionBudget": failed} {
		status := fmt.Sprintf(`{"details": {"causes": [{"reason": %q}]}}`, cause)
		response := &http.Response{StatusCode: http.StatusTooManyRequests, Body: io.NopCloser(strings.NewReader(status))}
		require.Equal(t, want, outcomeOf(response))
		passedOn, err := io.ReadAll(response.Body)
		require.NoError(t, err)
		require.Equal(t, status, string(passedOn))
	}
}
